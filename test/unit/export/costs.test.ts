/** A plan's costs and undecided sums on paper, in files and in the last look. */
import { decodeUtf8 } from 'lib0/string'
import readExcelFile from 'read-excel-file/node'
import { describe, expect, test } from 'vitest'
import type * as Y from 'yjs'
import { reviewText } from '#shared/documents/lastLook/lastLook.ts'
import { verifyDocx } from '#shared/documents/verify/verifyDocx.ts'
import { decisionsOf } from '#shared/plan/decisions/decisions.ts'
import { sumDecision } from '#shared/plan/decisions/parts.ts'
import { checkDoc } from '#shared/questions/report.ts'
import { writeDecisions } from '#shared/text/decisions.ts'
import { totalBudget } from '#shared/reading/budget/total.ts'
import { readPlanJson } from '#shared/reading/inputs/planJson.ts'
import { renderPlan } from '#shared/reading/paper/render.ts'
import { readPlan } from '#shared/reading/reader/read.ts'
import { renderedText } from '#shared/reading/render/walk.ts'
import { freeze, frozenPlanOf } from '#shared/record/adoption/freeze.ts'
import { fingerprintOf } from '#shared/record/adoption/frozen.ts'
import { canonical } from '#shared/record/journal.ts'
import { FRONT } from '#shared/text/roots.ts'
import { COSTED_PLAN, costedDoc } from '../../fixtures/costedPlan.ts'
import { adoptedDocx } from '../../harness/adoptedDocx.ts'
import { exportDoc, importDoc, zipEntry } from '../../harness/exporting.ts'

const STATED = '全年总预算20000元。'
const UNDECIDED = '另有报名费4300元。'

/** Each sheet's rows without their empty cells. */
async function sheetsIn(bytes: Uint8Array): Promise<unknown[][][]> {
  const sheets = await readExcelFile(Buffer.from(bytes))
  return sheets.map(({ data }) =>
    data.map((row) => row.filter((value) => value !== null)).filter(({ length }) => length > 0),
  )
}

const taskBytes = async (doc: Y.Doc) =>
  (await exportDoc(doc, 'xlsx', { report: 'tasks', group: 'month' })).bytes
const taskRows = async (doc: Y.Doc) => (await sheetsIn(await taskBytes(doc)))[0]?.slice(2) ?? []

describe('[R14] the 任务分解表', () => {
  const ITEM = [
    ['3月（1项）', 3000],
    [1, '春游', '3月', '王芳', 3000],
  ]
  const COSTS = [
    ['其他经费（2项）', 15_000],
    [2, '节日慰问品', 12_000, '300元×40人'],
    [3, '活动室器材', 3000],
  ]

  test('adds the costs to the entries', async () => {
    expect(await taskRows(costedDoc('added', STATED))).toEqual([
      ...ITEM,
      ...COSTS,
      ['合计（3项）', 18_000],
      ['计划总预算', 20_000],
      ['尚余', 2000],
    ])
  })

  test('takes off the entries that the costs include, also in its formulas', async () => {
    const doc = costedDoc('included', STATED)
    expect(await taskRows(doc)).toEqual([
      ...ITEM,
      ['以上各项小计', 3000],
      ...COSTS,
      ['减：已包括在其他经费中的以上各项', -3000],
      ['合计（3项）', 15_000],
      ['计划总预算', 20_000],
      ['尚余', 5000],
    ])
    const sheet = zipEntry(await taskBytes(doc), 'xl/worksheets/sheet1.xml')
    expect(Array.from(sheet.matchAll(/<f>(.*?)</gu), ([, formula]) => formula).slice(-3)).toEqual([
      '-E5',
      'SUM(E5:E6,E9)',
      'E11-E10',
    ])
  })

  test('gives no total and no remainder until the author has said which', async () => {
    expect((await taskRows(costedDoc('undecided', STATED))).slice(-2)).toEqual([
      ['合计（3项）', '待定', '其他经费是否包括以上各项，尚未确定'],
      ['计划总预算', 20_000],
    ])
  })

  test('aligns 待定 with the figures of its column', async () => {
    const bytes = await taskBytes(costedDoc('undecided'))
    const [, style] = /<c r="E9"[^>]* s="(\d+)"/u.exec(zipEntry(bytes, 'xl/worksheets/sheet1.xml')) ?? []
    const styles = /<cellXfs.*/su.exec(zipEntry(bytes, 'xl/styles.xml'))?.[0].split(/<xf\b/u).slice(1)
    expect(styles?.[Number(style)]).toContain('horizontal="right"')
  })

  test('gives a long note the room that short titles leave, so that Word keeps its cell margins', async () => {
    const doc = costedDoc('undecided', '三、工作目标', '1、发展新会员（目标：不少于30人）')
    const { bytes } = await exportDoc(doc, 'docx', { report: 'tasks' })
    expect(
      /<w:tblCellMar>.*?<w:left [^>]*w:w="(\d+)"/su.exec(zipEntry(bytes, 'word/document.xml'))?.[1],
    ).toBe('100')
  })

  test('shows the overspending that either answer gives', async () => {
    const rows = await taskRows(costedDoc('undecided', '全年总预算10000元。'))
    expect(rows.at(-1)).toEqual(['超出', 5000, '至少'])
  })

  test('names an undecided sum instead of a remainder, and drops it once it is dismissed', async () => {
    const doc = costedDoc('added', STATED, UNDECIDED)
    expect((await taskRows(doc)).slice(-3)).toEqual([
      ['合计（3项）', 18_000, '另有1笔未计入'],
      ['计划总预算', 20_000],
      [expect.stringMatching(/^未计入.*报名费.*4300元/u)],
    ])
    for (const sum of renderPlan(doc).plan.budget?.leftOut ?? [])
      writeDecisions(doc, decisionsOf([sumDecision(sum, 'leftOut')]))
    expect(await taskRows(doc)).toEqual(await taskRows(costedDoc('added', STATED)))
  })

  test('counts many undecided sums, and names only three', async () => {
    const lines = Array.from({ length: 9 }, (_, at) => `另有报名费${at + 1}00元。`)
    const rows = await taskRows(costedDoc('added', ...lines))
    expect(rows.at(-4)).toEqual(['合计（3项）', 18_000, '另有9笔未计入'])
  })

  test('keeps a cost in another currency apart', async () => {
    const rows = await taskRows(costedDoc('added', '3、外文书刊：200美元'))
    expect(rows.slice(-2)).toEqual([
      ['合计（4项）', 18_000, '元'],
      [200, '美元'],
    ])
  })
})

test('[R14] entries that have outgrown the costs are no longer taken as included', () => {
  const { plan } = renderPlan(costedDoc('included'))
  expect(totalBudget(plan).combination).toBe('included')
  expect(totalBudget({ ...plan, costs: [], budget: plan.budget }).combination).toBe('added')
  const smaller = plan.costs?.map((cost) => ({ ...cost, amount: { ...cost.amount, value: 1000 } }))
  expect(totalBudget({ ...plan, costs: smaller }).combination).toBe('undecided')
})

function annexed(doc: Y.Doc): Y.Doc {
  doc.getMap(FRONT).set('fields', 'annex')
  return doc
}

function sumRows(doc: Y.Doc): string[] {
  const table = renderPlan(doc).document.blocks.findLast((block) => block.type === 'table')
  return table?.rows.slice(2).map((cells) => cells.map(({ blocks }) => renderedText(blocks)).join('|')) ?? []
}

describe('[R14] the annex', () => {
  test.each([
    ['added', ['其他经费（见正文）|15,000|', '合计|18,000|另有1笔未计入']],
    ['included', ['小计|3,000|已包括在正文所列的15000元之内；另有1笔未计入']],
    ['undecided', ['小计|3,000|正文另列15000元，是否重复待定；另有1笔未计入']],
  ] as const)(
    'refers to costs that are %s, and an import does not double them',
    async (combination, rows) => {
      const doc = annexed(costedDoc(combination, UNDECIDED))
      expect(sumRows(doc)).toEqual(rows)
      const { plan } = renderPlan(importDoc((await exportDoc(doc, 'md')).bytes))
      expect(plan.monthly.map(({ title, amount }) => [title, amount?.value])).toEqual([['春游', 3000]])
      expect(plan.costs?.map(({ amount }) => amount.value)).toEqual([12_000, 3000])
      const { bytes, code } = await adoptedDocx(doc)
      expect(verifyDocx(bytes, TextDecoder, code).answer).toBe('same')
    },
  )

  test('gives the total of the costs and says where they are if no entry has a budget', () => {
    expect(sumRows(annexed(importDoc(COSTED_PLAN.replace('；经费：3000元', ''))))).toEqual([
      '合计|15,000|各项经费见正文',
    ])
  })

  test('gives the total budget if the plan has no other sum', () => {
    const doc = importDoc('2027年工作计划\n一、月度安排\n三月份：\n1、春游\n二、经费\n全年总预算20000元。')
    expect(sumRows(annexed(doc))).toEqual(['总预算（见正文）|20,000|'])
  })

  test('keeps the fingerprint that an earlier release gave it', () => {
    const doc = annexed(costedDoc('undecided'))
    const released = frozenPlanOf(doc, (...text) => {
      const { costs: _costs, budget: _budget, ...plan } = readPlan(...text)
      return plan
    })
    expect(renderedText(released.document.blocks)).toMatch(/合计\s*3,000\s*$/u)
    const fingerprint = fingerprintOf(canonical(released))
    expect(freeze(doc).fingerprint).not.toBe(fingerprint)
    expect(freeze(doc, fingerprint).fingerprint).toBe(fingerprint)
  })
})

async function csvAmounts(doc: Y.Doc): Promise<(string | undefined)[]> {
  const lines = decodeUtf8((await exportDoc(doc, 'csv')).bytes)
    .trim()
    .split('\r\n')
  return lines.slice(1).map((line) => line.split(',')[7])
}

describe('[R14] the spreadsheets', () => {
  test.each([
    ['added', ['3000', '12000', '3000'], '18000元（目标和工作3000元，其他经费15000元）'],
    ['included', ['', '12000', '3000'], '15000元（已包括目标和工作的3000元）'],
    ['undecided', ['3000', '', ''], '暂无法合计（目标和工作3000元，其他经费15000元，是否重复尚未确定）'],
  ] as const)('list costs that are %s, and count nothing twice', async (combination, amounts, total) => {
    const doc = costedDoc(combination)
    expect(await csvAmounts(doc)).toEqual(amounts)
    const sheets = await sheetsIn((await exportDoc(doc, 'xlsx')).bytes)
    expect(sheets[2]?.slice(1)).toEqual([
      ['节日慰问品', 12_000, '元', '300元×40人'],
      ['活动室器材', 3000, '元'],
      [`所列经费合计：${total}`],
    ])
  })
})

test('[R14] a workbook says what its total is of, below items that have no budgets', async () => {
  const doc = importDoc(COSTED_PLAN.replace('；经费：3000元', ''))
  const [items] = await sheetsIn((await exportDoc(doc, 'xlsx')).bytes)
  expect(items?.at(-1)).toEqual(['所列经费合计：15000元（均为其他经费）'])
})

test('a JSON export brings the decisions back', async () => {
  const read = readPlanJson(decodeUtf8((await exportDoc(costedDoc('included'), 'json')).bytes))
  if (!read.ok) throw new Error(read.why)
  expect(totalBudget(readPlan(read.content.front, read.content.blocks)).combination).toBe('included')
})

const review = (doc: Y.Doc) => reviewText(doc, '2027-01-09')

test.each([
  ['undecided', '已安排的经费比总预算10000元至少多出5000元'],
  ['included', '已安排的经费比总预算10000元多出5000元'],
] as const)('[R14] Check says "at least" where the table does: %s', (combination, message) => {
  const report = checkDoc(costedDoc(combination, '全年总预算1万元。'), { members: [], isFrozen: false })
  expect(report.find(({ kind }) => kind === 'overspent')?.message).toBe(message)
})

test('[R14] the last look has the overspending, and what is undecided', () => {
  expect(review(costedDoc('added', STATED))).toMatchObject({ overspending: null, questions: [] })
  expect(review(costedDoc('undecided', '全年总预算1万元。', UNDECIDED))).toMatchObject({
    overspending: { excess: { value: 5000 }, stated: { value: 10_000 }, isAtLeast: true },
    questions: [{ kind: 'sum' }, { kind: 'combination' }],
  })
})
