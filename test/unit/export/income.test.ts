/** Income and what is left, on paper and in files. */
import { decodeUtf8 } from 'lib0/string'
import readExcelFile from 'read-excel-file/node'
import { expect, test } from 'vitest'
import * as Y from 'yjs'
import { NEW_ANNEX } from '#shared/plan/blocks/block.ts'
import { moneyOfPlan, whatIsLeft } from '#shared/reading/budget/remainder.ts'
import type { Combination } from '#shared/reading/budget/schema.ts'
import { readInput } from '#shared/reading/inputs/formats/readInput.ts'
import { readPlanJson } from '#shared/reading/inputs/planJson.ts'
import { renderPlan } from '#shared/reading/paper/render.ts'
import { readPlan } from '#shared/reading/reader/read.ts'
import { renderedText } from '#shared/reading/render/walk.ts'
import { blocksOfDoc } from '#shared/text/fromDoc.ts'
import { writeBlocks } from '#shared/text/toDoc.ts'
import { applyToText, type Text } from '#shared/writing/change/change.ts'
import { importPlan } from '#shared/writing/import/importPlan.ts'
import { sumsOfPlan } from '#shared/writing/costs/sums.ts'
import type { Operation } from '#shared/writing/operations.ts'
import { readText, write } from '#shared/writing/write.ts'
import { asIncome, costedDoc } from '../../fixtures/costedPlan.ts'
import { exportDoc, importDoc } from '../../harness/exporting.ts'
import { testId } from '../../harness/ids.ts'

const withIncome = (combination: Combination, income = '20000元', ...lines: string[]): Y.Doc =>
  asIncome(costedDoc(combination, ...lines, '三、经费来源', `上级补助${income}。`))

test.each([
  ['added', '20000元', [], ['income', 'left', 2000]],
  ['included', '20000元', [], ['income', 'left', 5000]],
  ['added', '10000元', [], ['income', 'over', 8000]],
  ['undecided', '10000元', [], ['income', 'atLeastOver', 5000]],
  ['added', '19000—25000元', [], ['income', 'left', 1000]],
  ['added', '20000元', ['全年总预算30000元。'], ['stated', 'left', 12_000]],
  ['undecided', '20000元', [], null],
  ['added', '9000美元', [], null],
] as const)(
  '[R14] what is left with costs that are %s, an income of %s and %j',
  (how, income, lines, left) => {
    const { plan } = renderPlan(withIncome(how, income, ...lines))
    const remainder = whatIsLeft(moneyOfPlan(plan))
    expect(plan.income).toHaveLength(1)
    expect(remainder && [remainder.of, remainder.state, remainder.amount.value]).toEqual(left)
  },
)

const lastRows = (doc: Y.Doc): string[] | undefined =>
  renderPlan(doc)
    .document.blocks.findLast((block) => block.type === 'table')
    ?.rows.slice(-2)
    .map((cells) => cells.map(({ blocks }) => renderedText(blocks)).join('|'))

test('[R14] the annex has what is left beside its total and the income below it, and an import adds no row', async () => {
  const doc = withIncome('added')
  expect(lastRows(doc)).toEqual(['合计|18,000|收入20000元；尚余2000元', '收入：上级补助|20,000|'])
  expect(lastRows(withIncome('added', '5000元', '全年总预算30000元。'))?.[0]).toBe(
    '合计|18,000|收入5000元；总预算30000元，尚余12000元',
  )
  const unspent = importDoc('2027年工作计划\n一、月度安排\n三月份：\n1、春游\n二、经费来源\n上级补助500元。')
  expect(lastRows(asIncome(unspent))?.[0]).toBe('合计|0|收入500元；尚余500元')
  const { plan } = renderPlan(importDoc((await exportDoc(doc, 'md')).bytes))
  expect(plan.monthly.map(({ title }) => title)).toEqual(['春游'])
})

async function rowsOfLastSheet(bytes: Uint8Array): Promise<unknown[][]> {
  const rows = (await readExcelFile(Buffer.from(bytes))).at(-1)?.data ?? []
  return rows.map((row) => row.filter((value) => value !== null)).filter(({ length }) => length > 0)
}

test('[R14] the 任务分解表 has the income beside and below its total, where an import takes it for no row', async () => {
  const { bytes, name } = await exportDoc(withIncome('added'), 'xlsx', { report: 'tasks' })
  expect((await rowsOfLastSheet(bytes)).slice(-2)).toEqual([
    ['合计（3项）', 18_000, '收入20000元；尚余2000元'],
    ['收入：上级补助', 20_000],
  ])
  const read = await readInput(bytes, name, TextDecoder)
  if (!read.ok) throw new Error(read.why)
  const { front, blocks } = importPlan(read.document, testId)
  const plan = readPlan(front, blocks)
  expect(plan.monthly).toHaveLength(1)
  expect(moneyOfPlan(plan)).toMatchObject({ totals: [{ value: 18_000 }], stated: null })
})

test('[R14] the workbook and the CSV keep income out of the column of spending', async () => {
  const doc = withIncome('added')
  const summary = '所列经费合计：18000元（目标和工作3000元，其他经费15000元）；收入20000元；尚余2000元'
  expect(await rowsOfLastSheet((await exportDoc(doc, 'xlsx')).bytes)).toEqual([
    ['内容', '收入', '币种', '备注'],
    ['上级补助', 20_000, '元'],
    [summary],
  ])
  const lines = decodeUtf8((await exportDoc(doc, 'csv')).bytes)
    .trim()
    .split('\r\n')
    .map((line) => line.split(','))
  expect(lines.slice(1).map((cells) => `${cells[7]}|${cells.at(-1)}`)).toEqual([
    '3000|',
    '12000|',
    '3000|',
    '|20000',
    '|',
  ])
  expect(lines.at(-1)?.[0]).toBe(`"${summary}"`)
})

const json = async (doc: Y.Doc): Promise<string> => decodeUtf8((await exportDoc(doc, 'json')).bytes)

test('[R14] the JSON has the three sums only if there is income, and can be imported', async () => {
  const text = await json(withIncome('added', '10000元'))
  expect(JSON.parse(text)).toMatchObject({
    money: { income: [{ value: 10_000 }], spending: [{ value: 18_000 }], left: { value: -8000 } },
  })
  expect(readPlanJson(text).ok).toBe(true)
  expect(JSON.parse(await json(costedDoc('added')))).not.toHaveProperty('money')
})

const JOTTED = {
  Chinese: `青石小学工会2027年工作计划
一、月度安排
4月
跳蚤市场，场地300元，预计收入1500元
义卖 800
5月
放电影 200
二、经费
会费收入：6000元
场地出租 900
文具 900`,
  English: `Chess club plan 2027
Schedule
April
Book stall. About £80, hoping to make £200
May
Raffle, £150
Costs
Boards £90
Room sublet £60
Income
Members’ fees £400
Bank interest €12`,
}

/** She has said that the sums with these titles are income, and that the costs come on top. */
function answered(source: string): Y.Doc {
  const text = readText(blocksOfDoc(importDoc(source)))
  const answers = sumsOfPlan(text).flatMap(({ sum }): Operation[] =>
    /义卖|出租|Raffle|sublet/u.test(sum.title) ? [{ type: 'sum', sum, as: 'income' }] : [],
  )
  const { change } = write(text, [...answers, { type: 'costsInclude', entries: false }], testId)
  const { front, blocks } = applyToText(text, change)
  const doc = new Y.Doc()
  writeBlocks(doc, { ...front, fields: 'annex', ...NEW_ANNEX }, blocks)
  return doc
}

function moneyIn({ front, blocks }: Text): unknown {
  const plan = readPlan(front, blocks)
  const money = moneyOfPlan(plan)
  return {
    rows: plan.monthly.map(({ months, amount }) => [months, amount?.value]),
    income: money.income.map(({ amount }) => `${amount.value}${amount.unit}`).toSorted(),
    spending: money.totals.map(({ value }) => value),
    left: whatIsLeft(money)?.amount.value,
    undecided: money.undecided,
  }
}

const FILES = [
  ['xlsx', { report: 'tasks' }],
  ['xlsx', { report: 'tasks', group: 'month' }],
  ['docx', { report: 'tasks' }],
  ['docx', {}],
  ['md', {}],
] as const

test.each(FILES)(
  '[R14] an import of the %s file %j has the same income and spending',
  async (format, options) => {
    const docs = [answered(JOTTED.Chinese), answered(JOTTED.English), withIncome('included')]
    expect(docs.map((doc) => moneyIn(blocksOfDoc(doc)))).toMatchObject([
      { income: ['1500元', '6000元', '800元', '900元'], spending: [1400], left: 7800 },
      { income: ['12€', '150£', '200£', '400£', '60£'], spending: [170] },
      { left: 5000 },
    ])
    for (const doc of docs) {
      const { bytes, name } = await exportDoc(doc, format, options)
      const read = await readInput(bytes, name, TextDecoder)
      if (!read.ok) throw new Error(read.why)
      expect(moneyIn(importPlan(read.document, testId))).toEqual(moneyIn(blocksOfDoc(doc)))
    }
  },
)

test('an income that was changed in the text alone keeps its new figure, and the annex’s is reported', async () => {
  const file = decodeUtf8((await exportDoc(answered(JOTTED.Chinese), 'md')).bytes).replace('6000元', '7000元')
  const read = await readInput(new TextEncoder().encode(file), 'plan.md', TextDecoder)
  if (!read.ok) throw new Error(read.why)
  const text = importPlan(read.document, testId)
  expect(moneyIn(text)).toMatchObject({ left: 8800 })
  expect(text.unused).toEqual(['收入：会费收入 6000元'])
})
