import { expect, onTestFinished, test } from 'vitest'
import { PlanId } from '#shared/plan/ids.ts'
import { SCHOOL_YEAR } from '../fixtures/plans.ts'
import { fullStack } from '../harness/fullStack.ts'
import { scriptWith } from '../harness/scripts.ts'
import { startTestServer, textFor } from '../harness/testServer.ts'

const { chair, member, open, newDevice } = await fullStack()

test('[L4][L5][L6][P3] after one visit the app starts offline, keeps edits and new plans, and syncs them later', async () => {
  const plan = await chair.createPlan(SCHOOL_YEAR)
  const laptop = await (await newDevice(member, { serviceWorker: true })).openPlan(plan)
  const { sync, home, editor } = laptop
  await laptop.installed()
  await laptop.goOffline()
  await sync.says('离线')
  await laptop.append('教工书画展', '（离线写的）')
  await sync.says('离线·待同步 1 处')

  const warning = laptop.page.waitForEvent('dialog').then(async (dialog) => {
    await dialog.accept()
    return dialog.type()
  })
  await laptop.goto('/')
  expect(await warning).toBe('beforeunload')
  await home.openPlan(/青杨路小学工会2026年工作计划/u)
  await editor.block('教工书画展（离线写的）').waitFor()
  await sync.says('离线·待同步 1 处')

  await laptop.back()
  await home.newPlan('空白计划')
  await editor.root.click()
  await laptop.page.keyboard.insertText('离线新建的计划')
  await sync.says(/^离线·待同步/u)
  const created = PlanId.parse(laptop.id)
  await laptop.restartOffline()
  expect(await editor.content()).toContain('离线新建的计划')

  await laptop.goOnline()
  await sync.says('已保存')
  expect(await textFor(chair, created)).toContain('离线新建的计划')
  await laptop.openPlan(plan)
  expect(await textFor(chair, plan)).toContain('教工书画展（离线写的）')
})

test('[L9] without a service worker, panels, dialogs and corrections are prefetched and open offline', async () => {
  const plan = await chair.createPlan('2026年工作计划\n一、工作目标\n1、慰问职工12人次。')
  const laptop = await newDevice(chair)
  const prefetched = ['months-festival', 'comments-refused', 'history-list', 'fix-popup', '.docx,.doc'].map(
    async (text) => (await laptop.page.waitForResponse(scriptWith(text), { timeout: 0 })).finished(),
  )
  await laptop.openPlan(plan)
  const colleague = await open(member, plan)
  await Promise.all(prefetched)
  await laptop.goOffline()
  await laptop.sync.says('离线')

  await laptop.goals.open()
  await laptop.goals.row('慰问职工').root.waitFor()
  await laptop.comments.open()
  await laptop.comments.shows('还没有意见')
  await laptop.history.open()
  await laptop.history.shows('连不上服务器')
  await laptop.check.open()
  await laptop.shows('1 处目标没有写期限')
  await laptop.importDialog.open()
  await laptop.importDialog.textbox.waitFor()
  await laptop.dialog.close()
  await laptop.correctValue('12人次', '15')
  await laptop.editor.readings('15人次').waitFor()
  await laptop.goOnline()
  await colleague.editor.readings('15人次').waitFor()
})

test('[L9] when scripts fail to load, editing goes on: panels arrive with the server, and a dialog says it needs it', async () => {
  const own = await startTestServer()
  onTestFinished(() => own.server.remove())
  const plan = await own.chair.createPlan(SCHOOL_YEAR)
  const laptop = await newDevice(own.chair)
  const { page, sync, share, dialog } = laptop
  const [panelScript, dialogScript] = [scriptWith('months-festival'), scriptWith('对方的身份')]
  const stopped = Promise.withResolvers<void>()
  await page.route(panelScript, (route) => stopped.promise.then(() => route.continue()))
  await page.route(dialogScript, (route) => route.abort('internetdisconnected'))
  const [request] = await Promise.all([page.waitForRequest(panelScript), laptop.goto(`/plan/${plan}`)])
  await laptop.editableText.waitFor()
  await own.server.stop()
  stopped.resolve()
  expect(await request.response()).toBeNull()
  await laptop.append('教工书画展', '（服务器停了）')

  await own.server.start()
  await laptop.months.open()
  await laptop.months.text('（服务器停了）').waitFor()
  await sync.says('已保存')
  expect(await textFor(own.chair, plan)).toContain('（服务器停了）')

  // A dialog is not retried: opening by itself later would interrupt the user.
  await laptop.goOffline()
  await share.open()
  await dialog.shows('请连上网络后再试')
  await page.unroute(dialogScript)
  await laptop.goOnline()
  await sync.says('已保存')
  await dialog.shows('请连上网络后再试')
  await dialog.close()
  await share.open()
  await share.shows('邀请和成员')
})
