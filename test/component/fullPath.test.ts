/** The chair's whole path, with every click counted. GONGNI_TEST_PLAN names another text file to take through it. */
import { readFileSync } from 'node:fs'
import { unzipSync } from 'fflate'
import { expect, test } from 'vitest'
import { SCHOOL_YEAR } from '../fixtures/plans.ts'
import { wordText } from '../pages/adoption.ts'
import { countClicks } from '../pages/controls.ts'
import { MeetingMode } from '../pages/meetingMode.ts'
import { commentOn } from './harness/commentOn.ts'
import { backend, type MountedPlan, mountPath, PHONE } from './harness/mount.ts'

const FROM_THE_WEB = `加入收藏 | 设为首页\n${SCHOOL_YEAR}\n青杨路小学工会\n2025年3月1日\n上一篇：教研组计划`
const file = process.env['GONGNI_TEST_PLAN']
const PLAN = file === undefined ? Buffer.from(FROM_THE_WEB) : readFileSync(file)
const LAPTOP = { width: 1366, height: 768 }

async function importPlan(chair: MountedPlan): Promise<void> {
  await chair.click('导入去年的计划')
  const [chooser] = await Promise.all([
    chair.page.waitForEvent('filechooser'),
    chair.importDialog.text('打开文件').click(),
  ])
  await chooser.setFiles({ name: '计划.txt', mimeType: 'text/plain', buffer: PLAN })
  await chair.importDialog.accept()
  await chair.ready()
}

test('[soak] import, consult, answer, vote, adopt, publish and download everything in at most 24 clicks', async () => {
  await backend().user('member')
  await backend().user('delegate')
  const chair = await mountPath('/', LAPTOP)
  const { adoption, comments, dialog, shell } = chair
  const clicks = await countClicks(chair.page)
  await importPlan(chair)

  await chair.consultation.start()
  await dialog.click('复制')
  await dialog.closed()
  const delegate = await chair.openAs('delegate', PHONE)
  await delegate.shell.startStep('已阅，无意见')
  const [first = '', second = '', third = ''] = (await chair.editor.lines())
    .slice(1)
    .filter((line) => line.length > 20)
    .map((line) => line.slice(-12, -4))
  await commentOn(chair.id, first, '建议写得更实在', `切实${first}`)
  await commentOn(chair.id, second, '建议每月一次')
  await commentOn(chair.id, third, '这一句可以删去')

  await shell.startStep('答复3条意见')
  await comments.thread('更实在').decide('采纳')
  await comments.thread('每月一次').decide('不采纳')
  await comments.thread('每月一次').answer('人手不够')
  await comments.thread('可以删去').decide('不采纳')
  await comments.thread('可以删去').answer('上级有要求')

  await adoption.openForm()
  await adoption.form.radio('教代会').check()
  await adoption.form.setMethod('在线记名投票')
  await adoption.form.click('改为会议日期')
  await adoption.form.click('锁定正文，开始投票')
  await delegate.adoption.vote('同意')
  await adoption.vote('同意')
  await chair.shows('已投2/3')
  await shell.startStep('宣布结果')
  await adoption.form.submit()

  await chair.publishing.open()
  await chair.publishing.publish()
  const files = Object.entries(unzipSync(await chair.publishing.downloadPapers()))
  expect(await clicks()).toBeLessThanOrEqual(24)

  const textOf = (name: RegExp): Promise<string> =>
    wordText(Buffer.from(files.find(([one]) => name.test(one))?.[1] ?? []))
  const adopted = await textOf(/通[过過]）/u)
  expect(adopted).toContain(`切实${first}`)
  expect(adopted).not.toMatch(/加入收藏|草案|2025年3月1日/u)
  expect(await textOf(/情况表|情況表/u)).toMatch(/建议每月一次.*人手不够/su)
  expect(await textOf(/记录|紀錄/u)).toContain('上级有要求')
  expect(files.map(([name]) => name).join()).not.toMatch(/通知|签到表|表决票/u)
  expect(files).toHaveLength(6)
})

test('[soak] a first run with a co-writer, a roster, five comments and 会议模式 takes at most 36 clicks', async () => {
  const chair = await mountPath('/', LAPTOP)
  const { comments, committee, dialog, share, shell } = chair
  const clicks = await countClicks(chair.page)
  await importPlan(chair)

  await share.open()
  await share.createLink()
  await share.copyInvitation()
  await backend().user('member')
  await share.hyperlink('管理成员').click()
  await committee.rosterField.click()
  await committee.addToRoster('杨老师')
  await committee.shows('杨老师')
  // One click of the browser's own, which the page does not see.
  await chair.page.goBack()
  await chair.ready()

  await chair.consultation.start()
  await dialog.click('复制')
  await dialog.closed()
  await backend().user('delegate')
  const remarks = ['请写明经费', '请提前通知', '建议每月一次', '这一句可以删去', '建议写得更实在']
  const lines = (await chair.editor.lines()).slice(1).filter((line) => line.length > 20)
  for (const [index, text] of remarks.entries()) {
    const quote = lines[index]?.slice(-12, -4) ?? ''
    await commentOn(chair.id, quote, text, text === remarks.at(-1) ? `切实${quote}` : undefined)
  }
  await shell.startStep('答复5条意见')
  for (const text of remarks.slice(0, 2)) await comments.thread(text).decide('采纳')
  for (const text of remarks.slice(2, 4)) {
    await comments.thread(text).decide('不采纳')
    await comments.thread(text).answer('人手不够')
  }

  const room = new MeetingMode(chair.page)
  await shell.startStep('会议模式')
  await room.click('看其他 1 条意见')
  await room.side.click('采纳')
  await room.click('提交表决')
  await room.form.radio('教代会').check()
  await room.form.click('改为会议日期')
  await room.form.click('锁定正文，开始投票')
  await room.side.button('宣布结果').waitFor()
  for (const role of ['member', 'delegate'] as const) await (await chair.openAs(role)).adoption.vote('同意')
  await room.click('投票')
  await room.form.click('同意')
  await room.click('宣布结果')
  await room.form.click('结束投票并宣布')
  await room.click('结束会议')

  await chair.publishing.open()
  await chair.publishing.publish()
  expect(Object.keys(unzipSync(await chair.publishing.downloadPapers()))).toHaveLength(6)
  expect((await clicks()) + 1).toBeLessThanOrEqual(36)
})

test('import, record a meeting and download the adopted file in seven clicks', async () => {
  const chair = await mountPath('/', LAPTOP)
  const clicks = await countClicks(chair.page)
  await importPlan(chair)
  await chair.adoption.openForm()
  // One account does not tell the size of the committee.
  await chair.adoption.form.root.getByRole('spinbutton', { name: '应到' }).click()
  await chair.adoption.form.setCounts({ 应到: 5 })
  await chair.adoption.form.setUnanimous()
  expect(await wordText(await chair.adoption.form.adopt())).not.toMatch(/加入收藏|草案/u)
  expect(await clicks()).toBeLessThanOrEqual(7)
})
