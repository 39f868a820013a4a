import type { Page } from 'playwright-core'
import { expect, test } from 'vitest'
import { adopt, openBallot } from '../harness/adoption.ts'
import { YEAR_PLAN } from '../harness/progress.ts'
import { MovePages } from '../pages/move.ts'
import { backend, mount, mountPath } from './harness/mount.ts'
import { asChair } from './harness/setup.ts'

const NO_MORE_EDITS = '这里不再接受修改。请回首页'

/** The page is led to the new address, and its user goes back. */
async function moveUnder(page: Page): Promise<void> {
  await asChair('PUT', '/committee/move', { to: 'https://plan.example.org' })
  await new MovePages(page).address.waitFor()
  await page.goBack()
}

test('[O10] during a move, a ballot does not promise to be sent', async () => {
  const [chair, id] = [await backend().user('chair'), await backend().createPlan(YEAR_PLAN)]
  await openBallot(chair, id, [chair])
  const plan = await mountPath(`/plan/${id}`)
  await plan.shows('已保存')
  await moveUnder(plan.page)
  await plan.adoption.vote('同意')
  expect(await plan.adoption.outboxNote.innerText()).toContain(NO_MORE_EDITS)
})

test('[soak][O10] during a move, nor does the form that starts a vote', async () => {
  const plan = await mount(YEAR_PLAN)
  await moveUnder(plan.page)
  await plan.adoption.openRecordForm()
  expect(await plan.adoption.form.root.innerText()).toContain(NO_MORE_EDITS)
  expect(await plan.adoption.form.text('联网后自动').count()).toBe(0)
})

test('[soak][O10] during a move, a progress report waits for a recovery file', async () => {
  const id = await backend().createPlan(YEAR_PLAN.replace('2026', '2024'))
  await adopt(await backend().user('chair'), id)
  const { progress, page } = await mountPath(`/plan/${id}/progress`)
  await progress.selectAll.waitFor()
  await moveUnder(page)
  await progress.selectAll.check()
  await progress.click('记为按计划完成')
  expect(await progress.pendingNote.textContent()).toContain('不会自动同步，要用恢复文件带过去')
})
