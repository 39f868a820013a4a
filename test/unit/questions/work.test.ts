import { expect, test } from 'vitest'
import { REMARK_SIGNS, remarkSign } from '#shared/reading/reader/items/remarks.ts'
import { answersTo, openQuestions } from '#shared/questions/questions.ts'
import { applyToText } from '#shared/writing/change.ts'
import type { ReadText } from '#shared/writing/workingCopy.ts'
import { readText } from '#shared/writing/write.ts'
import { linesIn, rowsIn, textOf, written } from '../../harness/operations.ts'

const asked = (text: ReturnType<typeof textOf>): string[] =>
  openQuestions(text).flatMap(({ kind, quote }) => (kind === 'work' ? quote : []))
const planOf = (body: string) =>
  textOf(
    /\p{Script=Han}/u.test(body)
      ? `2027年工会工作计划\n一、每月安排\n${body}`
      : `Club plan 2027\nCalendar\n${body}`,
  )

test.each(REMARK_SIGNS)('the sign "$name" is the first to match its example', ({ name, example }) => {
  expect(remarkSign(example)).toBe(name)
})

test.each([
  'There will be no walks in July.',
  'Please pay your dues by 30 April.',
  'May\nThe hall is closed',
  '8月：大家可以在家休息',
  '9月\n待定',
])('[R12] a row that reads like a remark asks, and dropping it keeps its words: %s', (body) => {
  const text = planOf(body)
  expect(asked(text)).toHaveLength(1)
  const dropped = written(text, ...rowsIn(text).map((entry) => ({ type: 'drop' as const, entry })))
  expect([rowsIn(dropped), asked(dropped), linesIn(dropped)]).toEqual([[], [], linesIn(text)])
})

/** Gives the first question the answer "Keep in the table". */
function kept(text: ReadText): ReadText {
  const question = openQuestions(text)[0] ?? expect.unreachable()
  const answer = answersTo(question, text).find(({ name }) => name === 'keepRow') ?? expect.unreachable()
  return 'operation' in answer ? written(text, answer.operation) : readText(applyToText(text, answer.change))
}

const shown = (own: ReadText) => rowsIn(own).map(({ cells, months }) => ({ cells, months }))

function reworded(text: ReadText, old: string, words: string): ReadText {
  const block = text.blocks.find((one) => one.text.includes(old)) ?? expect.unreachable()
  const from = block.text.indexOf(old)
  const edit = { type: 'edit', block: block.id, from, to: from + old.length, text: words } as const
  return readText(applyToText(text, { steps: [edit], verdicts: {} }))
}

test.each([
  ['There will be no walks in July.', 'walks', 'rambles'],
  ['Please pay your dues by 30 April.', 'dues', 'rent'],
  ['May\nThe hall is closed', 'hall', 'shed'],
  ['8月：大家可以在家休息', '休息', '读书'],
  ['三月：\n1、棋赛\n2、家属也可以来', '家属', '朋友'],
])(
  '[R12] a row that is kept stays as it was, and does not ask again when it is reworded: %s',
  (body, old, words) => {
    const text = planOf(body)
    const after = kept(text)
    expect([shown(after), linesIn(after), asked(after)]).toEqual([shown(text), linesIn(text), []])
    const later = reworded(after, old, words)
    expect([rowsIn(later).length, asked(later)]).toEqual([rowsIn(text).length, []])
  },
)

test('[R12] a dropped row asks once its line has changed beyond recognition, until it is kept', () => {
  const text = textOf('2027年工会工作计划\n一、主要工作\n我们在5月举办棋赛。我们在6月组织登山。')
  const dropped = written(text, { type: 'drop', entry: rowsIn(text)[0] ?? expect.unreachable() })
  const changed = reworded(dropped, '5月举办棋赛。', '3月走访劳模。我们在4月修订章程。')
  const questions = openQuestions(changed)
  expect(questions[0]).toMatchObject({ kind: 'work', entry: { doubt: { reason: 'reworded' } } })
  expect(openQuestions(kept(changed))).toHaveLength(questions.length - 1)
})

test.each([
  'The regatta is on 3 July.',
  'May\nCheck that the hall is free',
  'May\nThank-you lunch',
  'May\nThe hall is closed (Owner: Ann)',
  '5月：太极拳表演',
  '5月：请律师讲课',
])('[R12] a task draws no such question: %s', (body) => {
  const text = planOf(body)
  expect([rowsIn(text).length, asked(text)]).toEqual([1, []])
})
