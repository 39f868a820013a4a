import readExcelFile from 'read-excel-file/node'
import { expect, test } from 'vitest'
import { expectAccessible } from '../../../harness/axe.ts'
import { fullStack } from '../../../harness/fullStack.ts'
import { Person } from '../../../harness/relayProcess.ts'
import { releasedJson, startOnReleased } from '../../../harness/released.ts'

const { newDevice } = await fullStack()

test('[O5] after an upgrade from 0.5, a year and its table keep their budgets', async () => {
  const { plans, chair } = releasedJson('087eeb9', 'kept.json')
  const server = await startOnReleased('087eeb9', 'kept.sqlite')
  const desk = await newDevice(new Person(server, chair.cookie, chair.me))
  const { progress, table } = desk

  await desk.goto(`/plan/${plans.stated}/progress`)
  await progress.card('30,000 / 50,000 元').waitFor()
  await expectAccessible(progress)

  await desk.openPlan(plans.misread)
  await table.openTab()
  await expect.poll(() => table.total.textContent()).toContain('5,600元')
  const [sheet] = await readExcelFile(await desk.materials.downloadTasks('Excel'))
  expect(sheet?.data.join()).toMatch(/更正：按原文应为4000元.*5600/u)
})
