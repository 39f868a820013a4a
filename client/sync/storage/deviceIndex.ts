/**
 * The device's users and, per user, opened plans and pending creations. If the store fails, the lists are empty.
 */
import type { CommitteeId, PlanId, UserId } from '#shared/plan/ids.ts'
import type { RefusalCode } from '#shared/plan/validation/refusals.ts'
import { mayCreatePlan } from '#shared/record/permissions.ts'
import type { Stage } from '#shared/record/roles.ts'
import { Account, Me, type PlanRow } from '#shared/wire/api.ts'
import { Idb, requestResult } from './idb.ts'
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

const indexes = new Map<UserId, Idb>()

function indexOf(user: UserId): Idb {
  let index = indexes.get(user)
  if (index === undefined) {
    index = new Idb(indexName(user), (db) => {
      db.createObjectStore('plans', { keyPath: 'plan' })
      db.createObjectStore('created', { keyPath: 'plan' })
    })
    indexes.set(user, index)
  }
  return index
}

const unlessBroken = <T>(reading: Promise<T>, otherwise: T): Promise<T> =>
  reading.catch((cause: unknown) => {
    console.warn('device index:', cause)
    return otherwise
  })

const accountsIn = (me: Me | undefined): Account[] =>
  me === undefined ? [] : [Account.parse(me), ...(me.others ?? [])]

const readStranded = async (current: IDBObjectStore): Promise<Account[]> =>
  Account.array().safeParse(await requestResult<unknown>(current.get('stranded'))).data ?? []

/** Whether this is not the server, or not the history of its data, that signed the user in. */
export const isOtherServer = (me: Me, server: Pick<Me, 'epoch' | 'installation'>): boolean =>
  me.epoch !== server.epoch || (me.installation ?? server.installation) !== server.installation

/** Accounts on a server that another has replaced at this address. Their plans stay on offer until a sign-out. */
export const strandedAccounts = (): Promise<Account[]> =>
  unlessBroken(
    device.run('readonly', 'current', (tx) => readStranded(tx.objectStore('current'))),
    [],
  )

/** Caches the signed-in user for offline starts. */
export const saveMe = (me: Me): Promise<void> =>
  unlessBroken(
    device.run('readwrite', ['people', 'current'], async (tx) => {
      const current = tx.objectStore('current')
      const before = Me.safeParse(await requestResult<unknown>(current.get('me'))).data
      const left = before !== undefined && isOtherServer(before, me) ? accountsIn(before) : []
      const stranded = new Map([...(await readStranded(current)), ...left].map((one) => [one.user.id, one]))
      for (const { user } of accountsIn(me)) stranded.delete(user.id)
      current.put([...stranded.values()], 'stranded')
      const person: DeviceUser = { user: me.user.id, name: me.user.name }
      tx.objectStore('people').put(person)
      current.put(me, 'me')
      current.delete('ended')
    }),
    undefined,
  )

/** The person last signed in here, or null. */
export const savedMe = (): Promise<Me | null> =>
  unlessBroken(
    device.run('readonly', 'current', async (tx) => {
      const me = Me.safeParse(await requestResult<unknown>(tx.objectStore('current').get('me')))
      return me.success ? me.data : null
    }),
    null,
  )

/** Deliberate sign-out: clears the cached user. `epoch` is the server's, if it has told. */
export const clearMe = (epoch?: string): Promise<void> =>
  unlessBroken(
    device.run('readwrite', ['people', 'current'], async (tx) => {
      const me = Me.safeParse(await requestResult<unknown>(tx.objectStore('current').get('me'))).data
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
    }),
    undefined,
  )

/** Session ended by the server: like `clearMe`, but records whose it was. */
export const endSession = (): Promise<void> =>
  unlessBroken(
    device.run('readwrite', 'current', async (tx) => {
      const current = tx.objectStore('current')
      const me = Me.safeParse(await requestResult<unknown>(current.get('me')))
      current.delete('me')
      if (me.success) current.put({ user: me.data.user.id, name: me.data.user.name }, 'ended')
    }),
    undefined,
  )

/** The user whose session the server ended, if nobody has signed in since. */
export const expiredUser = (): Promise<DeviceUser | null> =>
  unlessBroken(
    device.run(
      'readonly',
      'current',
      async (tx) =>
        (await requestResult(tx.objectStore('current').get('ended') as IDBRequest<DeviceUser | undefined>)) ??
        null,
    ),
    null,
  )

export const deviceUsers = (): Promise<DeviceUser[]> =>
  unlessBroken(
    device.run('readonly', 'people', (tx) =>
      requestResult(tx.objectStore('people').getAll() as IDBRequest<DeviceUser[]>),
    ),
    [],
  )

export const saveKnownPlan = (user: UserId, plan: KnownPlan): Promise<void> =>
  unlessBroken(
    indexOf(user).run('readwrite', 'plans', async (tx) => {
      const plans = tx.objectStore('plans')
      const known = await requestResult(plans.get(plan.plan) as IDBRequest<KnownPlan | undefined>)
      plans.put({ ...known, ...plan })
    }),
    undefined,
  )

export const knownPlans = (user: UserId): Promise<KnownPlan[]> =>
  unlessBroken(
    indexOf(user).run('readonly', 'plans', (tx) =>
      requestResult(tx.objectStore('plans').getAll() as IDBRequest<KnownPlan[]>),
    ),
    [],
  )

export const deleteKnownPlan = (user: UserId, plan: PlanId): Promise<void> =>
  unlessBroken(
    indexOf(user).run('readwrite', 'plans', async (tx) => {
      tx.objectStore('plans').delete(plan)
    }),
    undefined,
  )

/** Stores a pending creation without overwriting an existing one. Rejects if the store fails. */
export const saveCreation = (user: UserId, creation: Creation): Promise<void> =>
  indexOf(user).run('readwrite', 'created', async (tx) => {
    const created = tx.objectStore('created')
    if ((await requestResult<unknown>(created.get(creation.plan))) === undefined) created.put(creation)
  })

/** Rejects if the store fails. */
export const readCreation = (user: UserId, plan: PlanId): Promise<Creation | null> =>
  indexOf(user).run(
    'readonly',
    'created',
    async (tx) =>
      (await requestResult(tx.objectStore('created').get(plan) as IDBRequest<Creation | undefined>)) ?? null,
  )

export const creationOf = (user: UserId, plan: PlanId): Promise<Creation | null> =>
  unlessBroken(readCreation(user, plan), null)

export const pendingCreations = (user: UserId): Promise<Creation[]> =>
  unlessBroken(
    indexOf(user).run('readonly', 'created', (tx) =>
      requestResult(tx.objectStore('created').getAll() as IDBRequest<Creation[]>),
    ),
    [],
  )

/** Removes a confirmed creation (`null`), or records its refusal. */
export const settleCreation = (user: UserId, plan: PlanId, refused: RefusalCode | null): Promise<void> =>
  unlessBroken(
    indexOf(user).run('readwrite', 'created', async (tx) => {
      const created = tx.objectStore('created')
      if (refused === null) {
        created.delete(plan)
        return
      }
      const creation = await requestResult(created.get(plan) as IDBRequest<Creation | undefined>)
      if (creation !== undefined) created.put({ ...creation, refused })
    }),
    undefined,
  )
