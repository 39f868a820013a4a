import type { Editor } from '@tiptap/core'
import type { Node } from '@tiptap/pm/model'
import type { Finding } from '#shared/plan/check/check.ts'
import { type FigureField, lapsedFigures } from '#shared/plan/decisions/figureFix.ts'
import {
  correct,
  type Fix,
  type FixFields,
  isSameFigure,
  type Said,
  withoutLapsed,
} from '#shared/plan/decisions/fix.ts'
import type { BlockId } from '#shared/plan/ids.ts'
import { paragraphNumber } from '#shared/plan/numbering/paragraphNumbers.ts'
import { inlineText, KEEPS_IDS } from '../../editor/commands/replaceText.ts'
import { runOperations } from '../../editor/commands/write.ts'
import { currentFix, writeFix } from '../fieldEditor/writeFix.ts'

type PositionedNode = { node: Node; position: number }

const findBlocks = (editor: Editor, ids: ReadonlySet<BlockId>): PositionedNode[] => {
  const found: PositionedNode[] = []
  editor.state.doc.descendants((node, position) => {
    if (ids.has(node.attrs['id'] as BlockId)) found.push({ node, position })
    return !node.isTextblock
  })
  return found
}

/** 统一编号: gives the findings' blocks their due numbers, in one transaction that the editor does not renumber again. */
export function renumber(editor: Editor, findings: readonly Finding[]): void {
  const transaction = editor.state.tr.setMeta(KEEPS_IDS, true)
  const expected = new Map(
    findings.flatMap((one) => (one.kind === 'number-differs' ? [[one.block, one.drawn] as const] : [])),
  )
  for (const { node, position } of findBlocks(editor, new Set(expected.keys())).toReversed()) {
    const due = expected.get(node.attrs['id'] as BlockId) ?? ''
    const typed = node.attrs['number'] ? undefined : paragraphNumber(inlineText(node))?.text
    // A heading becomes automatic. An entry keeps its own style of number, which the automatic one may not have.
    if ('level' in node.attrs) transaction.setNodeAttribute(position, 'number', null)
    else if (typed !== undefined) transaction.insertText(due, position + 1, position + 1 + typed.length)
    else if ('number' in node.attrs) transaction.setNodeAttribute(position, 'number', due)
  }
  if (transaction.docChanged) editor.view.dispatch(transaction)
}

/** Removes the later copy of a block that two concurrent moves duplicated, if it is still there. */
export function removeTwin(editor: Editor, id: BlockId): void {
  const [first, ...twins] = findBlocks(editor, new Set([id]))
  const last = twins.at(-1)
  if (first === undefined || last === undefined) return
  editor.view.dispatch(editor.state.tr.delete(last.position, last.position + last.node.nodeSize))
}

/** Gives an item block these months as its time. With `keepsSentence`, a month that its words name stays in them. */
export function moveItemToMonths(
  editor: Editor,
  block: BlockId,
  months: number[],
  keepsSentence?: true,
): void {
  const entry = { block, kind: 'monthlyItem', index: 0 } as const
  runOperations(editor, [{ type: 'move', entry, months, ...(keepsSentence && { keepsSentence }) }])
}

/** The index of the goal that best fits a lapsed correction, or null if every goal has its own. */
export function bestMatchingGoal(
  current: Fix,
  lapsed: FixFields,
  uncorrected: readonly Said[],
): number | null {
  const figure = lapsedFigures(current.figures ?? [], uncorrected).find(({ fields }) =>
    isSameFigure(fields, lapsed),
  )
  return figure === undefined ? 0 : figure.heir
}

/** Applies a lapsed correction, unit included, to the block's current text. */
export function reapplyFix(
  editor: Editor,
  block: BlockId,
  lapsed: FixFields,
  uncorrected: readonly Said[],
): void {
  const current = currentFix(editor, block)
  const goalIndex = current === null ? null : bestMatchingGoal(current, lapsed, uncorrected)
  if (current === null || goalIndex === null) return
  const goal = uncorrected[goalIndex] ?? {}
  const { comparator, valueMax, unit, ...fields } = lapsed
  // Omit qualifiers that the text already gives.
  const qualifiers = Object.entries({ comparator, valueMax, unit }).filter(
    ([field, value]) =>
      value !== undefined && (lapsed.value === undefined || goal[field as FigureField] !== value),
  )
  const reapplied = { ...fields, ...Object.fromEntries(qualifiers) }
  writeFix(
    editor,
    block,
    correct(withoutLapsed(current, lapsed, uncorrected), reapplied, uncorrected, goalIndex),
  )
}

export function dropFixes(
  editor: Editor,
  block: BlockId,
  lapsed: FixFields,
  uncorrected: readonly Said[],
): void {
  const current = currentFix(editor, block)
  if (current !== null) writeFix(editor, block, withoutLapsed(current, lapsed, uncorrected))
}
