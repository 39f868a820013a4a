import { strFromU8, unzipSync } from 'fflate'
import mammoth from 'mammoth'
import { expect, test } from 'vitest'
import { loadProgress } from '../../../../server/plugins/year/progress/loadProgress.ts'
import { DownloadLink } from '#shared/documents/export/formats.ts'
import { Attachment } from '#shared/plan/files/file.ts'
import { prepareFile } from '#shared/plan/files/prepareFile.ts'
import type { PlanId } from '#shared/plan/ids.ts'
import { doneAsPlanned } from '#shared/plugins/year/progress/doneAsPlanned.ts'
import { PlanCreated } from '#shared/wire/api.ts'
import { adopt, post } from '../../../harness/adoption.ts'
import { geotagged, imageFile, PDF } from '../../../harness/images.ts'
import { progressOf, reported } from '../../../harness/progress.ts'
import { TestApp, type Visitor } from '../../../harness/testApp.ts'

const SOURCE =
  '2025年工会工作计划\n一、月程安排\n三月份：\n1、举办健步走。\n五月份：\n1、组织职工体检。\n2、举办读书会。'
const [TURNED, PLAIN, UNSENT, LIST] = [
  prepareFile(geotagged('jpg', 6)),
  prepareFile(imageFile('png')),
  prepareFile(imageFile('gif')),
  prepareFile(PDF),
]

const attach = (file: typeof LIST, name: string): Attachment => Attachment.parse({ ...file, name })

async function request(user: Visitor, plan: PlanId): Promise<Response> {
  const materials = { kind: 'binder', today: '2026-01-08' }
  const { path } = (await user.send('POST', `/plans/${plan}/downloads`, { materials })).as(DownloadLink)
  return user.app.hono.request(path, {}, {})
}

async function binderOf(user: Visitor, plan: PlanId) {
  const buffer = Buffer.from(await (await request(user, plan)).bytes())
  const parts = Object.entries(unzipSync(buffer))
  const xml = (name: RegExp) =>
    parts.flatMap(([path, bytes]) => (name.test(path) ? strFromU8(bytes) : [])).join('')
  return {
    text: (await mammoth.extractRawText({ buffer })).value.replace(/\s+/gu, '|'),
    images: parts.flatMap(([path, bytes]) => (path.includes('/media/') ? [bytes] : [])),
    body: xml(/^word\/document\.xml$/u),
    footers: xml(/^word\/footer/u),
  }
}

async function reportedYear() {
  const app = new TestApp()
  const people = await app.committee()
  const { chair } = people
  const plan = await chair.plan(SOURCE)
  await adopt(chair, plan)
  for (const file of [TURNED, PLAIN, LIST]) await app.store.files.add(plan, file)
  const progress = (await loadProgress(app.store, plan)) ?? expect.fail('no progress')
  const [walk, check, reading] = progress.rows
  const files = [attach(TURNED, '起点.jpg'), attach(UNSENT, '终点.gif'), attach(LIST, '名单.pdf')]
  for (const body of [
    reported({
      work: walk?.key,
      date: '2025-03-08',
      status: 'done',
      participants: 46,
      note: '沿河五公里',
      spent: 800,
      files,
    }),
    reported({ work: reading?.key, date: '2025-05-09', status: 'cancelled', note: '图书室装修' }),
    reported({
      date: '2025-06-01',
      spent: 120.5,
      note: '购买球拍',
      audience: 'everyone',
      files: [attach(PLAIN, '发票.png')],
    }),
    ...doneAsPlanned(progress, check ? [{ row: check }] : [], '2026-01-08'),
  ])
    await post(chair, plan, body)
  return { ...people, plan }
}

test('the binder has each activity with its photos, and the spending with its receipts', async () => {
  const { chair, plan } = await reportedYear()
  const { text, images, body } = await binderOf(chair, plan)
  expect(text).toContain('工会工作台账|2025年1月至2025年12月')
  expect(text).toContain(
    '举办健步走|时间|2025年3月8日|参加人数|46|活动情况|沿河五公里|附件|终点.gif（未收入）|名单.pdf（未收入）',
  )
  expect(text).toContain('其他已开展的工作|组织职工体检（2025年5月）|活动记录')
  expect(text).not.toContain('组织职工体检|时间')
  expect(text).toContain('2025年6月1日|购买球拍|120.50|920.50|第2笔的凭证')
  expect(text).not.toContain('图书室装修')
  // Word turns the photo, so its own orientation must be gone.
  expect(images).toEqual([prepareFile(imageFile('jpg')).bytes, PLAIN.bytes])
  expect(body).toContain('rot="5400000"')
})

test('undated ticks are a list without a time, and a report is printed as its sentence', async () => {
  const app = new TestApp()
  const chair = await app.chair()
  const plan = await chair.plan(
    '2025年工会工作计划\n一、主要措施\n1、组织职工体检。\n2、修订集体合同。\n3、举办读书会。',
  )
  await adopt(chair, plan)
  const progress = (await loadProgress(app.store, plan)) ?? expect.fail('no progress')
  // A measure is a row only once it has a report, so these are listed here to be ticked.
  const measures = progress.baseline.measures.map((measure) => ({ ...measure, proposed: true }))
  const [told, ...ticks] = progressOf({ ...progress.baseline, measures }, []).rows.map((row) => ({ row }))
  const sentence = '全体职工参加了体检。'
  for (const body of [
    ...doneAsPlanned(progress, ticks, '2026-01-08'),
    reported({
      work: told?.row.key,
      date: '2025-12-31',
      asPlanned: true,
      status: 'done',
      note: '都去了',
      sentence,
    }),
  ])
    await post(chair, plan, body)
  expect((await binderOf(chair, plan)).text).toContain(
    `序号|活动|1|组织职工体检|其他已开展的工作|修订集体合同|举办读书会|活动记录|1.|组织职工体检|活动情况|${sentence}`,
  )
})

test('the contents name each paper’s first page, and an amendment has the same binder', async () => {
  const { chair, plan } = await reportedYear()
  const amendment = (await chair.send('POST', `/plans/${plan}/amendment`)).as(PlanCreated).plan.id
  await adopt(chair, amendment)
  const { text, body, footers } = await binderOf(chair, amendment)
  expect(text).toContain(
    '工作计划|1|2025年工会工作计划|1-1|2|会议通知|2-1|3|签到表|3-1|4|会议记录|4-1|5|决议|5-1|第1次修订|6|',
  )
  expect(text).toContain('8|修订对照表|8-1')
  expect(text).toContain('执行情况|12|活动一览表|12-1|13|活动记录|13-1|14|经费支出明细|14-1')
  expect(body.match(/w:pgNumType w:start="1"/gu)).toHaveLength(14)
  expect(body.match(/(?<=w:anchor=")\w+/gu)).toEqual(body.match(/(?<=w:name=")part\w+/gu))
  expect(footers).toContain('— 14-')
  expect((await binderOf(chair, plan)).text).toBe(text)
})

test('a draft has no binder, and a reader’s lacks the writers’ papers and files', async () => {
  const { chair, reader, plan } = await reportedYear()
  expect((await request(chair, await chair.plan())).status).toBe(404)
  const { text, images } = await binderOf(reader, plan)
  expect(text).toContain('沿河五公里')
  expect(text).not.toMatch(/会议记录|名单.pdf/u)
  expect(images).toEqual([PLAIN.bytes])
})
