import readExcelFile from 'read-excel-file/node'
import { expect, test } from 'vitest'
import * as Y from 'yjs'
import { verifyDocx } from '#shared/documents/verify/verifyDocx.ts'
import { type Block, NEW_ANNEX } from '#shared/plan/blocks/block.ts'
import { decisionsOf } from '#shared/plan/decisions/decisions.ts'
import { writeDecisions } from '#shared/text/decisions.ts'
import { renderDocument } from '#shared/reading/paper/render.ts'
import { renderedText } from '#shared/reading/render/walk.ts'
import { blocksOfDoc, frontOf } from '#shared/text/fromDoc.ts'
import { FRONT } from '#shared/text/roots.ts'
import { writeBlocks, writeFront } from '#shared/text/toDoc.ts'
import { applyToText } from '#shared/writing/change/change.ts'
import { withOwners } from '#shared/writing/import/withOwners.ts'
import { readText } from '#shared/writing/write.ts'
import { annexDoc, CHINESE, ENGLISH, exportDraft } from '../../fixtures/review/annexPlan.ts'
import { adoptedDocx } from '../../harness/adoptedDocx.ts'
import { inTurn, setCell, storedText, TITLE } from '../../harness/annexFile.ts'
import { exportDoc, importDoc, zipEntry } from '../../harness/exporting.ts'
import { importOf } from '../../harness/importing.ts'
import { editPart, ReviewedPlan } from '../../harness/wordReview.ts'
import { set } from '../merge/apart.ts'

const PLAN = `2027年工作计划
一、工作目标
1、6月底前新建2个职工书屋，由李明负责，经费6000元。
二、月度安排
三月份：
1、下旬召开职工大会，由王芳负责。
2、上旬走访困难职工（负责人：孙莉）
3、组织春游`

function compact(doc: Y.Doc): Y.Doc {
  writeFront(doc, { ...frontOf(doc), ...NEW_ANNEX })
  return doc
}

function rowsOf(doc: Y.Doc): string[] {
  const table = renderDocument(doc).blocks.findLast((block) => block.type === 'table')
  return table?.rows.map((cells) => cells.map(({ blocks }) => renderedText(blocks)).join('|')) ?? []
}

const goal = (words: string): string =>
  /^[A-Z]/u.test(words)
    ? `Work plan 2027\n1. Goals\n${words}.`
    : `2027年工作计划\n一、工作目标\n1、${words}。`

test('only a plan with the setting loses its empty columns and repeated words', () => {
  expect(rowsOf(compact(annexDoc(PLAN))).slice(0, 2)).toEqual([
    '序号|内容|时间|负责人|经费（元）',
    '1|新建2个职工书屋|6月底前|李明|6,000',
  ])
  expect(rowsOf(annexDoc(PLAN))[1]).toBe(
    '1|6月底前新建2个职工书屋，由李明负责，经费6000元|6月底前|李明|6,000|',
  )
})

test.each([
  ['Open 2 lounges by June 30, led by Zhou', 'Open 2 lounges'],
  ['By June, recruit 20 members, with a budget of £300', 'Recruit 20 members'],
  ['发展会员20人，9月底前完成', '发展会员20人'],
  ['發展會員20人，由李明負責', '發展會員20人'],
  ['发展会员20人，由李明负责宣传', '发展会员20人，由李明负责宣传'],
  ['6月底前发展会员20人，9月底前办好手续', '6月底前发展会员20人，9月底前办好手续'],
])('the goal %s is listed as %s', (words, title) => {
  expect(rowsOf(compact(annexDoc(goal(words))))[1]?.split('|')[1]).toBe(title)
})

const task = (words: string): string =>
  /\p{Script=Han}/u.test(words)
    ? `2027年工作计划\n一、月度安排\n三月份：\n1、${words}`
    : `Work plan 2027\nCalendar\nMarch:\n1. ${words}`

const titleOf = (doc: Y.Doc): string | undefined => rowsOf(doc)[1]?.split('|')[1]

test.each([
  ['跳绳比赛，周敏负责，1200元', '跳绳比赛'],
  ['跳繩比賽，周敏牽頭，費用約1200元', '跳繩比賽'],
  ['春游（周敏负责）', '春游'],
  ['棋赛（3月8日，文体部承办，经费600元）', '棋赛'],
  ['拔河比赛，周敏、李明负责，赵强协助，预算不超过1.2万元', '拔河比赛'],
  ['举办棋赛，由周敏负责，全员参加，经费3000元', '举办棋赛，全员参加'],
  ['中秋慰问，每人200元，共8000元', '中秋慰问，每人200元'],
  ['中秋慰问，200元×40人', '中秋慰问'],
  ['生活委员负责采购图书', '采购图书'],
  ['春游由周敏负责', '春游'],
  ['Paint the fence (Olive)', 'Paint the fence'],
  ['Annual meeting (Ann)', 'Annual meeting'],
  ['Hire a van (£140)', 'Hire a van'],
  ['Order bulbs, about £1,200', 'Order bulbs'],
  ['Quiz night (Maria Lopez, £200)', 'Quiz night'],
  ['Audit (Treasurer: Anne Wright)', 'Audit'],
  ['Buy a mower at a cost of £260', 'Buy a mower'],
  ['Anna Berg is responsible for the newsletter', 'The newsletter'],
])('the task %s is listed as %s', (words, title) => {
  expect(titleOf(compact(annexDoc(task(words))))).toBe(title)
})

test.each([
  '举办棋赛，奖品：3000元',
  '举办棋赛，经费3000元，其中奖品1000元',
  '举办棋赛，周敏负责宣传，李明负责场地',
  '举办棋赛，奖品由周敏负责',
  '周敏负责场地，其余由各组自行负责',
  '购买图书2000元',
  'Open day, £90 for drinks',
  'Fees (Olive) and keys (Tom)',
  'The quiz is led by Tom',
  'Book the hall (£50) and the band (£100)',
])('the task %s cannot be cut cleanly, and stays whole', (words) => {
  expect(titleOf(compact(annexDoc(task(words))))).toBe(words)
})

test.each([
  ['修剪花木（罗志明）', '罗志明', '修剪花木'],
  ['罗志明组织跳绳比赛，1200元', '罗志明', '组织跳绳比赛'],
  ['罗志明：整理档案', '罗志明', '整理档案'],
  ['请罗志明讲课', '罗志明', '请罗志明讲课'],
  ['工会组织的春游', '工会', '工会组织的春游'],
  ['Omar and Ann will paint the shed (£40)', 'Omar, Ann', 'Paint the shed'],
  ['Omar will book the hall', 'Omar Haddad', 'Book the hall'],
  ['Omar runs the plant stall', 'Omar', 'The plant stall'],
  ['Omar runs the stall and counts the money', 'Omar', 'Omar runs the stall and counts the money'],
  ['Omar will bring his van', 'Omar', 'Omar will bring his van'],
  ['Thank Omar', 'Omar', 'Thank Omar'],
])(
  'the task %s, with the accepted owner %s, is listed as %s, also after an import',
  async (words, owners, title) => {
    const text = readText(blocksOfDoc(annexDoc(task(words))))
    const { front, blocks } = applyToText(text, set(words, { owners })(text))
    const doc = new Y.Doc()
    writeBlocks(doc, front, blocks)
    expect(blocks.at(-1)?.text).toBe(words)
    expect(titleOf(compact(doc))).toBe(title)
    expect(rowsOf(compact(importDoc((await exportDoc(doc, 'md')).bytes)))).toEqual(rowsOf(doc))
  },
)

test('a sum that a label overrides stays in the title', () => {
  expect(titleOf(compact(annexDoc(task('春游，3000元（经费：4000元）'))))).toBe('春游，3000元')
})

const REPEATING = `2027年工作计划
一、月度安排
九月份：
1、跳绳比赛，周敏负责，1200元
2、举办棋赛，由李明负责，全体会员参加
三月份：
1、生活委员负责采购图书
二、经费预算
1、办公费：1500元
2、慰问品：50元×50人`

function withAddedCosts(source = REPEATING): Y.Doc {
  const doc = compact(annexDoc(source))
  writeDecisions(doc, decisionsOf([{ about: 'costs', includeEntries: false }]))
  return doc
}

test('[R14] the last row adds up the costs, unless the text states their sum', () => {
  expect(rowsOf(withAddedCosts()).slice(-3)).toEqual([
    '其他经费（见正文）|4,000',
    '合计|5,200',
    '正文所列经费：办公费（1500元）＋慰问品（50元×50人）＝4000元',
  ])
  expect(rowsOf(withAddedCosts(`${REPEATING}\n合计：4000元`)).at(-1)).toBe('合计|5,200')
  expect(rowsOf(withAddedCosts(REPEATING.replace(/\n2、慰问品.*/u, ''))).at(-1)).toBe('合计|2,700')
  expect(rowsOf(compact(annexDoc(`${task('Quiz')}\nBudget\nWater: £90\nPrinting: £35`))).at(-1)).toBe(
    'Costs in the text: Water (£90) + Printing (£35) = £125',
  )
  expect(rowsOf(annexDoc(REPEATING)).join()).not.toContain('＝')
})

test('[V7] a compact plan of 0.8 keeps its annex, as a draft too, and the titles of its task table', async () => {
  const doc = withAddedCosts()
  doc.getMap(FRONT).delete('annexVersion')
  const rows = rowsOf(doc)
  expect([rows[1], rows.at(-1)]).toEqual(['1|跳绳比赛，周敏负责，1200元|9月|周敏|1,200', '合计|5,200'])
  const { bytes } = await exportDoc(doc, 'xlsx', { report: 'tasks' })
  expect((await readExcelFile(Buffer.from(bytes)))[0]?.data.flat()).toContain('跳绳比赛，周敏负责，1200元')
})

test('without groups, the task table has the annex’s order, numbers and titles, and formulas that add its rows', async () => {
  const { bytes } = await exportDoc(withAddedCosts(), 'xlsx', { report: 'tasks' })
  const [sheet] = await readExcelFile(Buffer.from(bytes))
  expect(sheet?.data.slice(2).map((row) => row.filter(Boolean).join('|'))).toEqual([
    '1|跳绳比赛|9月|周敏|1200',
    '2|举办棋赛，全体会员参加|9月|李明',
    '3|采购图书|3月|生活委员',
    '其他经费（2项）|4000',
    '4|办公费|1500',
    '5|慰问品|2500|50元×50人',
    '合计（5项）|5200',
  ])
  const formulas = zipEntry(bytes, 'xl/worksheets/sheet1.xml').matchAll(/<f>(.*?)</gu)
  expect(Array.from(formulas, ([, formula]) => formula)).toEqual(['SUM(E7:E8)', 'SUM(E3:E6)'])
  const { monthly } = readText(await importOf(bytes, '任务分解表.xlsx')).plan
  expect(
    monthly.slice(0, 3).map(({ title, months, owners }) => [title, ...months, ...owners].join('|')),
  ).toEqual(['跳绳比赛|9|周敏', '举办棋赛，全体会员参加|9|李明', '采购图书|3|生活委员'])
})

test('a reviewer edits a title that lacks a clause of its sentence', async () => {
  const doc = withAddedCosts()
  const [file, before] = [await exportDraft(doc), storedText(doc)]
  const plan = new ReviewedPlan(doc, false)
  plan.import(
    editPart(file, inTurn(setCell(2, TITLE, '举办棋赛，全体职工参加'), setCell(3, TITLE, '采购报刊'))),
  )
  expect(plan.acceptAll()).toEqual(['applied', 'applied'])
  expect(storedText(plan.doc)).toBe(before.replace('会员', '职工').replace('图书', '报刊'))
})

test('the adopted file verifies, and its last three entries share a page with the total', async () => {
  const { bytes, code } = await adoptedDocx(compact(annexDoc(PLAN)))
  expect(verifyDocx(bytes, TextDecoder, code).answer).toBe('same')
  const rows = zipEntry(bytes, 'word/document.xml').split('<w:tr>').slice(1)
  expect(rows.map((row) => row.includes('<w:keepNext/>'))).toEqual([false, false, true, true, true, true])
  expect((await importOf(bytes, '')).front).toMatchObject(NEW_ANNEX)
})

test.each([
  PLAN,
  CHINESE,
  ENGLISH,
  REPEATING,
  task('举办棋赛，由李明负责，全体会员参加'),
  task('Hire a van (£140)'),
  goal('发展会员20人'),
  goal('By June, open 2 lounges, led by Zhou'),
])('plan %# has the same annex after it was saved in Word and imported', async (source) => {
  const doc = compact(annexDoc(source))
  const { front, blocks, nodes } = await importOf(
    editPart(await exportDraft(doc), (xml) => `${xml} `),
    '',
  )
  const copy = new Y.Doc()
  writeBlocks(copy, front, blocks, nodes)
  expect(rowsOf(compact(copy))).toEqual(rowsOf(doc))
  expect(storedText(copy)).not.toMatch(/序号|No\.|正文所列/u)
})

test('a reviewer edits a short title and an owner', async () => {
  const doc = compact(annexDoc(PLAN))
  const file = await exportDraft(doc)
  const plan = new ReviewedPlan(doc, false)
  plan.import(editPart(file, inTurn(setCell(1, TITLE, '新建3个职工书屋'), setCell(3, 3, '赵强'))))
  expect(plan.acceptAll()).toEqual(['applied', 'applied'])
  expect(storedText(plan.doc)).toBe(storedText(annexDoc(PLAN)).replace('2个', '3个').replace('孙莉', '赵强'))
})

test('the annex’s third row is no. 3 in a task table by month', async () => {
  const { bytes } = await exportDoc(annexDoc(PLAN), 'xlsx', { report: 'tasks', group: 'month' })
  const [sheet] = await readExcelFile(Buffer.from(bytes))
  expect(sheet?.data.find((row) => row.includes('孙莉'))?.[0]).toBe(3)
})

test('repeated work is under the screen’s heading, which an import takes for no task', async () => {
  const name = '全年或定期'
  const doc = annexDoc(`${PLAN}\n三、制度\n每月召开一次委员例会。`)
  const { bytes } = await exportDoc(doc, 'xlsx', { report: 'tasks', group: 'month' })
  const [sheet] = await readExcelFile(Buffer.from(bytes))
  expect(sheet?.data.flat()).toContain(`${name}（1项）`)
  const { items } = await importOf(bytes, '任务分解表.xlsx')
  expect(items.join()).toContain('委员例会')
  expect(items.join()).not.toContain(name)
})

const PEOPLE = ['罗志明', '周敏', 'Omar Haddad', 'Ann Berg']

/** A plan whose lines name members, as an import with the roster stores it. */
function jotted(words: string, edit = (block: Block): Block => block): Y.Doc {
  const { front, blocks } = withOwners(blocksOfDoc(importDoc(task(words))), PEOPLE)
  const doc = new Y.Doc()
  writeBlocks(doc, { ...front, fields: 'annex' }, blocks.map(edit))
  return compact(doc)
}

test.each([
  ['修剪花木 罗志明 450', '修剪花木'],
  ['修剪花木 450 罗志明', '修剪花木'],
  ['罗志明 修剪花木 450', '修剪花木'],
  ['修剪花木 @罗志明 450块', '修剪花木'],
  ['修剪花木 老罗 周敏 450 雨天顺延', '修剪花木 雨天顺延'],
  ['包饺子（老罗，0.2万）', '包饺子'],
  ['包饺子，周敏，1500，食堂二楼', '包饺子，食堂二楼'],
  ['发月饼，每人80，共30人，周敏', '发月饼，每人80，共30人'],
  ['看望周敏 罗志明 200', '看望周敏'],
  ['棋赛，奖品 600', '棋赛，奖品 600'],
  ['郊游 租车 900 午饭 700 周敏', '郊游 租车 900 午饭 700'],
  ['布置 周敏 采购 罗志明', '布置 周敏 采购 罗志明'],
  ['Clear the ditch. Omar. £35', 'Clear the ditch'],
  ['Clear the ditch - Omar - 35 quid', 'Clear the ditch'],
  ['Book stall, Omar and Ann. About £80, hoping to make £200', 'Book stall, hoping to make £200'],
  ['Museum trip, 20 tickets at £6, Ann to book', 'Museum trip, 20 tickets at £6, Ann to book'],
])('the jotted line %s is listed as %s, also after an import', async (words, title) => {
  const doc = jotted(words)
  expect(titleOf(doc)).toBe(title)
  expect(rowsOf(compact(importDoc((await exportDoc(doc, 'md')).bytes)))).toEqual(rowsOf(doc))
})

test('[V7] a line of an older draft keeps its title', () => {
  const words = 'Clear the ditch. Omar. £35'
  expect(titleOf(jotted(words, ({ row: _row, ...block }) => block))).toBe(words)
})
