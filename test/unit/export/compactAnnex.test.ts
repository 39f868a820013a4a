import readExcelFile from 'read-excel-file/node'
import { expect, test } from 'vitest'
import * as Y from 'yjs'
import { verifyDocx } from '#shared/documents/verify/verifyDocx.ts'
import { renderDocument } from '#shared/reading/paper/render.ts'
import { textOf } from '#shared/reading/render/walk.ts'
import { FRONT } from '#shared/text/roots.ts'
import { writeBlocks } from '#shared/text/toDoc.ts'
import { annexDoc, CHINESE, ENGLISH, exportDraft } from '../../fixtures/review/annexPlan.ts'
import { adoptedDocx } from '../../harness/adoptedDocx.ts'
import { inTurn, setCell, storedText, TITLE } from '../../harness/annexFile.ts'
import { exportDoc, zipEntry } from '../../harness/exporting.ts'
import { importOf } from '../../harness/importing.ts'
import { editPart, ReviewedPlan } from '../../harness/wordReview.ts'

const PLAN = `2027年工作计划
一、工作目标
1、6月底前新建2个职工书屋，由李明负责，经费6000元。
二、月度安排
三月份：
1、下旬召开职工大会，由王芳负责。
2、上旬走访困难职工（负责人：孙莉）
3、组织春游`

function compact(doc: Y.Doc): Y.Doc {
  doc.getMap(FRONT).set('annexForm', 'compact')
  return doc
}

function rowsOf(doc: Y.Doc): string[] {
  const table = renderDocument(doc).blocks.findLast((block) => block.type === 'table')
  return table?.rows.map((cells) => cells.map(({ blocks }) => textOf(blocks)).join('|')) ?? []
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

test('the adopted file verifies, and its last three entries share a page with the total', async () => {
  const { bytes, code } = await adoptedDocx(compact(annexDoc(PLAN)))
  expect(verifyDocx(bytes, TextDecoder, code).answer).toBe('same')
  const rows = zipEntry(bytes, 'word/document.xml').split('<w:tr>').slice(1)
  expect(rows.map((row) => row.includes('<w:keepNext/>'))).toEqual([false, false, true, true, true, true])
  expect((await importOf(bytes, '')).front.annexForm).toBe('compact')
})

test.each([PLAN, CHINESE, ENGLISH, goal('发展会员20人'), goal('By June, open 2 lounges, led by Zhou')])(
  'plan %# has the same annex after it was saved in Word and imported',
  async (source) => {
    const doc = compact(annexDoc(source))
    const { front, blocks, nodes } = await importOf(
      editPart(await exportDraft(doc), (xml) => `${xml} `),
      '',
    )
    const copy = new Y.Doc()
    writeBlocks(copy, front, blocks, nodes)
    expect(rowsOf(compact(copy))).toEqual(rowsOf(doc))
    expect(storedText(copy)).not.toMatch(/序号|No\./u)
  },
)

test('a reviewer edits a short title and an owner', async () => {
  const doc = compact(annexDoc(PLAN))
  const file = await exportDraft(doc)
  const plan = new ReviewedPlan(doc, false)
  plan.import(editPart(file, inTurn(setCell(1, TITLE, '新建3个职工书屋'), setCell(3, 3, '赵强'))))
  expect(plan.acceptAll()).toEqual(['applied', 'applied'])
  expect(storedText(plan.doc)).toBe(storedText(annexDoc(PLAN)).replace('2个', '3个').replace('孙莉', '赵强'))
})

test.each([
  [undefined, 2],
  [true, 3],
])(
  'with annexNumbers %s, the annex’s third row is no. %i in the task table',
  async (annexNumbers, number) => {
    const { bytes } = await exportDoc(annexDoc(PLAN), 'xlsx', { report: 'tasks', annexNumbers })
    const [sheet] = await readExcelFile(Buffer.from(bytes))
    expect(sheet?.data.find((row) => row.includes('孙莉'))?.[0]).toBe(number)
  },
)

test.for([
  [undefined, '常规工作'],
  [true, '全年或定期'],
] as const)('with annexNumbers %s, repeated work is under %s', async ([annexNumbers, name]) => {
  const doc = annexDoc(`${PLAN}\n三、制度\n每月召开一次委员例会。`)
  const { bytes } = await exportDoc(doc, 'xlsx', { report: 'tasks', annexNumbers })
  const [sheet] = await readExcelFile(Buffer.from(bytes))
  expect(sheet?.data.flat()).toContain(`${name}（1项）`)
  const { items } = await importOf(bytes, '任务分解表.xlsx')
  expect(items.join()).toContain('委员例会')
  expect(items.join()).not.toContain(name)
})
