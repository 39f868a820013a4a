/** A plan that was pasted before the reader had loaded is plain paragraphs. This finds it, and reads it in place. */
import type { Editor } from '@tiptap/core'
import { DOMSerializer, Fragment, type Node } from '@tiptap/pm/model'
import { TextSelection } from '@tiptap/pm/state'
import { NODES } from '#shared/text/schema.ts'
import { isTitleNode } from '../commands/title.ts'
import { newBlockId } from '../schema/ids.ts'
import { beforeUnreadPaste } from './ordinaryPaste.ts'
import { insertPastedPlan, type OnRead } from './planPaste.ts'
import { readContent } from './readPasted.ts'
import type { PastedPlan } from './readPastedText.ts'
import { isListEntry } from '../commands/listLines.ts'

/** Consecutive top-level nodes. */
type Run = { from: number; to: number; nodes: Node[] }

const isStructure = (node: Node): boolean =>
  isListEntry(node) || (node.type.name === NODES.heading && !isTitleNode(node))
const hasImage = (node: Node): boolean => node.type.name === NODES.image || node.children.some(hasImage)

/** A list or table goes by its first item or cell. */
const idOf = (node: Node): unknown => node.attrs['id'] ?? (node.firstChild && idOf(node.firstChild))

/** The nodes that are new since the paste. After a reload that is unknown, and only a text without structure counts. */
function unreadRuns({ view, state: { doc } }: Editor): Run[] {
  const before = beforeUnreadPaste.get(view)
  if (before === undefined && doc.children.some(isStructure)) return []
  const old = new Set(before?.children.filter(({ childCount }) => childCount > 0).map(idOf))
  const runs: Run[] = []
  doc.forEach((node, from) => {
    // Reading these again would lose their months or their picture.
    if (isListEntry(node) || hasImage(node)) return
    if (isTitleNode(node) || old.has(idOf(node))) return
    const to = from + node.nodeSize
    const last = runs.at(-1)
    if (last?.to === from) {
      last.to = to
      last.nodes.push(node)
    } else runs.push({ from, to, nodes: [node] })
  })
  return runs
}

function readNodes({ schema }: Editor, nodes: readonly Node[]): PastedPlan | null {
  const content = Fragment.from(nodes)
  const container = document.createElement('div')
  container.append(DOMSerializer.fromSchema(schema).serializeFragment(content))
  return readContent({ text: content.textBetween(0, content.size, '\n', '\n'), html: container.innerHTML })
}

/** The first run that would gain a section, a goal or a monthly item from being read. */
export function findUnreadPlan(editor: Editor): (Run & { read: PastedPlan }) | null {
  for (const run of unreadRuns(editor)) {
    const read = readNodes(editor, run.nodes)
    const gains = read?.blocks.some(({ kind, level }) =>
      kind === 'heading' ? level !== 0 : kind === 'goal' || kind === 'monthlyItem',
    )
    if (read !== null && gains) return { ...run, read }
  }
  return null
}

/** Replaces that run, as it stands now, with what pasting it would give. */
export function readUnreadPlan(editor: Editor, onRead: OnRead): void {
  const found = findUnreadPlan(editor)
  if (found === null) return
  const { tr, schema } = editor.state
  tr.replaceWith(found.from, found.to, schema.node(NODES.paragraph, { id: newBlockId() }))
  insertPastedPlan(editor, found.read, onRead, tr.setSelection(TextSelection.create(tr.doc, found.from + 1)))
  beforeUnreadPaste.delete(editor.view)
}
