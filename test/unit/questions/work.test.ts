import { expect, test } from 'vitest'
import { REMARK_SIGNS, remarkSign } from '#shared/reading/reader/items/remarks.ts'
import { answersTo, openQuestions } from '#shared/questions/questions.ts'
import { applyToText } from '#shared/writing/change/change.ts'
import type { ReadText } from '#shared/writing/change/workingCopy.ts'
import { readText } from '#shared/writing/write.ts'
import { linesIn, rowsIn, textOf, written } from '../../harness/operations.ts'

const planOf = (body: string) =>
  textOf(
    /\p{Script=Han}/u.test(body)
      ? `2027年工会工作计划\n一、每月安排\n${body}`
      : `Club plan 2027\nCalendar\n${body}`,
  )

test.each(REMARK_SIGNS)('the sign "$name" is the first to match its example', ({ name, example }) => {
  expect(remarkSign(example)).toBe(name)
})

test.each(['There will be no walks in July.', 'May\nThe hall is closed', '8月：大家可以在家休息'])(
  '[R11] a remark that gave a row draws no question, and dropping it keeps its words: %s',
  (body) => {
    const text = planOf(body)
    const dropped = written(text, ...rowsIn(text).map((entry) => ({ type: 'drop' as const, entry })))
    expect([rowsIn(text).length, openQuestions(text)]).toEqual([1, []])
    expect([rowsIn(dropped), linesIn(dropped)]).toEqual([[], linesIn(text)])
  },
)

/** Gives the first question the answer "Keep in the table". */
function kept(text: ReadText): ReadText {
  const question = openQuestions(text)[0] ?? expect.unreachable()
  const answer = answersTo(question, text).find(({ name }) => name === 'keepRow') ?? expect.unreachable()
  return 'operation' in answer ? written(text, answer.operation) : readText(applyToText(text, answer.change))
}

function reworded(text: ReadText, old: string, words: string): ReadText {
  const block = text.blocks.find((one) => one.text.includes(old)) ?? expect.unreachable()
  const from = block.text.indexOf(old)
  const edit = { type: 'edit', block: block.id, from, to: from + old.length, text: words } as const
  return readText(applyToText(text, { steps: [edit], decisions: {} }))
}

test('[R19] a dropped row asks once its line has changed beyond recognition, until it is kept', () => {
  const text = textOf('2027年工会工作计划\n一、主要工作\n我们在5月举办棋赛。我们在6月组织登山。')
  const dropped = written(text, { type: 'drop', entry: rowsIn(text)[0] ?? expect.unreachable() })
  const changed = reworded(dropped, '5月举办棋赛。', '3月走访劳模。我们在4月修订章程。')
  const questions = openQuestions(changed)
  expect(questions[0]).toMatchObject({ kind: 'work', entry: { doubt: { reason: 'reworded' } } })
  expect(openQuestions(kept(changed))).toHaveLength(questions.length - 1)
})

const drop = (own: ReadText) => written(own, { type: 'drop', entry: rowsIn(own)[0] ?? expect.unreachable() })

test('each of two goals in the same words can be dropped', () => {
  const text = textOf('Club plan 2027\nAims\nTwelve drivers carry 30 older people.')
  expect([text, drop(text), drop(drop(text))].map((one) => rowsIn(one).length)).toEqual([2, 1, 0])
})
