/** Turns the author's new lines into the blocks that the reader says they are. It loads with the reader. */
import type { Editor } from '@tiptap/core'
import { Fragment, type Node, type Schema } from '@tiptap/pm/model'
import { TextSelection, type Transaction } from '@tiptap/pm/state'
import type { BlockId } from '#shared/plan/ids.ts'
import { hasSignatureLayout } from '#shared/plan/blocks/layout.ts'
import { chosenKindOf } from '#shared/plan/blocks/row.ts'
import { isOwnTitle } from '#shared/reading/reader/lines.ts'
import type { NewLine } from '#shared/reading/typing/parts.ts'
import { reviseLines, type Revision } from '#shared/reading/typing/reviseLines.ts'
import { NODES } from '#shared/text/schema.ts'
import { isPlaceholderTitle } from '../commands/blank.ts'
import { inlineText, KEEPS_IDS } from '../commands/replaceText.ts'
import { isTitleNode } from '../commands/title.ts'
import { labelledTextOf, shownLabelOf } from '../readings/typedPlan.ts'
import { newBlockId } from '../schema/ids.ts'
import { asOneUndo, inLastUndo } from '../yjs/undo.ts'
import { isParagraph } from '../commands/listLines.ts'
import { hasNoWords, newLinesOf, READS_LINES, type TrackedLine } from './newLines.ts'
import { findOpeners, takeFollowers } from './openers.ts'
import { tidyLists } from './tidyLists.ts'

/** A line that was read is revised only by lines within this many blocks. */
const MAX_DISTANCE = 100

const idOf = (node: Node): BlockId => node.attrs['id'] as BlockId

/** False once somebody else has written in the line, or she has chosen its kind or its line breaks. */
function isStillNew(node: Node, line: TrackedLine): boolean {
  if (chosenKindOf(node.attrs['row'])) return false
  if (line.state === 'read') return node.eq(line.node)
  if (line.state === 'returned' || line.state === 'edited') return false
  if (node.type !== line.node.type || node.type.name === NODES.heading) return false
  if (hasSignatureLayout({ align: node.attrs['textAlign'], indent: node.attrs['indent'] })) return false
  if (isParagraph(node) && !node.textContent.startsWith(line.supplied)) return false
  return line.state === 'empty' ? hasNoWords(node, line) : !inlineText(node).includes('\n')
}

/** The finished lines that wait for the reader, and the new lines around them. Empty if none waits. */
function linesToRead(editor: Editor, unfinished: unknown): Map<BlockId, NewLine> {
  const tracked = newLinesOf(editor)
  const found = editor.state.doc.children.flatMap((node, index) => {
    const line = tracked.get(idOf(node))
    if (!line || !isStillNew(node, line)) return []
    const isWaiting = line.state === 'typed' && !hasNoWords(node, line) && idOf(node) !== unfinished
    const isUnfinished = line.state !== 'read' && !isWaiting
    if (isUnfinished && isParagraph(node) && idOf(node) !== unfinished) return []
    return { id: idOf(node), index, isWaiting, line: { ...line, isUnfinished } }
  })
  const waiting = found.filter(({ isWaiting }) => isWaiting)
  const near = found.filter(({ index }) => waiting.some((one) => Math.abs(one.index - index) <= MAX_DISTANCE))
  return new Map(near.map(({ id, line }) => [id, line]))
}

const inlineOf = (schema: Schema, text: string): Node[] =>
  (text.match(/\n|[^\n]+/gu) ?? []).map((one) =>
    one === '\n' ? schema.node(NODES.hardBreak) : schema.text(one),
  )

/** The revision's blocks as nodes. Their words are cut from the old nodes, so formats and layout stay. */
function nodesOf(schema: Schema, { parts, blocks }: Revision, old: readonly Node[]): Node[] {
  const origin = parts[0]?.start ?? 0
  const source = Fragment.fromArray(
    parts.flatMap(({ lead, heading, marker, skip }, index) => [
      ...inlineOf(schema, (index === 0 ? '' : lead) + heading + marker),
      ...(old[index]?.content.cut(skip).content ?? []),
    ]),
  )
  return blocks.map(({ block, start, end }, index) => {
    const { id, kind, level, lead, number = null, monthHeading = null, months = [], row = null } = block
    const own = old.find((node) => idOf(node) === id)
    const page: unknown = index === 0 ? old[0]?.attrs['page'] : null
    const attrs = { ...own?.attrs, id, level, lead, number, monthHeading, months: months.join(), page, row }
    const node = schema.node(kind, attrs, source.cut(start - origin, Math.min(end - origin, source.size)))
    // A stored marker has taken in the spaces after it, and would do so again at each reading.
    const wordsOf = ({ textContent }: Node): string => (number ? textContent.trimEnd() : textContent.trim())
    // A paragraph keeps its indent, which tells the next reading that it is a note.
    const hasSameWords =
      own && (own.type === node.type || isParagraph(node)) && wordsOf(own) === wordsOf(node)
    return hasSameWords ? node.copy(own.content) : node
  })
}

const begin = ({ state }: Editor): Transaction =>
  state.tr.setMeta(READS_LINES, true).setMeta(KEEPS_IDS, true).setMeta('preventAutolink', true)

/** One transaction for each revision: the Yjs binding would rewrite a colleague's block between two changes. */
function replaceNodes(editor: Editor, old: readonly Node[], nodes: readonly Node[]): void {
  const tr = begin(editor)
  const index = tr.doc.children.findIndex((node) => node === old[0])
  // A picture or an empty line stands between them.
  if (old.some((node, at) => tr.doc.maybeChild(index + at) !== node)) return
  const from = tr.doc.resolve(0).posAtIndex(index)
  const to = from + Fragment.from(old).size
  const { head } = tr.selection
  tr.replaceWith(from, to, nodes)
  // Numbers and months leave at the start of a line, so the cursor keeps its distance from the end.
  if (head > from && head < to)
    tr.setSelection(TextSelection.near(tr.doc.resolve(Math.max(from, tr.mapping.map(to) - (to - head)))))
  editor.view.dispatch(tr)
}

/** A title in a blank plan's first two lines replaces the default one, as a pasted title does. */
function takeTitle(editor: Editor, lines: ReadonlyMap<BlockId, NewLine>): boolean {
  const [title, ...first] = editor.state.doc.children.slice(0, 3)
  if (
    !title ||
    !isTitleNode(title) ||
    !isPlaceholderTitle(title.textContent) ||
    newLinesOf(editor).has(idOf(title))
  )
    return false
  if (!first.every((node) => isParagraph(node) && lines.has(idOf(node)))) return false
  const own = first.find(
    (node) => !lines.get(idOf(node))?.isUnfinished && isOwnTitle(node.textContent.trim()),
  )
  if (own === undefined) return false
  asOneUndo(editor, () => {
    replaceNodes(editor, [title], [])
    replaceNodes(editor, [own], [title.type.create({ ...title.attrs, id: idOf(own) }, own.content)])
  })
  newLinesOf(editor).set(idOf(own), { node: title, state: 'read', supplied: '' })
  return true
}

/** A line as it was before the reader gave it another kind or month. It `opened` a month or a section, or became an entry. */
export type Conversion = TrackedLine & { opened?: boolean }

type Replacement = { old: Node[]; nodes: Node[]; isLater: boolean }

const changesOnlyRow = ({ old: [old, more], nodes: [node, other] }: Replacement): boolean =>
  !more &&
  !other &&
  Boolean(old && node?.eq(old.type.create({ ...old.attrs, row: node.attrs['row'] }, old.content)))

function replaceAll(editor: Editor, replacements: readonly Replacement[]): void {
  // A later revision gives lines the numbers that she typed, so their lists are not counted again.
  for (const { old, nodes, isLater } of replacements) if (isLater) replaceNodes(editor, old, nodes)
  const before = editor.state
  for (const { old, nodes, isLater } of replacements) if (!isLater) replaceNodes(editor, old, nodes)
  const tr = begin(editor)
  const tookFollowers = replacements.some(
    ({ old, nodes, isLater }) => !isLater && takeFollowers(tr, old.at(-1), nodes.at(-1)),
  )
  if (tookFollowers) editor.view.dispatch(tr)
  const tidying = tidyLists(before, editor.state, tookFollowers)
  if (tidying) editor.view.dispatch(tidying.setMeta(READS_LINES, true))
  const { parent } = editor.state.selection.$from
  const line = newLinesOf(editor).get(idOf(parent))
  if (line?.state === 'empty' && hasNoWords(parent, line))
    line.supplied = shownLabelOf(editor.state, parent).marker
}

/** Reads all new lines but the one with the id `unfinished`, as one undo step. */
export function readNewLines(editor: Editor, unfinished: unknown): Conversion[] {
  if (editor.view.composing || !editor.isEditable) return []
  findOpeners(editor, unfinished)
  const [lines, tracked] = [linesToRead(editor, unfinished), newLinesOf(editor)]
  const text = lines.size > 0 ? labelledTextOf(editor.state) : undefined
  if (text === undefined) return []
  if (takeTitle(editor, lines)) return readNewLines(editor, unfinished)
  const byId = new Map(editor.state.doc.children.map((node) => [idOf(node), node]))
  const states = new Map([...lines.keys()].map((id) => [id, tracked.get(id)?.state]))
  const finished = [...lines].flatMap(([id, line]): Conversion[] => {
    const node = byId.get(id)
    return node && !line.isUnfinished ? [{ ...line, node, state: 'read' }] : []
  })
  for (const line of finished) tracked.set(idOf(line.node), line)
  const replacements = reviseLines(text, lines, newBlockId).flatMap((revision): Replacement[] => {
    const old = revision.parts.flatMap(({ block }) => byId.get(block.id) ?? [])
    const nodes = nodesOf(editor.schema, revision, old)
    for (const node of old) tracked.delete(idOf(node))
    for (const [index, { block, line }] of revision.blocks.entries()) {
      const [node, state] = [nodes[index], line.isUnfinished ? states.get(block.id) : ('read' as const)]
      if (node && state) tracked.set(block.id, { ...line, node, state })
    }
    const isLater = old.every((node) => states.get(idOf(node)) === 'read')
    return Fragment.from(old).eq(Fragment.from(nodes)) ? [] : [{ old, nodes, isLater }]
  })
  const inUndo = replacements.every(changesOnlyRow) ? inLastUndo : asOneUndo
  inUndo(editor, () => replaceAll(editor, replacements))
  const now = new Map(editor.state.doc.children.map((node) => [idOf(node), node]))
  return finished.flatMap((line) => {
    const { type, attrs } = line.node
    const read = now.get(idOf(line.node))
    if (
      states.get(idOf(line.node)) !== 'typed' ||
      (read?.type === type && read.attrs['months'] === attrs['months'])
    )
      return []
    return {
      ...line,
      opened: !read || read.type.name === NODES.heading || Boolean(read.attrs['monthHeading']),
    }
  })
}
