import { mkdtempSync } from 'node:fs'
import { join } from 'node:path'
import * as fc from 'fast-check'
import { expect } from 'vitest'
import { scenario } from '../../harness/cases.ts'
import { tempFolder } from '../../harness/tempFolder.ts'
import { freshDevice } from '../../unit/sync/device.ts'
import { backupsOnDisk, expectOnlyOwnRotation } from './backupsOnDisk.ts'
import { Office } from './office.ts'
import { committeeOn, restore, STEPS, work } from './steps.ts'

const STEP_COUNT = 80

const turn = fc.record({
  name: fc.constantFrom(
    ...Object.entries(STEPS).flatMap(([name, { weight }]) => Array<string>(weight).fill(name)),
  ),
  computer: fc.nat(1),
  pick: fc.nat(1_000),
})

async function play(office: Office, seed: number): Promise<void> {
  for (const [index, computer] of office.computers.entries()) {
    await work(office, computer)
    office.sticks[index]?.moveTo(computer.drive)
    if (index > 0) continue
    await office.devices.join(computer)
    await computer.backups.runNow()
  }
  for (const { name, computer: index, pick } of await fc.sample(fc.noBias(turn), {
    seed,
    numRuns: STEP_COUNT,
  })) {
    const [step, computer] = [STEPS[name], office.computers[index]]
    if (step === undefined || computer === undefined) throw new Error(`no ${name} on computer ${index}`)
    office.clock += 60_000
    const before = backupsOnDisk(office)
    await step.run(office, computer, pick)
    const after = backupsOnDisk(office)
    expectOnlyOwnRotation(before, after, step.backsUp ? await committeeOn(computer) : null)
    for (const { name: stick, chosenBy } of office.sticks)
      expect(after.filter(({ place, committee }) => place === stick && !chosenBy.has(committee))).toEqual([])
  }
  const left = backupsOnDisk(office)
  expect(left).not.toEqual([])
  for (const backup of left) await restore(office, mkdtempSync(join(office.root, 'trial-')), backup)
  for (const fault of office.faults) expect(fault).toMatchObject({ code: 'UNKNOWN_FOLDER' })
}

scenario({
  title:
    '[O8][J13][L10][L11] among restores, lost databases, swapped sticks, deleted plans and new addresses, backups survive and devices lose nothing in silence',
  test: 1,
  limit: 120_000,
  soak: 1_000,
  async run(seed) {
    freshDevice()
    const office = new Office(tempFolder())
    await play(office, seed).finally(() => office.close())
  },
})
