import { expect, test } from 'vitest'
import { PlanId } from '#shared/plan/ids.ts'
import { SCHOOL_YEAR } from '../fixtures/plans.ts'
import { fullStack } from '../harness/fullStack.ts'
import { primed } from '../harness/office.ts'
import { textFor } from '../harness/testServer.ts'

const { chair, member, newDevice } = await fullStack()

test.for([
  { how: 'on plain http', serviceWorker: false },
  { how: 'with a service worker', serviceWorker: true },
])(
  '[L4][L5][L6][P3] $how, after one visit the app starts offline, keeps edits and new plans, and syncs them later',
  async ({ serviceWorker }) => {
    const plan = await chair.createPlan(SCHOOL_YEAR)
    const laptop = await (await newDevice(member, { serviceWorker })).openPlan(plan)
    const { sync, home, editor } = laptop
    await (serviceWorker ? laptop.installed() : primed(laptop))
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
    if (serviceWorker) await laptop.reload()
    else {
      // The HTTP cache has no page for the new address.
      await laptop.goto('/')
      await laptop.page.locator(`a[href="/plan/${created}"]`).first().click()
    }
    await expect.poll(() => editor.content()).toContain('离线新建的计划')

    await laptop.goOnline()
    await sync.says('已保存')
    expect(await textFor(chair, created)).toContain('离线新建的计划')
    await laptop.openPlan(plan)
    expect(await textFor(chair, plan)).toContain('教工书画展（离线写的）')
  },
)

test('[P3] offline tabs see each other, and a keystroke survives closing its tab at once', async () => {
  const plan = await chair.createPlan(SCHOOL_YEAR)
  const first = await (await newDevice(member)).openPlan(plan)
  await first.restartOffline()
  await first.append('教工书画展', '甲')
  const second = await (await first.newTab()).goto(`/plan/${plan}`)
  await second.append('教工书画展甲', '乙')
  await first.append('教工书画展甲乙', '丙')
  await second.editor.block('教工书画展甲乙丙').waitFor()
  await second.page.close()

  // As a person closes it, who confirms the warning about unsent edits without delay.
  first.page.on('dialog', (dialog) => void dialog.accept())
  const closed = first.page.waitForEvent('close')
  await first.page.keyboard.type('xyz')
  await first.page.close({ runBeforeUnload: true })
  await closed
  const third = await (await first.newTab()).goto(`/plan/${plan}`)
  await third.editor.block('教工书画展甲').waitFor()
  await expect.poll(() => third.editor.block('教工书画展甲').innerText()).toContain('甲乙丙xyz')
})
