import { expect, test } from 'vitest'
import { PlanId } from '#shared/plan/ids.ts'
import { SCHOOL_YEAR } from '../fixtures/plans.ts'
import { fullStack } from '../harness/fullStack.ts'
import { textFor } from '../harness/testServer.ts'

const { chair, member, newDevice } = await fullStack()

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
