import { describe, expect, test } from 'vitest'
import type { Block } from '#shared/plan/blocks/block.ts'
import { check } from '#shared/plan/check/check.ts'
import { packCorrections } from '#shared/plan/decisions/correction.ts'
import { readPlan } from '#shared/reading/reader/read.ts'
import { readSource } from '#shared/reading/reader/source.ts'
import { fixAttributes, type FixFields } from '../../harness/correcting.ts'
import { testId } from '../../harness/ids.ts'

const TWO = '举办技能培训4期，参训人数达到120人次，编印简报4期。'
const { front, blocks } = readSource(`2026年工作计划\n一、工作目标\n1、${TWO}`, testId)

/** The goals of a block after these corrections are made and its text is then replaced. */
function figures(corrections: readonly (readonly [at: number, fields: FixFields])[], text = TWO, from = TWO) {
  const read = (words: string, json: string | null) => {
    const edited = blocks.map((block): Block =>
      block.kind === 'goal' ? { ...block, text: words, fix: json } : block,
    )
    return { plan: readPlan(front, edited), edited }
  }
  const readings = read(from, null).plan.goals
  const stored = corrections.map(([at, fields]) => fixAttributes(fields, readings, at))
  const { plan, edited } = read(text, packCorrections(Object.assign({}, ...stored)))
  return {
    values: plan.goals.map(({ value }) => value),
    fixed: plan.goals.map(({ fixed }) => fixed.length > 0),
    lapsed: check(plan, front, edited).flatMap((one) =>
      one.kind === 'fix-lapsed' ? [one.correction.values.value] : [],
    ),
  }
}
const ALL = [
  [2, { value: 6 }],
  [0, { value: 5 }],
  [1, { value: 150 }],
] as const

describe('[R9] the correction of one figure in a block', () => {
  test('is independent of equal figures and of the order of correcting', () => {
    expect(figures(ALL).values).toEqual([5, 150, 6])
    expect(figures(ALL.toReversed()).values).toEqual([5, 150, 6])
  })
  test.each([
    [
      'text added before and after',
      '年内举办技能培训4期，参训人数达到120人次，另编印简报4期，发给职工。',
      [5, 150, 6],
    ],
    ['another order', '编印简报4期，参训人数达到120人次，举办技能培训4期。', [6, 150, 5]],
    ['rewording one of two equal figures', '开设夜校4期，参训人数达到120人次，编印简报4期。', [5, 150, 6]],
    [
      'a new goal at the start',
      '新建小家4期，举办技能培训4期，参训人数达到120人次，编印简报4期。',
      [4, 5, 150, 6],
    ],
  ])('survives %s', (_name, text, values) => {
    expect(figures(ALL, text)).toMatchObject({ values, lapsed: [] })
  })
  test.each([
    ['changes', '举办技能培训4期，参训人数达到130人次，编印简报4期。', [5, 130, 6], [150]],
    ['is deleted', '举办技能培训4期，编印简报4期。', [5, 6], [150]],
    ['is deleted, though an equal figure remains', '举办技能培训4期，参训人数达到120人次。', [5, 150], [6]],
  ])('is the only one reported as lapsed when its figure %s', (_name, text, values, lapsed) => {
    expect(figures(ALL, text)).toMatchObject({ values, lapsed })
  })
  test('does not move to a neighbour when its goal is deleted', () => {
    const { values, fixed, lapsed } = figures([[2, { value: 6 }]], '举办技能培训4期，参训人数达到120人次。')
    expect([values, fixed, lapsed]).toEqual([[4, 120], [false, false], [6]])
  })
})
