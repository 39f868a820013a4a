/** The plans that `npm run bench -- table` opens. One row in ten is a goal, and the others are items or costs. */
import { z } from 'zod'
import { sum } from '#shared/plan/lib/sum.ts'
import { tableOf } from '../../harness/operations.ts'

/** Where the text has the rows: items under month headings or in a table, or costs as lines or in a table. */
export const Layout = z.enum(['months', 'table', 'costLines', 'costTable'])
export type Layout = z.infer<typeof Layout>

export const hasCosts = (layout: Layout): boolean => layout === 'costLines' || layout === 'costTable'

export const MONTHS = ['一', '二', '三', '四', '五', '六', '七', '八', '九', '十', '十一', '十二']
const OWNERS = ['王芳', '李明', '张伟', '刘洋', '陈静', '杨帆', '赵磊', '周敏']
const WORK = ['职工运动会', '健康讲座', '读书分享会', '困难职工走访', '技能比武', '安全检查', '提案座谈会']
const GOODS = ['奖品', '饮用水', '场地费', '横幅', '茶点']
const PLACES = '东南西北中新老上下前后'

const pick = (list: ArrayLike<string>, at: number): string => list[at % list.length] ?? ''
/** A different name for each of 1,331 numbers, without a figure that could be read as a value. */
const branchOf = (at: number): string =>
  `${[1, 11, 121].map((step) => pick(PLACES, Math.floor(at / step))).join('')}区分会`
export const titleOf = (layout: Layout, at: number): string =>
  hasCosts(layout) ? branchOf(at) + pick(GOODS, at) : `组织${branchOf(at)}${pick(WORK, at)}`
export const goalsAmong = (rows: number): number => rows / 10
export const itemsAmong = (rows: number): number => rows - goalsAmong(rows)

const priceOf = (at: number): number => 500 + (at % 20) * 100
/** Most items have an owner and a budget. */
const ownerOf = (at: number): string => (at % 5 === 4 ? '' : pick(OWNERS, at))
const budgetOf = (at: number): string => (at % 7 === 6 ? '' : `${priceOf(at)}`)
const inMonth = (all: readonly number[], month: number): number[] =>
  all.filter((at) => at % MONTHS.length === month)

function itemLine(at: number): string {
  const [owner, budget] = [ownerOf(at), budgetOf(at)]
  return `${titleOf('months', at)}。${owner && `责任人：${owner}。`}${budget && `经费：${budget}元。`}`
}

/** The lines that hold the rows with these numbers. */
const LINES: Record<Layout, (all: readonly number[]) => string[]> = {
  months: (all) =>
    MONTHS.flatMap((name, month) => [
      `${name}月份：`,
      ...inMonth(all, month).map((item, at) => `${at + 1}、${itemLine(item)}`),
    ]),
  table: (all) => [
    tableOf(
      '序号|月份|工作内容|负责人|经费（元）',
      ...MONTHS.flatMap((_, month) => inMonth(all, month)).map((item, at) =>
        [
          at + 1,
          `${(item % MONTHS.length) + 1}月`,
          titleOf('table', item),
          ownerOf(item),
          budgetOf(item),
        ].join('|'),
      ),
    ),
  ],
  costLines: (all) => [
    ...all.map((at) => `${titleOf('costLines', at)}：${priceOf(at)}元`),
    `合计：${sum(all.map(priceOf))}元`,
  ],
  costTable: (all) => [
    tableOf(
      '序号|项目|金额（元）',
      ...all.map((at) => `${at + 1}|${titleOf('costTable', at)}|${priceOf(at)}`),
      `|合计|${sum(all.map(priceOf))}`,
    ),
  ],
}

/** In Markdown, which can have a table. */
export function planOf(layout: Layout, rows: number): string {
  const goals = Array.from(
    { length: goalsAmong(rows) },
    (_, at) => `${at + 1}、${branchOf(at)}发展新会员${10 + at}人，年底前完成。责任人：${pick(OWNERS, at)}。`,
  )
  const lines = LINES[layout](Array.from({ length: itemsAmong(rows) }, (_, at) => at))
  const total = `全年经费预算${rows * 1_500}元。`
  const body = hasCosts(layout)
    ? ['## 二、经费预算', total, ...lines]
    : ['## 二、月程安排', ...lines, '## 三、经费', total]
  return ['# 市总工会2027年工作计划', '## 一、工作目标', ...goals, ...body].join('\n')
}
