import type { Editor } from '@tiptap/core'
import type { Node } from '@tiptap/pm/model'
import type { Finding } from '#shared/plan/check/check.ts'
import { type Correction, removalOf } from '#shared/plan/decisions/correction.ts'
import type { BlockId } from '#shared/plan/ids.ts'
import { paragraphNumber } from '#shared/plan/numbering/paragraphNumbers.ts'
import { langFor } from '#shared/writing/fields/fieldWords.ts'
import { inlineText, KEEPS_IDS } from '../../editor/commands/replaceText.ts'
import { runOperations } from '../../editor/commands/write.ts'
import { typedPlanOf } from '../../editor/readings/typedPlan.ts'
import { formatField } from '../fieldEditor/fieldWords.ts'
import { saveEntries } from '../fieldEditor/saveEntries.ts'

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
export function renumberFindings(editor: Editor, findings: readonly Finding[]): void {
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

export function removeCorrection(editor: Editor, block: BlockId, correction: Correction): void {
  const { tr } = editor.state
  for (const { position } of findBlocks(editor, new Set([block])))
    for (const name of Object.keys(removalOf([correction]))) tr.setNodeAttribute(position, name, null)
  editor.view.dispatch(tr)
}

/** Writes a lapsed correction's value into the words, as the form would. Call it inside `asOneUndo`. */
export function writeCorrection(editor: Editor, block: BlockId, correction: Correction): void {
  const { field, values, goal } = correction
  const typed = typedPlanOf(editor.state)
  const kind = typed?.blocks.find(({ id }) => id === block)?.kind === 'goal' ? 'goal' : 'monthlyItem'
  const goals = kind === 'goal' ? typed?.plan.goals.filter((one) => one.block === block) : undefined
  const indexes = goal === undefined ? [...(goals?.keys() ?? [0])] : [goal]
  const { unwritten } = saveEntries(
    editor,
    indexes.map((index) => ({ block, kind, index })),
    ({ reading, sentence, typed: { plan } }) => ({
      [field]: formatField(field, { ...reading, time: null, ...values }, langFor(sentence, plan)),
    }),
  )
  if (unwritten.length === 0) removeCorrection(editor, block, correction)
}
