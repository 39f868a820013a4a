import readExcelFile from 'read-excel-file/node'
import { expect, test } from 'vitest'
import { expectAccessible } from '../../../harness/axe.ts'
import { fullStack } from '../../../harness/fullStack.ts'
import { Person } from '../../../harness/relayProcess.ts'
import { releasedJson, startOnReleased } from '../../../harness/released.ts'

const { newDevice } = await fullStack()

test('[O5] after an upgrade from 0.5, the chair is told that a budget reads differently, and chooses', async () => {
  const { plans, chair } = releasedJson('087eeb9', 'kept.json')
  const server = await startOnReleased('087eeb9', 'kept.sqlite')
  const desk = await newDevice(new Person(server, chair.cookie, chair.me))
  const { progress, table } = desk

  await desk.goto(`/plan/${plans.stated}/progress`)
  await progress.card('30,000 / 50,000 元').waitFor()
  await progress.shows('原先是50,000元，共拟升级后按正文算得10,000元')
  await expectAccessible(progress)
  await progress.click('沿用50,000元')
  await progress.budgetChoice.waitFor({ state: 'detached' })
  await progress.card('30,000 / 50,000 元').click()
  await progress.button('改用10,000元').waitFor()

  await desk.openPlan(plans.misread)
  await table.openTab()
  await expect.poll(() => table.total.textContent()).toContain('5,600元')
  const [sheet] = await readExcelFile(await desk.materials.downloadTasks('Excel'))
  expect(sheet?.data.join()).toMatch(/更正：按原文应为4000元.*5600/u)
  await progress.open()
  await progress.click('改用21,000元')
  await progress.card('3,800 / 21,000 元').waitFor()
  await table.openTab()
  await expect.poll(() => table.total.textContent()).toContain('21,500元')
})
