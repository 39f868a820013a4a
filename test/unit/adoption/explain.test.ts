import { expect, test } from 'vitest'
import { explainResult, explainRule } from '#shared/record/adoption/explain.ts'
import { PRESETS } from '#shared/record/adoption/presets.ts'
import { evaluate } from '#shared/record/adoption/rule.ts'

test('the explanation distinguishes "more than half" from "at least half"', () => {
  const count = { eligible: 10, present: 7, yes: 5, no: 1, abstain: 1, invalid: 0 }
  const [strict, lenient] = [PRESETS.congress.rule, PRESETS['congress-shanghai'].rule]
  expect(explainResult(strict, evaluate(strict, count), 'zh-Hans')).toEqual([
    '应到10人，实到7人。开会需要7人（达到三分之二），人数已够。',
    '同意5票，反对1票，弃权1票。通过需要6票（超过应到人数的一半），还差1票。',
  ])
  expect(explainResult(lenient, evaluate(lenient, count), 'en')[1]).toContain(
    'Passing takes 5 (at least half of those eligible): enough',
  )
})

test('a rule reads as one sentence, whatever its shares', () => {
  const { rule } = PRESETS.school
  expect(explainRule(rule, 'zh-Hans')).toBe('到会的人达到三分之二，且同意票超过应到人数的一半，即为通过。')
  expect(explainRule(rule, 'en')).toBe(
    'It passes if at least two thirds attend and more than half of those eligible vote for it.',
  )
  const attendance = { numerator: 0, denominator: 1, strict: false }
  const passing = { numerator: 1, denominator: 1, strict: false, base: 'present' } as const
  expect(explainRule({ ...rule, attendance, passing }, 'zh-Hant')).toBe(
    '同意票達到實到人數的全部，即為通過。',
  )
  expect(
    explainRule({ ...rule, passing: { ...passing, numerator: 55, denominator: 100 } }, 'zh-Hans'),
  ).toContain('实到人数的55/100')
})
