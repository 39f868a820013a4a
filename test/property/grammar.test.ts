import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { printChinese, numeralValue } from '#shared/plan/numbering/numerals.ts'
import { sourceOf } from '#shared/plan/blocks/sourceOf.ts'
import { goalsIn } from '#shared/reading/reader/goals/goals.ts'
import { itemsInProse } from '#shared/reading/reader/items/prose.ts'
import { monthPhrases } from '#shared/reading/reader/phrases/dates.ts'
import { monthHeadingOf } from '#shared/reading/reader/phrases/monthHeadings.ts'
import { readPlan } from '#shared/reading/reader/read.ts'
import { joinWrappedLines } from '#shared/reading/reader/repairs/wrappedLines.ts'
import { readSource } from '#shared/reading/reader/source.ts'
import { sampled } from '../harness/cases.ts'
import { testId } from '../harness/ids.ts'

const month = fc.integer({ min: 1, max: 12 })
const fullWidth = (value: number): string =>
  String(value).replace(/\d/gu, (digit) => String.fromCharCode(digit.charCodeAt(0) + 0xfee0))
const numeral = fc.constantFrom(printChinese, String)

test('reads a month in every notation', async () => {
  await fc.assert(
    fc.property(month, numeral, fc.constantFrom('月', '月份'), (value, print, sign) => {
      expect(monthPhrases(`${print(value)}${sign}组织春游`).map(({ months }) => months)).toEqual([[value]])
      expect(monthHeadingOf(`${print(value)}${sign}：`)?.months).toEqual([value])
      expect(monthHeadingOf(`【${print(value)}${sign}】`)?.months).toEqual([value])
    }),
  )
})

test('reads two months with every separator', async () => {
  const joins = fc.constantFrom('、', '-', '—', '——', '－', '~', '至', '到')
  await fc.assert(
    fc.property(
      fc.integer({ min: 1, max: 11 }),
      numeral,
      joins,
      fc.constantFrom('月', '月份'),
      (first, print, join, sign) => {
        const months = [first, first + 1]
        expect(monthPhrases(`${print(first)}${join}${print(first + 1)}${sign}`)[0]?.months).toEqual(months)
        expect(monthPhrases(`${print(first)}月${join}${print(first + 1)}${sign}`)[0]?.months).toEqual(months)
      },
    ),
  )
})

test('reads the part of a month', async () => {
  const parts = fc.constantFrom(
    ...(['early', 'mid', 'late'] as const).flatMap((part) =>
      ({ early: ['上旬', '初'], mid: ['中旬'], late: ['下旬', '底', '末'] })[part].map(
        (words) => [part, words] as const,
      ),
    ),
  )
  await fc.assert(
    fc.property(month, numeral, parts, (value, print, [part, words]) => {
      expect(monthPhrases(`${print(value)}月${words}召开会议`)[0]).toMatchObject({ months: [value], part })
    }),
  )
})

test('reads a quantity in every notation', async () => {
  const value = fc.integer({ min: 2, max: 99 })
  const print = fc.constantFrom(printChinese, String, fullWidth)
  const forms = fc.constantFrom<[string, (n: string) => string]>(
    ['=', (n) => `新建小家${n}个`],
    ['=', (n) => `力争建成${n}个小家`],
    ['>=', (n) => `建成小家不少于${n}个`],
    ['>=', (n) => `建成${n}个以上小家`],
    ['<=', (n) => `小家控制在${n}个以内`],
    ['about', (n) => `建成小家${n}个左右`],
    ['about', (n) => `建成小家约${n}个`],
  )
  await fc.assert(
    fc.property(value, print, forms, (number, write, [comparator, form]) => {
      const [goal] = goalsIn(form(write(number)))
      expect(goal).toMatchObject({ comparator, value: number, unit: '个' })
    }),
  )
})

test('reads a percentage in every notation', async () => {
  const forms = fc.constantFrom<(n: number) => string>(
    (n) => `签订率达${n}%`,
    (n) => `签订率达到百分之${printChinese(n)}`,
    (n) => `签订率達${n}％`,
  )
  await fc.assert(
    fc.property(fc.integer({ min: 1, max: 99 }), forms, (number, form) => {
      expect(goalsIn(form(number))[0]).toMatchObject({ comparator: '=', value: number, unit: '%' })
    }),
  )
})

test('Chinese numerals up to 99 round-trip', () => {
  for (let value = 1; value < 100; value++) expect(numeralValue(printChinese(value))).toBe(value)
})

/** Strings that, repeated, would make an ambiguous pattern backtrack. */
const WORST_CASES = [
  '1',
  '一',
  '十',
  '三月、',
  '“',
  '（',
  '，',
  ' ',
  'x',
  'Mar ',
  'Mar, ',
  '一、二月份\n',
  '约$1',
  '1、a\n7:00\n',
  '5名、',
  '由',
  '每个月',
  'xX×',
  'at least two ',
  '|',
  'a\t',
  '五一、',
  '1至',
  '1,000',
  '奖品5元，',
  '3月办赛（经费：5元）。',
  '\n二、经费预算\n奖品：5元\n小计：5元',
  '1、a\n',
  '三月份：\n',
  '每个人',
  '所有单位',
  '20xx',
  '不少于',
  '（经费：1元×',
  '建2个（负责人：甲）。',
  '地点：甲；时间：3月\n',
  '附件',
  '-',
  '①',
  '1、2、',
  '3月1日-',
  '工会',
  '百分之',
  '双周五下午',
  '篇一',
  '第',
  '年',
  '20',
  '责任人：',
  '百分之百至',
  '(1)',
  '負責',
  '壹、',
  '1.1 a\n',
  '八成',
  '杜绝',
  '零',
  '（3月）阶段\n',
  '七、八两月',
  '每批',
  '| \n',
  '每周\n',
  '（3月前完成）。',
  '进行了',
  '一、a ',
  '春游 ',
  '\n ',
  '1月：',
  '| 1月 ',
  '时间：，',
  '   ',
  '，现有如下',
  '每月，',
  '5.1节：',
  '中秋前',
  '中秋前，',
  '11、慰问\n',
  '甲 |\n|\n',
  '- 一、甲\n',
  '（2026/9/26）',
  'JANUARY 1. a. ',
  'Monthly\n- a\n',
  '新建书屋2间，好好学习，',
  '用了十年，更新球台2张，',
  '（一）甲乙。（二）丙丁。',
  '\n平时的事：\n下棋。\n',
  '1月:开会.2月:',
  '第3周（9月15日—19日）：公开课；',
  '\n3/8\n举办棋赛',
  '\n地点：礼堂',
  'two hundred and ',
  'a million ',
  '£1k-',
  '1 000',
  '3 May and ',
  '14/03/27 ',
  'Hold one in May and ',
  '(Sam) ',
  '负责人：甲；',
  '乙（目标：1人）',
  'Owner: A. ',
  '两周',
  '每两年',
  'every 3 years ',
  '3月至',
  '，3月办公室负责',
]

test.each(WORST_CASES)('[R7] a text of nothing but %j is read without hanging', (piece) => {
  // Only the full length exposes quadratic time: every sixteenth pattern gets it here, and all do in a soak.
  const length = WORST_CASES.indexOf(piece) % 16 === 0 ? 100_000 : sampled(2_000, 100_000)
  const source = piece.repeat(Math.ceil(length / piece.length))
  const { front, blocks } = readSource(`三月份：${source}x`, testId)
  expect(sourceOf(front, blocks)).toBe(`三月份：${source}x`)
  const words = new Map(blocks.map(({ id, text }) => [id, text]))
  const plan = readPlan(front, blocks)
  const found = [...plan.goals, ...plan.monthly]
  // One assertion, because there are tens of thousands of readings.
  const misquoted = found.filter(
    ({ block, quote, start }) => words.get(block)?.slice(start, start + quote.length) !== quote,
  )
  const empty = [...goalsIn(`新建${source}个`), ...itemsInProse(`3月${source}活动`)].filter(
    ({ start, end }) => start >= end,
  )
  expect([misquoted, empty]).toEqual([[], []])
})

test('[R7] reads a sentence with more festivals than the argument limit', () => {
  expect(itemsInProse('中秋前'.repeat(300_000))).toEqual([])
})

test('[R8] reads a file with more lines than the argument limit', () => {
  const lines = Array.from({ length: 300_000 }, (_, sourceLine) => ({ lead: '\n', text: '好。', sourceLine }))
  expect(joinWrappedLines(lines)).toHaveLength(lines.length)
})
