/**
 * The device's users and, per user, opened plans and pending creations. If the store fails, the lists are empty.
 */
import type { CommitteeId, PlanId, UserId } from '#shared/plan/ids.ts'
import { memoize } from '#shared/plan/lib/memoize.ts'
import type { RefusalCode } from '#shared/plan/validation/refusals.ts'
import { mayCreatePlan } from '#shared/record/permissions.ts'
import type { Stage } from '#shared/record/roles.ts'
import { Account, Me, type PlanRow } from '#shared/wire/api.ts'
import { getEntries, getEntry, Idb, type StoreWork } from './idb.ts'
import { deviceName, indexName } from './names.ts'

export type DeviceUser = {
  user: UserId
  name: string
  /** Their committee, after a deliberate sign-out. */
  signedOutOf?: CommitteeId
  /** The server's epoch at that time; null for somebody who cannot have written what another epoch lacks. */
  savedIn?: string | null | undefined
}

/** What a restore did to a plan: the server lacks it, or has it but no longer shows it to this user. */
export type Absence = 'missing' | 'hidden'

/** A cached entry for the offline home page. */
export type KnownPlan = {
  plan: PlanId
  title: string | null
  stage: Stage
  openedAt: number
  /** From the server's last list. */
  period?: PlanRow['period']
  absence?: Absence | undefined
  /** The last background copy: the text's log position, the stage, and the time. */
  copied?: { seq: number; stage?: Stage; at: number } | undefined
}

/** A plan created here whose creation the server has not confirmed; `first` never changes (RULES L4). */
export type Creation = {
  plan: PlanId
  first: Uint8Array
  title: string | null
  createdAt: number
  refused: RefusalCode | null
}

const device = new Idb(deviceName(), (db) => {
  db.createObjectStore('people', { keyPath: 'user' })
  db.createObjectStore('current')
})

const indexOf = memoize(
  (user: UserId) =>
    new Idb(indexName(user), (db) => {
      db.createObjectStore('plans', { keyPath: 'plan' })
      db.createObjectStore('created', { keyPath: 'plan' })
    }),
)

function logWarning(cause: unknown): undefined {
  console.warn('device index:', cause)
}

/** Undefined if the store fails. */
const read = <T>(db: Idb, store: string, work: StoreWork<T>): Promise<T | undefined> =>
  db.inStore('readonly', store, work).catch(logWarning)

const readList = async <T>(db: Idb, store: string): Promise<T[]> =>
  (await read(db, store, getEntries<T>)) ?? []

const write = (db: Idb, store: string, work: StoreWork<void>): Promise<void> =>
  db.inStore('readwrite', store, work).catch(logWarning)

const readMe = async (current: IDBObjectStore): Promise<Me | undefined> =>
  Me.safeParse(await getEntry(current, 'me')).data

const accountsIn = (me: Me | undefined): Account[] =>
  me === undefined ? [] : [Account.parse(me), ...(me.others ?? [])]

const readStranded = async (current: IDBObjectStore): Promise<Account[]> =>
  Account.array().safeParse(await getEntry(current, 'stranded')).data ?? []

/** Whether this is not the server, or not the history of its data, that signed the user in. */
export const isOtherServer = (me: Me, server: Pick<Me, 'epoch' | 'installation'>): boolean =>
  me.epoch !== server.epoch || (me.installation ?? server.installation) !== server.installation

/** Accounts on a server that another has replaced at this address. Their plans stay on offer until a sign-out. */
export const strandedAccounts = async (): Promise<Account[]> =>
  (await read(device, 'current', readStranded)) ?? []

/** Caches the signed-in user for offline starts. */
export const saveMe = (me: Me): Promise<void> =>
  device
    .run('readwrite', ['people', 'current'], async (tx) => {
      const current = tx.objectStore('current')
      const before = await readMe(current)
      const left = before !== undefined && isOtherServer(before, me) ? accountsIn(before) : []
      const stranded = new Map([...(await readStranded(current)), ...left].map((one) => [one.user.id, one]))
      for (const { user } of accountsIn(me)) stranded.delete(user.id)
      current.put([...stranded.values()], 'stranded')
      const person: DeviceUser = { user: me.user.id, name: me.user.name }
      tx.objectStore('people').put(person)
      current.put(me, 'me')
      current.delete('ended')
    })
    .catch(logWarning)

/** The person last signed in here, or null. */
export const savedMe = async (): Promise<Me | null> => (await read(device, 'current', readMe)) ?? null

/** Deliberate sign-out: clears the cached user. `epoch` is the server's, if it has told. */
export const clearMe = (epoch?: string): Promise<void> =>
  device
    .run('readwrite', ['people', 'current'], async (tx) => {
      const me = await readMe(tx.objectStore('current'))
      const stranded = await readStranded(tx.objectStore('current'))
      // The accounts of a server that was replaced keep everything.
      const saved = me === undefined || (epoch ?? me.epoch) !== me.epoch ? [] : accountsIn(me)
      const savedIn = new Map(
        saved.map(({ user, role }) => [user.id, mayCreatePlan(role) ? me?.epoch : null]),
      )
      for (const { user, committee } of [...accountsIn(me), ...stranded])
        tx.objectStore('people').put({
          user: user.id,
          name: user.name,
          signedOutOf: committee.id,
          savedIn: savedIn.get(user.id),
        } satisfies DeviceUser)
      tx.objectStore('current').clear()
    })
    .catch(logWarning)

/** Session ended by the server: like `clearMe`, but records whose it was. */
export const endSession = (): Promise<void> =>
  write(device, 'current', async (current) => {
    const me = await readMe(current)
    current.delete('me')
    if (me !== undefined) current.put({ user: me.user.id, name: me.user.name }, 'ended')
  })

/** The user whose session the server ended, if nobody has signed in since. */
export const expiredUser = async (): Promise<DeviceUser | null> =>
  (await read(device, 'current', (current) => getEntry<DeviceUser>(current, 'ended'))) ?? null

export const deviceUsers = (): Promise<DeviceUser[]> => readList(device, 'people')

export const saveKnownPlan = (user: UserId, plan: KnownPlan): Promise<void> =>
  write(indexOf(user), 'plans', async (plans) => {
    plans.put({ ...(await getEntry<KnownPlan>(plans, plan.plan)), ...plan })
  })

export const knownPlans = (user: UserId): Promise<KnownPlan[]> => readList(indexOf(user), 'plans')

export const deleteKnownPlan = (user: UserId, plan: PlanId): Promise<void> =>
  write(indexOf(user), 'plans', (plans) => void plans.delete(plan))

/** Stores a pending creation without overwriting an existing one. Rejects if the store fails. */
export const saveCreation = (user: UserId, creation: Creation): Promise<void> =>
  indexOf(user).inStore('readwrite', 'created', async (created) => {
    if ((await getEntry(created, creation.plan)) === undefined) created.put(creation)
  })

/** Rejects if the store fails. */
export const readCreation = async (user: UserId, plan: PlanId): Promise<Creation | null> =>
  (await indexOf(user).inStore('readonly', 'created', (created) => getEntry<Creation>(created, plan))) ?? null

export const creationOf = async (user: UserId, plan: PlanId): Promise<Creation | null> =>
  (await readCreation(user, plan).catch(logWarning)) ?? null

export const pendingCreations = (user: UserId): Promise<Creation[]> => readList(indexOf(user), 'created')

/** Removes a confirmed creation (`null`), or records its refusal. */
export const settleCreation = (user: UserId, plan: PlanId, refused: RefusalCode | null): Promise<void> =>
  write(indexOf(user), 'created', async (created) => {
    if (refused === null) return void created.delete(plan)
    const creation = await getEntry<Creation>(created, plan)
    if (creation !== undefined) created.put({ ...creation, refused })
  })
