import { describe, expect, it, vi } from 'vitest'
import type { Block } from '#shared/plan/blocks/block.ts'
import { packCorrections } from '#shared/plan/decisions/correction.ts'
import { check } from '#shared/plan/check/check.ts'
import { openQuestions } from '#shared/questions/questions.ts'
import { readPlan } from '#shared/reading/reader/read.ts'
import { readSource } from '#shared/reading/reader/source.ts'
import { readSkipped, writeSkipped } from '../../../client/lib/skipped.ts'
import { yearChoices } from '../../../client/features/check/years.ts'
import { fixAttributes, fixOf } from '../../harness/correcting.ts'
import { testId } from '../../harness/ids.ts'

vi.hoisted(() => vi.stubGlobal('localStorage', { getItem: () => 'zh-Hans' }))

const { front, blocks } = readSource(
  '2026年工作计划\n一、工作目标\n1、筹集慰问金600010000元。\n2、完成调研35项，编印简报46期。\n二、主要措施\n今年要举办技能培训班4期，让大家都能参加，越办越好。\n三、月程安排\n三月份：\n1、春游',
  testId,
)
const questions = (text = blocks) =>
  openQuestions({ plan: readPlan(front, text), blocks: text }).flatMap((one) =>
    one.kind === 'doubt' && one.choices?.kind === 'doubt' ? { ...one.choices, quote: one.quote } : [],
  )

/** The years offered for a text on 1 November 2026. */
const yearsFor = (text: string) => {
  const read = readSource(`工作计划\n一、工作\n${text}`, testId)
  const plan = readPlan(read.front, read.blocks)
  return yearChoices(text, { plan, blocks: read.blocks }, new Date(2026, 10, 1))
}

describe('the questions about a reading', () => {
  it('offer a figure as written, and as a range', () => {
    expect(questions().map(({ choices }) => choices)).toEqual([
      ['600010000', '6000-10000'],
      ['35', '3-5'],
      ['46', '4-6'],
    ])
  })
  it('[R4] are resolved by the chosen reading, separately for each figure in a block', () => {
    const [, second] = questions()
    if (second?.kind !== 'doubt') throw new Error('the sample is misread')
    const parsed = readPlan(front, blocks).goals.filter(({ block }) => block === second.block)
    const before = fixAttributes({ comparator: 'range', value: 3, valueMax: 5 }, parsed)
    const fix = packCorrections(before)
    const fixed = blocks.map((block) => (block.id === second.block ? { ...block, fix } : block))
    const goal = readPlan(front, fixed).goals.find(({ block }) => block === second.block)
    expect(goal).toMatchObject({ comparator: 'range', value: 3, valueMax: 5, unit: '项', doubt: null })
    const doubts = questions(fixed).map(({ quote, choices }) => [quote, choices])
    expect(doubts.slice(1)).toEqual([['编印简报46期', ['46', '4-6']]])
    const [, third] = questions(fixed)
    if (third?.kind !== 'doubt') throw new Error('the sample is misread')
    const both = packCorrections({ ...before, ...fixAttributes({ value: 4, valueMax: 6 }, parsed, 1) })
    const settled = blocks.map((block) => (block.id === second.block ? { ...block, fix: both } : block))
    expect(
      readPlan(front, settled).goals.flatMap(({ block, value, valueMax, doubt }) =>
        block === second.block ? [[value, valueMax, doubt]] : [],
      ),
    ).toEqual([
      [3, 5, null],
      [4, 6, null],
    ])
    expect(questions(settled).filter(({ block }) => block === second.block)).toEqual([])
  })
  it('[R4] cover item amounts that may have lost a dash, resolved by confirming the amount', () => {
    const source = readSource('一、月程安排\n三月份：\n1、防暑物资600010000元', testId)
    const questionKinds = (text: Block[]) =>
      openQuestions({ plan: readPlan(source.front, text), blocks: text }).map(({ kind }) => kind)
    expect(questionKinds(source.blocks)).toEqual(['sum'])
    const parsed = readPlan(source.front, source.blocks).monthly
    const fix = fixOf({ amount: { value: 600_010_000, unit: '元' } }, parsed)
    expect(
      questionKinds(source.blocks.map((block) => (block.kind === 'monthlyItem' ? { ...block, fix } : block))),
    ).toEqual([])
  })
  it('[R5] cover placeholder years, offering the plan’s matching years', () => {
    const read = readSource(
      '2018—2019学年第一学期工作计划\n一、工作\n~年1月慰问教师。\n201x年的旧账\n1x年',
      testId,
    )
    const text = { plan: readPlan(read.front, read.blocks), blocks: read.blocks }
    const years = check(text.plan, read.front, read.blocks).flatMap(({ kind, quote }) =>
      kind === 'masked-year' ? [[quote, yearChoices(quote, text)]] : [],
    )
    expect(years).toEqual([
      ['~年1月慰问教师。', ['2018', '2019']],
      ['201x年的旧账', ['2018', '2019']],
    ])
  })
  it('[R5] offer matching years near today if the plan names none', () => {
    expect(yearsFor('20xx年抓好落实。')).toEqual(['2027', '2026', '2028'])
    expect(yearsFor('201x年抓好落实。')).toEqual([])
    expect(yearsFor('2019年的旧账，20xx年抓好落实。')).toEqual(['2019'])
  })
  it('are resolved by confirming the written value', () => {
    const [first] = questions()
    if (first?.kind !== 'doubt') throw new Error('the sample is misread')
    const fix = fixOf({ value: 600_010_000 }, [first.entry])
    const fixed = blocks.map((block) => (block.id === first.block ? { ...block, fix } : block))
    expect(questions(fixed).map(({ quote }) => quote)).not.toContain(first.quote)
  })
})

describe('skipped reminders', () => {
  it('are stored per user and list, capped at 500, and reset if the store is corrupt', () => {
    const storage = new Map<string, string>()
    vi.stubGlobal('localStorage', {
      getItem: (name: string) => storage.get(name) ?? null,
      setItem: (name: string, value: string) => storage.set(name, value),
    })
    writeSkipped('u.p', new Set(Array.from({ length: 600 }, (_, index) => `k${index}`)))
    expect([readSkipped('u.p').size, readSkipped('u.p').has('k599'), readSkipped('u.q').size]).toEqual([
      500,
      true,
      0,
    ])
    const warned = vi.spyOn(console, 'warn').mockReturnValue()
    storage.set('gongni.left.u.p', '{')
    expect(readSkipped('u.p').size).toBe(0)
    expect(warned).toHaveBeenCalledOnce()
    vi.unstubAllGlobals()
  })
})

describe('an entered value', () => {
  it.each([
    ['一、工作目标\n1、筹集慰问金600010000元。\n2、完成调研35项（目标：35项）。', 'inline', ['glued']],
    [
      '一、指导思想\n围绕中心。\n二、月程安排\n三、四月份：\n1、春游\n五月份：\n1、体检',
      'inline',
      ['month-number'],
    ],
    [
      '一、指导思想\n围绕中心。\n二、月程安排\n三、四月份：\n1、春游（时间：3月、4月）\n五月份：\n1、体检',
      'inline',
      [],
    ],
    ['一、月程安排\n三月份：\n1、春游（经费：3001000元）', 'annex', []],
    ['一、月程安排\n三月份：\n1、春游（经费：3001000元）', 'inline', ['glued']],
  ] as const)(
    'settles the doubt about its field, unless it may have been imported: %j %s',
    (text, fields, reasons) => {
      const source = readSource(`2026年工作计划\n${text}`, testId)
      const { goals, monthly } = readPlan({ ...source.front, fields }, source.blocks)
      expect([...goals, ...monthly].flatMap(({ doubt }) => doubt?.reason ?? [])).toEqual(reasons)
    },
  )
})
