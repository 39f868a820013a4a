import { unzipSync } from 'fflate'
import { expect, test } from 'vitest'
import { DownloadLink } from '#shared/documents/export/formats.ts'
import { Attachment } from '#shared/plan/files/file.ts'
import { parseImage } from '#shared/plan/files/imageFormats.ts'
import { prepareFile } from '#shared/plan/files/prepareFile.ts'
import { PlanId } from '#shared/plan/ids.ts'
import { adopt, closeBallot, openBallot, post, vote, withdraw } from '../harness/adoption.ts'
import { expectAccessible } from '../harness/axe.ts'
import { geotagged } from '../harness/images.ts'
import { reported } from '../harness/progress.ts'
import { wordText } from '../pages/adoption.ts'
import { backend, mount, PHONE } from './harness/mount.ts'
import { asChair, intercept, storedText } from './harness/setup.ts'

const PLAN = '2026年工会工作计划\n一、工作目标\n1、新建兴趣小组6个。'

const namesIn = (zip: Buffer): string[] =>
  Object.keys(unzipSync(zip)).map((name) => name.replace(/^\d+ /u, ''))

test('details typed once reach the papers; without the server, the zip says what it lacks', async () => {
  const plan = await mount(PLAN)
  const { materials, dialog, publishing } = plan
  await materials.open()
  await materials.row('决议').waitFor()
  await expect.poll(() => materials.row('公示').count()).toBe(0)
  await materials.meeting.button('修改').click()
  await dialog.field('地点').fill('三楼会议室')
  await dialog.field('联系人和电话').fill('李文 5550123')
  await dialog.submit()
  await materials.meeting.text('三楼会议室').waitFor()
  expect(await wordText(await materials.download('会议通知'))).toMatch(/三楼会议室.*李文 5550123/su)
  await expectAccessible(plan)

  await adopt(await backend().user('chair'), PlanId.parse(plan.id))
  await publishing.open()
  await publishing.publish()
  expect(namesIn(await publishing.downloadPapers()).slice(-2)).toEqual(['决议.docx', '公示.docx'])
  expect(await wordText(await materials.download('公示'))).toContain('联系人：李文 5550123')

  await intercept(plan.page, /\/(bundle|publication|members)/u, (route) => route.abort())
  expect(namesIn(await materials.downloadAll()).at(-1)).toBe('决议.docx')
  await materials.status.text('未包含：公示').waitFor()
})

test('[soak] a named vote is shown as online until the chair enters its place', async () => {
  const { id, materials, dialog } = await mount(PLAN)
  const chair = await backend().user('chair')
  const ballot = await openBallot(chair, PlanId.parse(id), [chair])
  await vote(chair, ballot, 'yes')
  await closeBallot(chair, ballot)
  await materials.open()
  await materials.meeting.text('在线（如在会场表决，请填地点）').waitFor()
  await materials.meeting.button('修改').click()
  await dialog.field('地点').fill('三楼会议室')
  await dialog.submit()
  await materials.meeting.text('三楼会议室').waitFor()
  expect(await materials.meeting.text('在线').count()).toBe(0)
})

test('[soak] in WeChat, a delegate gets their files by link', async () => {
  const plan = await mount(PLAN, { ...PHONE, role: 'delegate' })
  const { materials } = plan
  await plan.stub('navigator', 'userAgent', 'Mozilla/5.0 Chrome/120.0 MicroMessenger/8.0')
  await materials.open()
  await expect.poll(() => materials.names.allInnerTexts()).toEqual(['计划正文', '任务分解表'])
  await materials.allButton.click()
  expect(namesIn(await materials.downloadByLink())).toEqual([
    '2026年工会工作计划（草案）.docx',
    '任务分解表.docx',
  ])
  await expectAccessible(plan)
})

test('in WeChat, the link waits until it has her last edit', async () => {
  const plan = await mount(PLAN)
  const { materials } = plan
  await plan.stub('navigator', 'userAgent', 'Mozilla/5.0 Chrome/120.0 MicroMessenger/8.0')
  const send = plan.tab.holdOutgoing()
  await plan.append('新建兴趣小组', '另设合唱队。')
  await materials.open()
  await materials.button('下载计划正文', { exact: true }).click()
  await materials.status.text('就会出现下载链接').waitFor()
  expect(await materials.root.getByRole('link', { name: '点此下载' }).count()).toBe(0)
  send()
  expect(await wordText(await materials.downloadByLink())).toContain('另设合唱队')
})

test('the binder is saved with its photos upright', async () => {
  const plan = await mount(PLAN)
  const [id, chair] = [PlanId.parse(plan.id), await backend().user('chair')]
  const photo = prepareFile(geotagged('jpg', 6))
  await adopt(chair, id)
  await backend().app.store.files.add(id, photo)
  const adds = { title: '秋季登山', section: null, unplanned: true }
  await post(
    chair,
    id,
    reported({ adds, status: 'done', files: [Attachment.parse({ ...photo, name: '山顶.jpg' })] }),
  )
  await plan.materials.open()
  const file = await plan.materials.download('工作台账')
  expect(await wordText(file)).toContain('秋季登山')
  const images = Object.entries(unzipSync(file)).filter(([path]) => path.includes('/media/'))
  expect(images.map(([, bytes]) => parseImage('jpg', bytes))).toMatchObject([
    { width: 120, height: 240, orientation: 1 },
  ])
  await plan.materials.status.text('工作台账 2026年工会工作计划.docx').waitFor()
})

const titlesIn = async (file: Buffer) => [...new Set((await wordText(file)).match(/《.*?（草案）》/gu))]

test('the minutes of an earlier vote have the title that was put to it, also from the server and in the binder', async () => {
  const plan = await mount(PLAN)
  const { materials } = plan
  const [id, chair] = [PlanId.parse(plan.id), await backend().user('chair')]
  const ballot = await openBallot(chair, id, [chair])
  await withdraw(chair, ballot)
  const name = '会议记录（第1次表决，已撤回）'
  const [then, now] = ['《2026年工会工作计划（草案）》', '《2026年工作要点（草案）》']
  await materials.open()
  await materials.row(name).waitFor()
  const cutOff = () => intercept(plan.page, '**/frozen?round=*', (route) => route.abort())
  await cutOff()
  // The device still has that text.
  expect(await titlesIn(await materials.download(name))).toEqual([then])

  await materials.backToText()
  await plan.title('2026年工会工作计划').click()
  await plan.titleField.fill('2026年工作要点')
  await plan.titleField.press('Enter')
  await expect.poll(() => storedText(id)).toContain('工作要点')
  await materials.open()
  await plan.page.unroute('**/frozen?round=*')
  expect(await titlesIn(await materials.download(name))).toEqual([then])
  expect(await titlesIn(await materials.download('会议记录'))).toEqual([now])
  await cutOff()
  expect(namesIn(await materials.downloadAll())).not.toContain(`${name}.docx`)
  await plan.shows(`未包含：${name}`)

  await adopt(chair, id)
  const fromServer = async (choice: object): Promise<Buffer> => {
    const body = { materials: { ...choice, today: '2026-01-08' } }
    const { path } = DownloadLink.parse(await asChair('POST', `/plans/${id}/downloads`, body))
    return Buffer.from(await (await backend().app.hono.request(path, {}, {})).arrayBuffer())
  }
  expect(await titlesIn(await fromServer({ kind: 'minutes', round: ballot.round }))).toEqual([then])
  expect(await titlesIn(await fromServer({ kind: 'binder' }))).toEqual([now, then])
})
