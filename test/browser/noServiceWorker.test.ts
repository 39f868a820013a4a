import { expect, test } from 'vitest'
import { SCHOOL_YEAR } from '../fixtures/plans.ts'
import { behindLink, chunkPath } from '../harness/behindLink.ts'
import { fullStack } from '../harness/fullStack.ts'
import { scriptWith } from '../harness/scripts.ts'
import { textFor } from '../harness/testServer.ts'

const { chair, member, open, newDevice } = await fullStack()

test('[L9][P3][P4] typing, tools and prefetched panels work offline, and merge with a colleague’s edits', async () => {
  const plan = await chair.createPlan(SCHOOL_YEAR)
  const laptop = await newDevice(chair)
  const { editor, toolbar } = laptop
  const prefetched = [
    'task-grid',
    'comments-refused',
    'history-list',
    'fix-popup',
    '.docx,.doc',
    'big5hkscs',
  ].map(async (text) => (await laptop.page.waitForResponse(scriptWith(text), { timeout: 0 })).finished())
  await laptop.openPlan(plan)
  const colleague = await open(member, plan)
  await Promise.all(prefetched)
  await laptop.goOffline()
  await laptop.sync.says('离线')

  await laptop.table.openPanel()
  await laptop.table.row('慰问困难教职工').root.waitFor()
  await laptop.comments.open()
  await laptop.comments.shows('还没有意见')
  await laptop.history.open()
  await laptop.history.shows('连不上服务器')
  await laptop.check.open()
  await laptop.shows('处目标没有写期限')
  await laptop.importDialog.open()
  const buffer = Buffer.from('Month,Task,Budget\r\nMarch,Quiz,£20\r\nMay,Fair,£50', 'latin1')
  await laptop.importDialog.chooseFile({ name: 'plan.csv', buffer })
  await laptop.importDialog.text('£20').first().waitFor()
  await laptop.dialog.close()
  await laptop.correctValue('6个', '8')
  await editor.readings('8个').waitFor()

  await laptop.append('慰问困难教职工', '另加5人次')
  await colleague.append('慰问困难教职工', '，含退休教师')
  await editor.clickEnd('教工书画展')
  await laptop.type('', '教工合唱比赛')
  await editor.clickEnd('坚持以教职工为本')
  await toolbar.use('插入表格')
  await toolbar.table.button('下方插入行').click()
  await toolbar.use('查找')
  await laptop.findBar.query.fill('合唱')
  await expect.poll(() => laptop.findBar.position()).toBe('1/1')
  await laptop.status('offline').waitFor()
  await colleague.ready()

  await laptop.goOnline()
  // The laptop's caret may stand inside these words, and `lines` leaves its name out.
  await expect.poll(() => colleague.editor.lines()).toContain('教工合唱比赛')
  await colleague.editor.readings('8个').waitFor()
  const goal = (await laptop.convergedWith(colleague)).find((line) => line.includes('慰问困难教职工'))
  expect(goal).toContain('另加5人次')
  expect(goal).toContain('，含退休教师')
  await expect.poll(() => colleague.editor.find('tr').count()).toBe(4)
  await laptop.ready()
})

test('[soak][L9] when scripts fail to load, editing goes on: panels arrive with the server, and a dialog says it needs it', async () => {
  const { link, ...own } = await behindLink()
  const plan = await own.chair.createPlan(SCHOOL_YEAR)
  const laptop = await newDevice(own.chair)
  const { sync, share, dialog } = laptop
  link.silentFor = await chunkPath(link, 'controls')
  link.failFor = await chunkPath(link, 'pages')
  await laptop.goto(`${own.origin}/plan/${plan}`)
  await expect.poll(() => link.requests).toContain(link.silentFor)
  await laptop.editableText.waitFor()
  link.cut()
  await own.server.stop()
  await laptop.append('教工书画展', '（服务器停了）')

  await own.server.start()
  link.silentFor = null
  link.cutAt = Infinity
  await laptop.table.openPanel()
  await laptop.table.text('（服务器停了）').waitFor()
  await sync.says('已保存')
  expect(await textFor(own.chair, plan)).toContain('（服务器停了）')

  // A dialog is not retried: opening by itself later would interrupt the user.
  await laptop.goOffline()
  await share.open()
  await dialog.shows('请连上网络后再试')
  link.failFor = null
  await laptop.goOnline()
  await sync.says('已保存')
  await dialog.shows('请连上网络后再试')
  await dialog.close()
  await share.open()
  await share.shows('邀请和成员')
})
