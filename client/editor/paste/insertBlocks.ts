import type { Editor } from '@tiptap/core'
import { AllSelection, type EditorState, TextSelection, type Transaction } from '@tiptap/pm/state'
import { Fragment, type Node, type ResolvedPos } from '@tiptap/pm/model'
import type { Block, Front } from '#shared/plan/blocks/block.ts'
import { firstPlacement } from '#shared/plan/fields/fieldPlacement.ts'
import { type Masthead, mastheadOf } from '#shared/plan/blocks/masthead.ts'
import { takeMasthead } from '#shared/reading/inputs/takeMasthead.ts'
import { NODES } from '#shared/text/schema.ts'
import { type NodeJson, nodesOfBlocks } from '#shared/text/toNodes.ts'
import { isPlaceholderTitle, isBlankPlan } from '../commands/blank.ts'
import { setFieldPlacement } from '../commands/fieldPlacement.ts'
import { setMasthead } from '../commands/masthead.ts'
import { isTitleNode } from '../commands/title.ts'
import { labelledTextOf, typedPlanOf } from '../readings/typedPlan.ts'
import { newBlockId } from '../schema/ids.ts'
import { asOneUndo } from '../yjs/undo.ts'
import { preserveLabels } from './preserveLabels.ts'

/** Whether the selection is at the top level, outside lists and tables. */
export function canInsertBlocks({ selection }: EditorState): boolean {
  return selection.$from.depth <= 1 && selection.$to.depth <= 1
}

/** A plan has one title, so a second one becomes an unnumbered heading. */
const demoteTitle = (node: NodeJson): NodeJson =>
  node.attrs?.['level'] === 0
    ? { ...node, attrs: { ...node.attrs, level: 1, number: node.attrs['number'] ?? '' } }
    : node

const mastheadLines = (masthead: Masthead): NodeJson[] =>
  Object.entries(masthead).map(([field, text]) => ({
    type: NODES.paragraph,
    attrs: { id: newBlockId(), textAlign: 'center' },
    content: [{ type: 'text', text, marks: field === 'letterhead' ? [{ type: 'red' }] : [] }],
  }))

/** Whether the blocks replace the document: it is blank, and no title that someone wrote would be lost. */
function replacesDocument(doc: Node, blocks: readonly Block[]): boolean {
  if (!isBlankPlan(doc)) return false
  if (!isTitleNode(doc.firstChild)) return true
  const currentTitle = doc.textContent.trim()
  const title = blocks.find(({ kind, level }) => kind === 'heading' && level === 0)?.text.trim()
  return (
    title !== undefined && (currentTitle === '' || title === currentTitle || isPlaceholderTitle(currentTitle))
  )
}

/** Where the month that the cursor is in ends. Blocks between its items would make its heading appear twice. */
function endOfRun($from: ResolvedPos): number {
  const { doc } = $from
  const block = $from.node(1)
  let index = $from.index(0) + 1
  const continues = (next: Node | null): boolean =>
    next?.type.name === NODES.monthlyItem &&
    next.type === block.type &&
    next.attrs['months'] === block.attrs['months'] &&
    next.attrs['monthHeading'] === null
  while (continues(doc.maybeChild(index))) index++
  return $from.posAtIndex(index, 0)
}

/** The range that new blocks replace: an empty line, or none. Only a plain paragraph is split at the cursor. */
function makeRoom(tr: Transaction): [from: number, to: number] {
  if (tr.selection instanceof AllSelection) return [0, tr.doc.content.size]
  if (!tr.selection.empty) tr.deleteSelection()
  const { $from } = tr.selection
  if ($from.depth === 0) return [$from.pos, $from.pos]
  const { parent, parentOffset, depth } = $from
  const [before, after, end] = [$from.before(1), $from.after(1), endOfRun($from)]
  const isItem = parent.type.name === NODES.monthlyItem
  if (depth === 1 && parent.childCount === 0 && end === after) return [before, after]
  if (depth === 1 && parentOffset === 0 && !isItem) return [before, before]
  if (depth > 1 || parent.type.name !== NODES.paragraph || parentOffset === parent.content.size)
    return [end, end]
  tr.split($from.pos, 1, [
    { type: parent.type, attrs: { textAlign: parent.attrs['textAlign'], id: newBlockId() } },
  ])
  return [$from.pos + 1, $from.pos + 1]
}

/** Replaces the selection with top-level nodes, and puts the cursor behind them. */
export function insertNodes(tr: Transaction, nodes: readonly Node[]): void {
  const [from, to] = makeRoom(tr)
  const { size } = Fragment.from(nodes)
  tr.replaceWith(from, to, nodes).setSelection(TextSelection.near(tr.doc.resolve(from + size), -1))
}

/** Replaces the selection with a plan's blocks, as a separate undo step. Displayed numbers are preserved. */
export function insertBlocks(
  editor: Editor,
  content: { front: Front; blocks: readonly Block[]; nodes?: readonly NodeJson[] },
  tr: Transaction = editor.state.tr,
): void {
  const { doc } = tr
  // Within a plan, a red head stays text.
  const isBlank = isBlankPlan(doc)
  const read = isBlank && content.nodes === undefined ? takeMasthead(content) : content
  const masthead = mastheadOf(read.front)
  const replacesAll = replacesDocument(doc, read.blocks)
  const before = isBlank ? undefined : typedPlanOf(editor.state)
  const head = isBlank ? [] : mastheadLines(masthead)
  const nodes = [...head, ...(read.nodes ?? nodesOfBlocks(read.blocks))].map((json) =>
    editor.schema.nodeFromJSON(replacesAll ? json : demoteTitle(json)),
  )
  if (replacesAll) tr.setSelection(new AllSelection(doc))
  insertNodes(tr, nodes)
  if (before !== undefined) preserveLabels(tr, read, before)
  const own = labelledTextOf(editor.state)?.front
  // A blank plan has the annex by default, so its first text decides again, unless the author chose otherwise.
  const decidesPlacement = isBlank && own?.fields !== 'inline' && !own?.summary
  asOneUndo(editor, () => {
    editor.view.dispatch(tr.scrollIntoView())
    if (isBlank && Object.keys(masthead).length > 0) setMasthead(editor, masthead)
    if (decidesPlacement) setFieldPlacement(editor, firstPlacement(read.front, read.blocks))
  })
}
