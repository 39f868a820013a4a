import { parse } from 'csv-parse/sync'
import readExcelFile from 'read-excel-file/node'
import { expect, test } from 'vitest'
import * as Y from 'yjs'
import { writeCsv } from '#shared/documents/export/csv.ts'
import { exportFileName, ExportFormat } from '#shared/documents/export/formats.ts'
import { writeTablesXlsx, writeXlsx } from '#shared/documents/export/xlsx.ts'
import { renderPlan } from '#shared/reading/paper/render.ts'
import { exportDoc, importDoc, zipEntry } from '../../harness/exporting.ts'

const { plan } = renderPlan(
  importDoc(
    '2026年工作计划\n一、工作目标\n1、6月底前新建小组不少于6个，由李红负责。\n二、月程安排\n三月份：\n春游，经费约3000元（负责人：张强）',
  ),
)

test('Excel has a sheet of monthly items and one of goals, with amounts as numbers', async () => {
  const sheets = await readExcelFile(Buffer.from(await writeXlsx(plan)))
  const [monthly, goals] = sheets.map(({ sheet, data }) => ({ sheet, data: data.slice(0, 2) }))
  expect(monthly).toEqual({
    sheet: '月度工作',
    data: [
      ['期限', '内容', '时间或频次', '负责人', '经费', '单位', '备注', '标题', '币种'],
      [
        '3月',
        expect.stringContaining('春游'),
        null,
        '张强',
        3000,
        '元',
        '约3000元',
        expect.stringContaining('春游'),
        '元',
      ],
    ],
  })
  expect(goals?.data[1]?.slice(2, 6)).toEqual(['不少于6', '个', '6月底前', '李红'])
})

test('CSV starts with a BOM and lists goals, then monthly items', async () => {
  const { bytes } = await exportDoc(new Y.Doc(), 'csv')
  expect(Array.from(bytes.subarray(0, 3))).toEqual([0xef, 0xbb, 0xbf])
  expect(parse(writeCsv(plan), { bom: true, columns: true })).toMatchObject([
    { 类型: '目标', 目标值: '不少于6', 期限: '6月下旬', 负责人: '李红' },
    { 类型: '月度工作', 期限: '3月', 负责人: '张强', 经费: '3000' },
  ])
})

test.each(['=1+1', '+1', '-1', '@A1', '＝1+1', ' =1', '\t1', '="a",\n<b>&'])(
  '%j stays text',
  async (task) => {
    const hostile = {
      ...plan,
      goals: [],
      monthly: plan.monthly.map((item) => ({ ...item, title: `\u0001${task}` })),
    }
    expect(parse(writeCsv(hostile), { bom: true })[1]?.[1]).toBe(`'${task}`)
    const bytes = await writeXlsx(hostile)
    expect((await readExcelFile(Buffer.from(bytes)))[0]?.data[1]?.[1]).toBe(task.trim())
    expect(zipEntry(bytes, 'xl/worksheets/sheet1.xml')).not.toContain('<f>')
  },
)

test.each(ExportFormat.options)('an empty plan exports as %s', async (format) => {
  const { name, losses } = await exportDoc(new Y.Doc(), format, { year: 2026 })
  expect(name).toBe(`plan.${format}`)
  expect(losses).toEqual(['xlsx', 'csv', 'ics'].includes(format) ? ['prose', 'no-entries'] : [])
})

test.each([
  ['../2025/26: "计划"\r\n', '2025 26 计划'],
  ['NUL', '_NUL'],
  ['𠮷'.repeat(99), '𠮷'.repeat(60)],
])('a title becomes a valid file name (%#)', (title, name) =>
  expect(exportFileName(title, 'csv')).toBe(`${name}.csv`),
)

test('an English name has room for a long title, and a longer one is cut at a word', () => {
  const title = 'Willow Court and Riverside Estate Tenants’ Association Plan for 2027'
  const suffix = ' (adopted 15 December 2026)'
  expect(exportFileName(`Task table ${title}`, 'xlsx', suffix)).toBe(`Task table ${title}${suffix}.xlsx`)
  expect(exportFileName(`${title}, with the programme, responsibilities and budget`, 'docx', suffix)).toBe(
    `${title}, with the programme${suffix}.docx`,
  )
  expect(exportFileName(`${'会'.repeat(59)}2027年计划`, 'docx')).toBe(`${'会'.repeat(59)}.docx`)
})

test('Excel names a goal without its bracket, prints a budget’s working, and gives deadlines as written', async () => {
  const doc = importDoc(`2027年工作计划
一、主要措施
开展职工培训，全年200人次（本项负责人：王芳）。组织体检，覆盖率100%（本项负责人：李明）。
二、月程安排
六月份：
1、总结（时间：6月底；经费：=400*20）
2、慰问（时间：6月1日；经费：—）`)
  const sheets = await readExcelFile(Buffer.from((await exportDoc(doc, 'xlsx')).bytes))
  const [items, goals] = sheets.map(({ data }) => data.slice(1, 3))
  expect(goals?.map((row) => row[1])).toEqual(['全年200人次', '覆盖率'])
  expect(items?.map((row) => row.slice(0, 7).filter(Boolean))).toEqual([
    ['6月底', '总结', 8000, '元', '400元×20'],
    ['6月', '慰问', '6月1日'],
  ])
})

const WORDED = `2027年工作计划
一、工作目标
1、组织观影（目标：每学期2次；完成时限：2028年1月15日）
2、创建职工之家（目标：区级先进；完成时限：学期末）
二、月程安排
三月份：
1、春游（地点：西山；经费：100元×40人）
2、体检（时间：暑假前；经费：300元/人）`

test('[R14] Excel gives words and rates as notes, and says what its total leaves out', async () => {
  const [monthly, goals] = await readExcelFile(
    Buffer.from((await exportDoc(importDoc(WORDED), 'xlsx')).bytes),
  )
  expect(monthly?.data.slice(1).map((row) => row.filter(Boolean))).toEqual([
    ['3月', '春游', 4000, '元', '100元×40人、地点：西山', '春游', '元'],
    ['3月', '体检', '暑假前', '经费：300元/人', '体检'],
    [],
    ['所列经费合计：4000元，另有1项未计入'],
    ['未计入，只有单价：体检（300元/人）'],
  ])
  expect(monthly?.data.slice(1, 3).map((row) => row[4])).toEqual([4000, null])
  expect(goals?.data.slice(1, 3).map((row) => [row[2], row[4]])).toEqual([
    ['每学期2次', '2028年1月'],
    ['区级先进', '学期末'],
  ])
})

const textOf = async (format: ExportFormat): Promise<string> =>
  Buffer.from((await exportDoc(importDoc(WORDED), format)).bytes).toString()

test('a rate is a note in CSV, and keeps its words in a calendar', async () => {
  expect(parse(await textOf('csv'), { bom: true, columns: true }).at(-1)).toMatchObject({
    经费: '',
    备注: '经费：300元/人',
  })
  expect((await textOf('ics')).replaceAll('\r\n ', '')).toContain('暑假前\\n经费：300元/人')
})

const BRANCH = `Branch plan 2027
Goals
1. Recruit more members (Target: 12 representatives; Due: September; Budget: £300)`

test('a goal’s budget has its currency in the last column, apart from the target’s unit', async () => {
  const doc = importDoc(BRANCH)
  const [goals] = await readExcelFile(Buffer.from((await exportDoc(doc, 'xlsx')).bytes))
  expect(goals?.data.slice(0, 2).map((row) => [row[3], row[7], ...row.slice(9)])).toEqual([
    ['Unit', 'Amount', 'Title', 'Currency'],
    ['representatives', 300, 'Recruit more members', '£'],
  ])
  const adoption = { meeting: 'the AGM', date: '2027-01-05', code: 'ABCD' }
  expect(parse(writeCsv(renderPlan(doc).plan, adoption), { bom: true }).map((row) => row.slice(10))).toEqual([
    ['Adopted on', 'Verification code', 'Title', 'Currency'],
    ['2027-01-05', 'ABCD', 'Recruit more members', '£'],
  ])
})

test('a column is as wide as its longest word', async () => {
  const xml = zipEntry((await exportDoc(importDoc(BRANCH), 'xlsx')).bytes, 'xl/worksheets/sheet1.xml')
  const widths = Array.from(xml.matchAll(/<col [^>]*width="(\d+)"/gu), ([, width]) => Number(width))
  expect(widths[3]).toBeGreaterThan('representatives'.length)
  expect(widths[4]).toBeGreaterThan('September'.length)
})

test('a cell reads back as it was typed, whatever it means to Excel or to JavaScript', async () => {
  const texts = [
    'constructor',
    '__proto__',
    'toString',
    '_x0041_',
    'a_x0041_x0042_b',
    '_x005F_',
    '_x000D_',
    'a_b',
  ]
  const table = {
    title: 'valueOf',
    summary: [],
    columns: ['内容'],
    widths: [20],
    rows: texts.map((text) => [text]),
  }
  const [sheet] = await readExcelFile(Buffer.from(await writeTablesXlsx([table], 'en')))
  expect(sheet?.data.flat()).toEqual(['valueOf', '内容', ...texts])
})
