/** What can happen in the office. To extend the model, add a step here, and its invariant to office.test.ts. */
import { join } from 'node:path'
import { expect } from 'vitest'
import * as Y from 'yjs'
import { localDate } from '../../../server/lib/localDate.ts'
import { createCommittee } from '../../../server/features/people/founding.ts'
import { createStoredPlan } from '../../../server/features/plans/lifecycle.ts'
import { restoreBackup } from '../../../server/store/backup/restore.ts'
import { databaseFile } from '../../../server/store/sqlite/connection.ts'
import { addPhoto } from '../../harness/backups.ts'
import { firstUpdate, newPlanId } from '../../harness/relayProcess.ts'
import { type Backup, backupsOnDisk, contentOf } from './backupsOnDisk.ts'
import type { Computer, Office } from './office.ts'

const DAY_MS = 86_400_000

type Step = {
  weight: number
  /** Whether the computer's server may write and rotate backups in it. */
  backsUp?: true
  /** `pick` is the step's random number. */
  run: (office: Office, computer: Computer, pick: number) => Promise<void> | void
}

export const committeeOn = async ({ store }: Computer): Promise<string | null> =>
  (await store.committees.list())[0]?.id ?? null

export async function restore(
  office: Office,
  data: string,
  { file, committee, photos }: Backup,
): Promise<void> {
  await restoreBackup(file, data, office.clock, {
    confirm: async () => undefined,
    amend: async () => undefined,
  })
  expect(contentOf(databaseFile(data))).toMatchObject({ committee, photos })
}

export async function work({ clock }: Office, { store }: Computer): Promise<void> {
  // The chair ignores the first-run page's offer to restore.
  if (!(await store.committees.exist()))
    await store.transaction(() => createCommittee(store, { committee: '工会', chair: '王敏' }, clock))
  const [committee] = await store.committees.list()
  const members = committee === undefined ? [] : await store.members.list(committee.id)
  const chair = members.find(({ role }) => role === 'chair')
  if (committee === undefined || chair === undefined) throw new Error('no chair')
  const session = await store.sessions.find(await store.sessions.create(chair.id, committee.id, clock), clock)
  if (session === null) throw new Error('no session')
  const id = newPlanId()
  const update = Buffer.from(firstUpdate('正文'), 'base64')
  const clients = [...Y.parseUpdateMeta(update).to.keys()]
  await createStoredPlan({ store, now: () => clock }, session, id, { update, clients })
  await addPhoto(store, id, 200)
}

async function expectBackedUp(office: Office, computer: Computer): Promise<void> {
  const committee = await committeeOn(computer)
  if (committee === null) return
  const today = backupsOnDisk(office).filter(
    (backup) => backup.committee === committee && backup.day === localDate(new Date(office.clock)),
  )
  const places = today.map(({ place }) => place)
  expect(places).toContain(computer.name)
  if (computer.chosen === null) return
  const stick = office.stickIn(computer)
  const isOwnStick = stick?.chosenBy.has(committee) === true
  expect((await computer.backups.status()).copy?.failure).toBe(isOwnStick ? null : 'missing')
  if (isOwnStick) expect(places).toContain(stick.name)
}

export const STEPS: Record<string, Step> = {
  work: { weight: 3, run: work },
  nextDay: {
    weight: 5,
    backsUp: true,
    async run(office, computer) {
      office.clock += DAY_MS
      computer.backups.start()
      await computer.backups.close()
      await expectBackedUp(office, computer)
    },
  },
  backUpNow: {
    weight: 2,
    backsUp: true,
    async run(office, computer) {
      await computer.backups.runNow()
      await expectBackedUp(office, computer)
    },
  },
  chooseStick: {
    weight: 3,
    backsUp: true,
    async run(office, computer) {
      const [stick, committee] = [office.stickIn(computer), await committeeOn(computer)]
      if (stick === undefined || committee === null) return
      computer.chosen = join(computer.drive, '共拟备份')
      expect(await computer.backups.changeDirectory(computer.chosen)).toMatchObject({ failure: null })
      stick.chosenBy.add(committee)
    },
  },
  swapSticks: {
    weight: 3,
    run(office, computer, pick) {
      office.stickIn(computer)?.moveTo()
      // One time in five, none is plugged in.
      if (pick % 5 > 0) office.sticks[pick % 2]?.moveTo(computer.drive)
    },
  },
  useDevice: { weight: 16, run: ({ devices }, computer, pick) => devices.use(computer, pick) },
  workOffline: { weight: 10, run: ({ devices }, _, pick) => devices.workOffline(pick) },
  hideOrShow: { weight: 4, run: ({ devices }, computer, pick) => devices.hideOrShow(computer, pick) },
  moveAddress: { weight: 4, run: ({ devices }, computer, pick) => devices.moveAddress(computer, pick) },
  offerFalsely: { weight: 3, run: ({ devices }, computer, pick) => devices.offerFalsely(computer, pick) },
  // Without it, the devices would mostly meet strangers.
  restoreForDevices: {
    weight: 3,
    async run(office, computer, pick) {
      const own = backupsOnDisk(office).filter(({ committee }) => committee === office.devices.committee)
      const backup = own[pick % own.length]
      if (backup !== undefined) await computer.whileStopped(() => restore(office, computer.data, backup))
    },
  },
  loseDatabase: { weight: 1, run: (_, computer) => computer.loseDatabase() },
  restore: {
    weight: 2,
    async run(office, computer, pick) {
      const places = new Set([computer.name, office.stickIn(computer)?.name])
      const reachable = backupsOnDisk(office).filter(({ place }) => places.has(place))
      const backup = reachable[pick % reachable.length]
      if (backup !== undefined) await computer.whileStopped(() => restore(office, computer.data, backup))
    },
  },
}
