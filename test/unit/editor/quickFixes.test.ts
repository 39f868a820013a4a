import { describe, expect, it, vi } from 'vitest'
import type { Block } from '#shared/plan/blocks/block.ts'
import { check } from '#shared/plan/check/check.ts'
import { wholeFigure } from '#shared/plan/decisions/figureFix.ts'
import { correct, type Fix, printFix } from '#shared/plan/decisions/fix.ts'
import { fixIn } from '#shared/plan/decisions/fixAttributes.ts'
import { BlockId } from '#shared/plan/ids.ts'
import { readPlan } from '#shared/reading/reader/read.ts'
import { frontOfValues } from '#shared/text/fromDoc.ts'
import { makeFirstLineTitle } from '../../../client/editor/commands/title.ts'
import { fieldFormWords } from '../../../client/features/fieldEditor/messages.ts'
import { readingWords } from '../../../client/i18n/readings.ts'
import { formatCorrection } from '../../../client/features/fieldEditor/formatCorrection.ts'
import {
  reapplyFix,
  dropFixes,
  bestMatchingGoal,
  renumber,
} from '../../../client/features/check/quickFixes.ts'
import { attributesOf, editorOf, type Line } from './editorOf.ts'

// The UI language is read from localStorage.
vi.hoisted(() => vi.stubGlobal('localStorage', { getItem: () => 'zh-Hans' }))

const a = BlockId.parse('a')
const fixOf = (text: string, editor: ReturnType<typeof editorOf>): Fix =>
  fixIn(attributesOf(editor, text) ?? {})

const SLOT: unknown = expect.any(Number)

const fix = '{"value":15,"owners":["李红"],"was":{"figure":["12"]}}'
const rewritten = () => editorOf(['goal', '慰问18人次', { id: 'a', fix }])

describe('[R9] corrections whose text has changed', () => {
  it('can be reapplied to the current text', () => {
    const editor = rewritten()
    reapplyFix(editor, a, { value: 15 }, [{ comparator: '=', value: 18, unit: '人次' }])
    const was = { comparator: '=', value: 18, unit: '人次' }
    expect(fixOf('慰问18人次', editor)).toEqual({
      figures: [{ value: 15, slot: SLOT, was }],
      owners: ['李红'],
    })
  })
  it('are reapplied with the original unit when the text no longer has one', () => {
    const expected = { comparator: '>=', value: 12, unit: '人次', metric: '慰问' } as const
    const before = printFix(correct({}, { value: 15 }, [expected]))
    const editor = editorOf(['goal', '慰问职工', { id: 'a', fix: before }])
    const lapsed = wholeFigure({ value: 15, was: expected })
    expect(lapsed).toEqual({ comparator: '>=', value: 15, unit: '人次' })
    reapplyFix(editor, a, lapsed, [{ comparator: '=', value: null, unit: null, metric: '慰问职工' }])
    expect(fixOf('慰问职工', editor)).toEqual({
      figures: [{ comparator: '>=', value: 15, unit: '人次', slot: SLOT }],
    })
  })
  it('are reapplied to the best-matching goal, or none if every goal has its own', () => {
    const training = { comparator: '=', value: 4, unit: '期', metric: '举办培训' } as const
    const people = { comparator: '=', value: 120, unit: '人次', metric: '参训人数' } as const
    const before = correct({}, { value: 150 }, [training, people], 1)
    const [edited, lapsed] = [{ ...people, value: 130 }, wholeFigure({ value: 150, was: people })]
    expect(bestMatchingGoal(before, lapsed, [edited, training])).toBe(0)
    expect(bestMatchingGoal(before, lapsed, [training, edited])).toBe(1)
    const both = correct(before, { value: 5 }, [training], 0)
    expect(
      bestMatchingGoal({ figures: [...(before.figures ?? []), ...(both.figures ?? [])] }, lapsed, [training]),
    ).toBe(null)
  })
  it('can be dropped without affecting the others', () => {
    const editor = rewritten()
    dropFixes(editor, a, { value: 15 }, [{ value: 18 }])
    expect(fixOf('慰问18人次', editor)).toEqual({ owners: ['李红'] })
  })
  it.each([
    [
      'zh-Hans',
      '目标值 15人次、期限 9月、月份 3月、时段 下旬、待定 否、多久一次 每季度、负责人 李红、经费 3万元',
    ],
    [
      'zh-Hant',
      '目標值 15人次、期限 9月、月份 3月、時段 下旬、待定 否、多久一次 每季度、負責人 李红、經費 3萬元',
    ],
    [
      'en',
      'Target 15 人次, Deadline September, Months March, Part of the month late, To be decided no, Repeats 每季度, Owner 李红, Budget 30,000 元',
    ],
  ] as const)('are described in %s', (language, expected) => {
    const words = { fix: fieldFormWords[language], reading: readingWords[language] }
    const all = {
      value: 15,
      unit: '人次',
      deadline: { month: 9, part: null },
      months: [3],
      part: 'late',
      pending: false,
      recurrence: { every: 'quarter', text: '每季度' },
      owners: ['李红'],
      amount: { value: 30_000, unit: '元' },
    } as const
    expect(formatCorrection({ ...all, months: [3], owners: ['李红'] }, undefined, words, language)).toBe(
      expected,
    )
  })
})

describe('a plan without a title', () => {
  it('[T12] turns its first non-empty line into the title', () => {
    const editor = editorOf(['paragraph', ''], ['paragraph', '工作计划', { id: 'a' }], ['heading', '目标'])
    makeFirstLineTitle(editor)
    expect(attributesOf(editor, '工作计划')).toMatchObject({ id: 'a', level: 0, number: '' })
  })
  it('[T12] is unchanged if it starts with a heading or has since got a title', () => {
    const editor = editorOf(['heading', '目标', { number: '一、' }], ['paragraph', '文'])
    makeFirstLineTitle(editor)
    expect(attributesOf(editor, '目标')).toMatchObject({ level: 1, number: '一、' })
    const titled = editorOf(['paragraph', '文'], ['heading', '题', { level: 0 }])
    makeFirstLineTitle(titled)
    expect(titled.state.doc.firstChild?.type.name).toBe('paragraph')
  })
})

const front = frontOfValues({})
const blocksIn = (editor: ReturnType<typeof editorOf>): Block[] =>
  editor.state.doc.children.map(
    ({ type, attrs, textContent: text }) => ({ ...attrs, kind: type.name, text }) as Block,
  )
const findingsIn = (editor: ReturnType<typeof editorOf>) =>
  check(readPlan(front, blocksIn(editor)), front, blocksIn(editor)).filter(
    ({ kind }) => kind === 'number-differs',
  )
/** A number alone is a paragraph's. After a g it is a goal's, and a g alone is an automatic goal. */
const lineOf = (marker: string, index: number): Line =>
  marker.startsWith('g')
    ? ['goal', '慰问18人次', { id: `line${index}`, number: marker.slice(1) || null }]
    : ['paragraph', `${marker}争创先进`, { id: `line${index}` }]

describe('统一编号', () => {
  it.each([
    ['g1、 g2、 g3、 4、 g 4、 g5、', '1、 2、 3、 4、 5、 6、 7、'],
    ['（1） g（3） （3） g（3）', '（1） （2） （3） （4）'],
    ['g（一） g（三）', '（一） （二）'],
  ])('numbers the list %s with one press', (list, numbers) => {
    const editor = editorOf(...list.split(' ').map(lineOf))
    renumber(editor, findingsIn(editor))
    expect(
      blocksIn(editor)
        .map(({ number, text }) => number ?? text.replace('争创先进', ''))
        .join(' '),
    ).toBe(numbers)
    expect(findingsIn(editor)).toEqual([])
  })

  it.each(['1、 g 2、 g', '1、 2、 g 1、', '1、 g（1） g（2） 2、 g（1）'])('finds nothing in %s', (list) => {
    expect(findingsIn(editorOf(...list.split(' ').map(lineOf)))).toEqual([])
  })
})
