/** Gives answers in a headless editor as the menus do, and says what the plan makes of some words. */
import { blocksOfDoc } from '#shared/text/fromDoc.ts'
import { readTree } from '#shared/text/merge/tree.ts'
import { writeTree } from '#shared/text/merge/write.ts'
import { sumsOfPlan } from '#shared/writing/costs/sums.ts'
import { mergePlans } from '#shared/writing/merge/mergePlans.ts'
import type { DecideSum, Operation } from '#shared/writing/operations.ts'
import type { ReadText } from '#shared/writing/change/workingCopy.ts'
import { readText, write } from '#shared/writing/write.ts'
import { testId } from './ids.ts'
import { applyToEditor } from './merge/clientModules.ts'
import type { HeadlessEditor } from './merge/headlessEditor.ts'

export const textOf = (page: HeadlessEditor): ReadText => readText(blocksOfDoc(page.doc))

export function operate(page: HeadlessEditor, operation: (text: ReadText) => Operation): void {
  const text = textOf(page)
  const { change, refused } = write(text, [operation(text)], testId)
  if (refused.size > 0) throw new Error(`refused: ${[...refused.values()].join()}`)
  applyToEditor(page.editor, change)
}

export function sumWith(text: ReadText, figure: number) {
  const found = sumsOfPlan(text).find(({ sum }) => sum.amount.value === figure)
  if (found === undefined) throw new Error(`no sum of ${figure}`)
  return found
}

export const answerSum = (page: HeadlessEditor, figure: number, as: DecideSum['as']): void =>
  operate(page, (text) => ({ type: 'sum', sum: sumWith(text, figure).sum, as }))

/** Answers the whole line that has these words, or with `isPart` only them. */
export function answerLine(
  page: HeadlessEditor,
  words: string,
  as: 'goal' | 'monthlyItem' | 'plain',
  isPart = false,
): void {
  operate(page, ({ blocks }) => {
    const { id: block = testId(), text = '' } = blocks.find((one) => one.text.includes(words)) ?? {}
    const start = isPart ? text.indexOf(words) : 0
    const of = { block, start, end: isPart ? start + words.length : text.length }
    return as === 'plain' ? { type: 'plain', of } : { type: 'kind', of, kind: as }
  })
}

/** `cost`, `entry`, `stated`, `subtotal`, `leftOut`, or `asked: REASON`. */
export function roleOf(text: ReadText, figure: number): string {
  const { role, sum } = sumWith(text, figure)
  const open = text.plan.budget?.leftOut.find(
    ({ block, start, isDecided }) => block === sum.block && start === sum.start && !isDecided,
  )
  return open ? `asked: ${open.reason}` : role
}

export const rowsWith = ({ plan }: ReadText, words: string) =>
  [...plan.goals, ...plan.monthly].filter(({ quote }) => quote.includes(words))

export const kindsOf = (text: ReadText, words: string): string[] =>
  rowsWith(text, words).map((row) => ('task' in row ? 'monthlyItem' : 'goal'))

export function retype(page: HeadlessEditor, old: string, words: string): void {
  page.selectAfter('', old)
  page.type(words)
}

/** One member works offline while another edits `page`. Returns the conflicts of their merge, which `page` then shows. */
export function apart(page: HeadlessEditor, offline: (own: HeadlessEditor) => void, online: () => void) {
  const [base, own] = [page.reopened(), page.reopened()]
  offline(own)
  online()
  const { tree, conflicts } = mergePlans(readTree(base.doc), readTree(own.doc), readTree(page.doc))
  page.doc.transact(() => writeTree(page.doc, tree), 'remote')
  return conflicts
}
