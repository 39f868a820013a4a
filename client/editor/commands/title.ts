import { type Editor, Extension } from '@tiptap/core'
import type { Node } from '@tiptap/pm/model'
import { Plugin, type Transaction } from '@tiptap/pm/state'
import { NODES } from '#shared/text/schema.ts'
import { isLocalEdit } from '../yjs/binding.ts'
import { newBlockId } from '../schema/ids.ts'

/** The plan's title is a heading of level 0; a plan has at most one. */
export const isTitleNode = (node: Node | null): boolean =>
  node?.type.name === NODES.heading && Number(node.attrs['level']) === 0

/** The positions of the titles. An edit may leave several, until it is normalised. */
function titlePositions(doc: Node): number[] {
  const positions: number[] = []
  doc.forEach((node, position) => {
    if (isTitleNode(node)) positions.push(position)
  })
  return positions
}

const TITLE = { level: 0, number: '' }

/** A transaction that makes this line the title and the old title a paragraph. */
function makeTitleAt({ state, schema }: Editor, at: number): Transaction {
  const { tr } = state
  state.doc.forEach((node, position) => {
    const { id, lead, tail, page } = node.attrs
    const type = schema.nodes[position === at ? NODES.heading : NODES.paragraph]
    if (position === at) tr.setNodeMarkup(position, type, { ...TITLE, id, lead, tail, page })
    else if (isTitleNode(node)) tr.setNodeMarkup(position, type, { id, lead, tail, page })
  })
  return tr
}

/** Makes the current line the title and the old title a paragraph. */
export function makeTitle(editor: Editor): boolean {
  const { $from } = editor.state.selection
  if ($from.depth !== 1 || !$from.parent.isTextblock) return false
  editor.view.dispatch(makeTitleAt(editor, $from.before(1)).scrollIntoView())
  editor.view.focus()
  return true
}

/** The position of the first non-empty line, if it is plain text. */
export function firstLinePosition(doc: Node): number | null {
  let position = 0
  for (const node of doc.children) {
    if (node.textContent.trim() !== '') return node.type.name === NODES.paragraph ? position : null
    position += node.nodeSize
  }
  return null
}

/** Makes the first non-empty line the title, if it is plain text and the plan has none. */
export function makeFirstLineTitle(editor: Editor): void {
  const { doc } = editor.state
  const at = titlePositions(doc).length === 0 ? firstLinePosition(doc) : null
  if (at !== null) editor.view.dispatch(makeTitleAt(editor, at).scrollIntoView())
}

/** Replaces the title's text, or inserts a title. */
export function setPlanTitle(editor: Editor, name: string): void {
  const { state, schema, view } = editor
  const { doc, tr } = state
  const [at] = titlePositions(doc)
  if (at === undefined)
    tr.insert(0, schema.node(NODES.heading, { ...TITLE, id: newBlockId() }, schema.text(name)))
  else tr.insertText(name, at + 1, doc.resolve(at + 1).end())
  view.dispatch(tr)
}

/**
 * After a local edit, keeps at most one title, and an empty title if everything was deleted. Remote edits are not
 * normalised.
 */
const normaliseTitle = new Plugin({
  appendTransaction: (transactions, before, { doc, tr, schema }) => {
    if (!transactions.some(isLocalEdit)) return null
    const only = doc.childCount === 1 ? doc.firstChild : null
    if (only?.type.name === NODES.paragraph && only.content.size === 0 && isTitleNode(before.doc.firstChild))
      return tr.setNodeMarkup(0, schema.nodes[NODES.heading], {
        ...TITLE,
        id: only.attrs['id'] as string | null,
      })
    const extra = titlePositions(doc).slice(1)
    for (const at of extra) {
      const { id, lead, tail, page } = doc.nodeAt(at)?.attrs ?? {}
      tr.setNodeMarkup(at, schema.nodes[NODES.paragraph], { id, lead, tail, page })
    }
    return extra.length > 0 ? tr : null
  },
})

/** Keeps the title from being removed or duplicated. */
export const PlanTitle = Extension.create({
  name: 'planTitle',
  addProseMirrorPlugins: () => [normaliseTitle],
  addKeyboardShortcuts() {
    const { editor } = this
    return {
      Backspace: () => {
        const { $from, empty } = editor.state.selection
        const isFirst = $from.depth === 1 && $from.index(0) === 0
        return empty && isFirst && isTitleNode($from.parent) && $from.parent.content.size === 0
      },
    }
  },
})
