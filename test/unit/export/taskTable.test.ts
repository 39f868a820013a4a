import readExcelFile from 'read-excel-file/node'
import { expect, test } from 'vitest'
import * as Y from 'yjs'
import { exportPlan } from '#shared/documents/export/exportPlan.ts'
import type { ExportOptions } from '#shared/documents/export/formats.ts'
import { tableBlocksOf } from '#shared/documents/export/tableBlocks.ts'
import { withoutStruck } from '#shared/reading/reader/text/struck.ts'
import { renderPlan } from '#shared/reading/paper/render.ts'
import { frozenPlanOf } from '#shared/record/adoption/freeze.ts'
import { blocksOfDoc } from '#shared/text/fromDoc.ts'
import { BODY, FRONT } from '#shared/text/schema.ts'
import { docOfNodes, node } from '../../fixtures/formattedPlan.ts'
import { exportDoc, importDoc, zipEntry } from '../../harness/exporting.ts'

const PLAN = `2027年工作计划
一、工作目标
1、建成职工之家（目标：2间；完成时限：6月；负责人：王芳；经费：8000元）
二、月程安排
三月份：
1、春游（地点：西山；负责人：李红、王芳；经费：100元×40人）
2、体检（经费：300元/人）
四月份：
1、合唱（频次：每周一次；负责人：李红）
三、经费预算
全年总预算1万元。`

/** Each row without its empty cells. */
async function rowsIn(bytes: Uint8Array): Promise<unknown[][]> {
  const [sheet] = await readExcelFile(Buffer.from(bytes))
  return sheet?.data.map((row) => row.filter((value) => value !== null)) ?? []
}

/** Each as its cell, its text and its stored value. */
const formulasIn = (bytes: Uint8Array): string[] =>
  Array.from(
    zipEntry(bytes, 'xl/worksheets/sheet1.xml').matchAll(/<c r="(\w+)"[^>]*><f>(.*?)<\/f><v>(.*?)</gu),
    (match) => match.slice(1).join('='),
  )

const write = async (source: string, format: 'xlsx' | 'docx', group?: ExportOptions['group']) =>
  (await exportDoc(importDoc(source), format, { report: 'tasks', group: group ?? 'month' })).bytes

test('[R14] the workbook has the months with their sums, the total and the excess as numbers', async () => {
  expect(await rowsIn(await write(PLAN, 'xlsx'))).toEqual([
    ['2027年工作计划任务分解表'],
    ['序号', '内容', '目标值', '时间', '负责人', '经费（元）', '备注'],
    ['目标（1项）', 8000],
    [1, '建成职工之家', '2间', '6月', '王芳', 8000],
    ['3月（2项）', 4000],
    [2, '春游', '3月', '李红、王芳', 4000, '100元×40人；地点：西山'],
    [3, '体检', '3月', '300元/人，未计入合计'],
    ['4月（1项）'],
    [4, '合唱', '4月 每周一次', '李红'],
    ['合计（4项）', 12_000],
    ['计划总预算', 10_000],
    ['超出', 2000],
  ])
})

test('[R14] an entry with two owners is listed and paid under the first, and the second refers to it', async () => {
  const rows = await rowsIn(
    await write(PLAN.replace('负责人：李红）', '负责人：李红、张强）'), 'xlsx', 'owner'),
  )
  expect(rows.slice(2, 11).map((row) => (typeof row[0] === 'string' ? row : row.slice(0, 2)))).toEqual([
    ['李红（2项）', 4000],
    [1, '春游'],
    [2, '合唱'],
    ['王芳（1项），共同负责第1项', 8000],
    [3, '建成职工之家'],
    ['张强，共同负责第2项'],
    ['没有负责人（1项）'],
    [4, '体检'],
    ['合计（4项）', 12_000],
  ])
})

test('[R14] work of several months is listed once, with the remarks that a clerk would write', async () => {
  const source = `2027年工作计划
一、月程安排
七——八月份：
1、疗养（经费：=400*20）
2、送清凉（经费：约3千元）
八月份：
1、慰问（时间：2027-08-01；经费：不超过500元）
2、总结（经费：—）`
  expect((await rowsIn(await write(source, 'xlsx'))).slice(2)).toEqual([
    ['7月（2项）', 11_000],
    [1, '疗养', '7、8月', 8000, '400元×20'],
    [2, '送清凉', '7、8月', 3000, '估算'],
    ['8月（2项）', 500],
    [3, '慰问', '2027-08-01', 500, '上限'],
    [4, '总结', '8月'],
    ['合计（4项）', 11_500, '估算'],
  ])
})

test('subtotals, the total and the excess are formulas with stored values', async () => {
  expect(formulasIn(await write(PLAN, 'xlsx'))).toEqual([
    'F3=SUM(F4)=8000',
    'F5=SUM(F6:F7)=4000',
    'F8=IF(COUNT(F9)=0,"",SUM(F9))=',
    'F10=SUM(F3,F5,F8)=12000',
    'F12=F10-F11=2000',
  ])
})

test.each([
  ['month', '3月（2项）'],
  ['owner', '李红（2项）'],
  ['section', '一、月程安排（2项）'],
] as const)('[R14] by %s, a group and a total without sums are empty, not 0', async (group, name) => {
  const source = `2027年工作计划
一、月程安排
三月份：
1、春游（负责人：李红）
2、体检（负责人：李红）
二、经费预算
全年总预算1万元。`
  const bytes = await write(source, 'xlsx', group)
  expect((await rowsIn(bytes)).slice(2).filter(([first]) => typeof first === 'string')).toEqual([
    [name],
    ['合计（2项）'],
    ['计划总预算', 10_000],
    ['尚余', 10_000],
  ])
  expect(formulasIn(bytes).at(-1)).toBe('E8=E7-N(E6)=10000')
})

test('each currency has its own sum, and a plan without targets has no such column', async () => {
  const source =
    'Branch plan 2027\nCalendar\nMay:\n1. Quiz night (Budget: £200–£300)\n2. Conference (Budget: €120.50)'
  expect(await rowsIn(await write(source, 'xlsx'))).toEqual([
    ['Branch plan 2027: Task table'],
    ['No.', 'What', 'When', 'Owner', 'Budget', 'Currency', 'Notes'],
    ['May (2 entries)', 300, '£'],
    [120.5, '€'],
    [1, 'Quiz night', 'May', 300, '£', '£200–£300'],
    [2, 'Conference', 'May', 120.5, '€'],
    ['Total (2 entries)', 300, '£', '£200–300'],
    [120.5, '€'],
  ])
  expect(formulasIn(await write(source, 'xlsx'))).toEqual([
    'E3=SUM(E5)=300',
    'E4=SUM(E6)=120.5',
    'E7=SUM(E3)=300',
    'E8=SUM(E4)=120.5',
  ])
})

test('a Traditional plan whose schedule is a table shows what is left of its budget', async () => {
  const source =
    '工會2027年工作計畫\n\n一、活動安排\n\n| 時間 | 工作內容 | 負責人 | 經費 |\n|---|---|---|---|\n| 5月 | 舉辦運動會 | 陳美 | 600元 |\n\n二、經費預算\n\n全年總預算1000元。'
  expect(await rowsIn(await write(source, 'xlsx', 'section'))).toEqual([
    ['工會2027年工作計畫任務分解表'],
    ['序號', '內容', '時間', '負責人', '經費（元）', '備註'],
    ['一、活動安排（1項）', 600],
    [1, '舉辦運動會', '5月', '陳美', 600],
    ['合計（1項）', 600],
    ['計畫總預算', 1000],
    ['尚餘', 400],
  ])
})

test('Excel and Word repeat the header on every page', async () => {
  const workbook = await write(PLAN, 'xlsx')
  expect(zipEntry(workbook, 'xl/workbook.xml')).toContain(
    `"_xlnm.Print_Titles" localSheetId="0">'任务分解表'!$2:$2<`,
  )
  expect(zipEntry(workbook, 'xl/worksheets/sheet1.xml')).toMatch(/fitToPage="1".*<pane [^>]*ySplit="2"/su)
  const rows = zipEntry(await write(PLAN, 'docx'), 'word/document.xml').match(/<w:tr>.*?<\/w:tr>/gsu) ?? []
  const texts = rows.map((row) =>
    row
      .replace(/<[^>]+>/gu, ' ')
      .trim()
      .replace(/ +/gu, ' '),
  )
  expect(texts.filter((_, index) => rows[index]?.includes('<w:tblHeader/>'))).toEqual([
    '序号 内容 目标值 时间 负责人 经费（元） 备注',
  ])
  expect(texts.slice(-3)).toEqual(['合计（4项） 12,000', '计划总预算 10,000', '超出 2,000'])
})

const xmlOf = async (items: number) =>
  zipEntry(
    await write(`2027年工作计划\n一、月程安排\n三月份：\n${'1、走访职工\n'.repeat(items)}`, 'docx'),
    'word/document.xml',
  )

test('a short table is upright, and ends without room for a blank page', async () => {
  expect(await xmlOf(11)).toMatch(/<\/w:tbl><w:p>(?:(?!<w:p>).)*w:line="20".*w:orient="portrait"/su)
  expect(await xmlOf(30)).toContain('w:orient="landscape"')
})

test('an adopted plan gives its frozen rows, with the meeting and the code', async () => {
  const source = {
    id: 'plan',
    doc: importDoc('2027年工作计划'),
    frozen: frozenPlanOf(importDoc(PLAN)),
    adoption: { meeting: '会员大会', date: '2027-01-05', code: 'ABCD' },
    now: new Date(0),
  }
  const { name, bytes } = await exportPlan(source, 'xlsx', { report: 'tasks' })
  expect(name).toBe('任务分解表 2027年工作计划（2027年1月5日通过）.xlsx')
  const rows = await rowsIn(bytes)
  expect(rows[1]).toEqual(['（2027年1月5日会员大会通过）'])
  expect(rows).toContainEqual(['合计（4项）', 12_000])
  expect(rows.at(-1)).toEqual(['校验码：ABCD'])
  const word = await exportPlan(source, 'docx', { report: 'tasks' })
  expect(zipEntry(word.bytes, 'word/document.xml')).toContain('会员大会通过')
  expect(zipEntry(word.bytes, 'word/footer1.xml')).toContain('ABCD')
})

test('words that look like a formula stay text', async () => {
  const bytes = await write('=工作计划\n一、月程安排\n三月份：\n1、=SUM(A1:A9)春游', 'xlsx')
  expect((await rowsIn(bytes))[3]?.[1]).toBe('=SUM(A1:A9)春游')
  expect(formulasIn(bytes)).toEqual(['E3=IF(COUNT(E4)=0,"",SUM(E4))=', 'E5=IF(COUNT(E3)=0,"",SUM(E3))='])
})

test('a plan without rows says so', async () => {
  expect((await exportDoc(importDoc('通知'), 'docx', { report: 'tasks' })).losses).toEqual(['no-entries'])
})

function withGeneratedTitle(): Y.Doc {
  const doc = docOfNodes([node('paragraph', {}, '前言'), node('goal', {}, '新建小组6个')])
  for (const block of doc.getXmlFragment(BODY).toArray())
    if (block instanceof Y.XmlElement) block.removeAttribute('id')
  doc.getMap(FRONT).set('title', '工作计划')
  return doc
}

test.each([
  [
    'lists, cells and struck words',
    importDoc('# 计划\n\n- 新建~~5~~6个小组\n  - 培训2次\n\n| 时间 | 内容 |\n|---|---|\n| 5月 | 棋赛 |'),
  ],
  ['blocks without ids under a generated title', withGeneratedTitle()],
])('the rendered document gives the reader’s blocks: %s', (_, doc) => {
  const { document, plan } = renderPlan(doc)
  expect(tableBlocksOf(document, plan)).toMatchObject(
    withoutStruck(blocksOfDoc(doc).blocks).map(({ id, kind, text }) => ({ id, kind, text })),
  )
})
