/** The access matrix: every message type from every role to every kind of plan, also during a revocation. */
import * as fc from 'fast-check'
import * as encoding from 'lib0/encoding'
import { afterAll, beforeAll, expect } from 'vitest'
import * as Y from 'yjs'
import { createApiToken, revokeApiToken } from '../../server/features/people/apiTokens.ts'
import type { PlanId } from '#shared/plan/ids.ts'
import type { Role } from '#shared/record/roles.ts'
import { BODY } from '#shared/text/schema.ts'
import { MESSAGE, SYNC } from '#shared/wire/messages.ts'
import { SCHOOL_YEAR } from '../fixtures/plans.ts'
import { scenario } from '../harness/cases.ts'
import { beside, count, type TestServer, startTestServer, NO_QUOTAS } from '../harness/testServer.ts'
import { addCommittee } from '../harness/members.ts'
import { paragraphOf, RawClient } from '../harness/rawClient.ts'
import { newPlanId, Person } from '../harness/relayProcess.ts'
import { storeOn } from '../harness/store.ts'
import { freshUpdate } from '../harness/writing.ts'

let fixture: TestServer
let people: Record<Role, Person>
/** Creates every plan and sends nothing. Forged updates use this person's client id. */
let victim: Person
beforeAll(async () => {
  fixture = await startTestServer({ ...NO_QUOTAS, GONGNI_SOCKETS_PER_SESSION: '100' })
  const { chair, member, delegate } = fixture
  people = { chair, member, delegate, reader: await chair.bring('reader', '赵会员') }
  victim = await chair.bring('member', '孙老师')
})
afterAll(() => fixture.server.remove())

function frameOf(type: number, write: (encoder: encoding.Encoder) => void = () => undefined): Uint8Array {
  const encoder = encoding.createEncoder()
  encoding.writeVarUint(encoder, type)
  write(encoder)
  return encoding.toUint8Array(encoder)
}
const syncOf = (step: number, bytes: Uint8Array): Uint8Array =>
  frameOf(MESSAGE.sync, (encoder) => {
    encoding.writeVarUint(encoder, step)
    encoding.writeVarUint8Array(encoder, bytes)
  })

/** An update under the client id of the plan's creator. */
function underForeignId(doc: Y.Doc): Uint8Array {
  const forged = new Y.Doc()
  Y.applyUpdate(forged, Y.encodeStateAsUpdate(doc))
  forged.clientID = Math.max(...doc.store.clients.keys())
  const before = Y.encodeStateVector(forged)
  forged.getXmlFragment(BODY).insert(0, [paragraphOf('冒名')])
  return Y.encodeStateAsUpdate(forged, before)
}

/** A pure deletion, which carries no client id of its sender. */
function deletion(doc: Y.Doc, nth: number): Uint8Array {
  const own = new Y.Doc()
  Y.applyUpdate(own, Y.encodeStateAsUpdate(doc))
  own.getXmlFragment(BODY).delete(nth)
  return Y.encodeStateAsUpdate(own, Y.encodeStateVector(doc))
}

/** Every message type, including server-to-client ones. `writes` marks those that a writer gets logged. */
const MESSAGES: { what: string; writes?: true; frame: (doc: Y.Doc) => Uint8Array }[] = [
  { what: 'sync step 1', frame: () => syncOf(SYNC.step1, Uint8Array.of(0)) },
  { what: 'sync step 2', writes: true, frame: (doc) => syncOf(SYNC.step2, freshUpdate(doc, '答')) },
  { what: 'update', writes: true, frame: (doc) => syncOf(SYNC.update, freshUpdate(doc, '改')) },
  { what: 'deletion in sync step 2', writes: true, frame: (doc) => syncOf(SYNC.step2, deletion(doc, 3)) },
  { what: 'deletion', writes: true, frame: (doc) => syncOf(SYNC.update, deletion(doc, 4)) },
  { what: 'forgery', frame: (doc) => syncOf(SYNC.update, underForeignId(doc)) },
  { what: 'known', frame: (doc) => syncOf(SYNC.update, Y.encodeStateAsUpdate(doc)) },
  { what: 'unknown sync step', frame: (doc) => syncOf(3, freshUpdate(doc, '无')) },
  {
    what: 'awareness',
    frame: (doc) =>
      frameOf(MESSAGE.awareness, (e) =>
        encoding.writeVarUint8Array(e, Uint8Array.of(1, doc.clientID & 127, 1, 2, 123, 125)),
      ),
  },
  ...[
    MESSAGE.queryAwareness,
    MESSAGE.ack,
    MESSAGE.refused,
    MESSAGE.access,
    MESSAGE.record,
    MESSAGE.digest,
    2,
    77,
  ].map((type) => ({
    what: `type ${type}`,
    frame: (doc: Y.Doc) => frameOf(type, (e) => encoding.writeVarUint8Array(e, freshUpdate(doc, '藏'))),
  })),
  { what: 'nothing', frame: () => new Uint8Array() },
]

const FORGERY = MESSAGES.findIndex(({ what }) => what === 'forgery')

/** A person, or a script with a token. */
type Caller = { person: Person; bearer?: string }

/** One connection per message type. Rejected ones are closed. */
const connections = ({ person, bearer }: Caller, plan: PlanId): Promise<RawClient[]> =>
  Promise.all(
    MESSAGES.map(async () => {
      const client = new RawClient(person, plan, bearer === undefined ? {} : { bearer })
      await client.until(() => client.closed !== null || (client.synced && client.resyncs > 0))
      return client
    }),
  )

/** Sends each message on its own connection, and waits until the relay has processed all. */
async function sendAll(clients: readonly RawClient[], order: readonly number[]): Promise<void> {
  for (const place of order) {
    const [client, message] = [clients[place], MESSAGES[place]]
    if (client?.closed === null && message !== undefined) client.raw(message.frame(client.doc))
  }
  for (const client of clients) {
    client.synced = false
    client.requestAll()
  }
  for (const client of clients) await client.until(() => client.closed !== null || client.synced)
}

/** Rows and bytes of the whole log. */
const logged = (): [rows: number, bytes: number] => [
  count(fixture.server, 'SELECT count(*) FROM log'),
  count(fixture.server, 'SELECT sum(length(body)) FROM log'),
]

async function setPlan(
  plan: PlanId,
  column: 'stage' | 'deleted_at' | 'committee',
  value: string | number,
): Promise<void> {
  await beside(fixture.server, (db) => db.run(`UPDATE plans SET ${column} = ? WHERE id = ?`, value, plan))
}

/** An API token for this plan only. */
async function makeToken(
  role: Role,
  plan: PlanId,
): Promise<Caller & { bearer: string; revoke: () => Promise<boolean> }> {
  const { id, token } = await beside(fixture.server, async (db) => {
    const store = storeOn(db)
    const made = await createApiToken(store, fixture.chair.me.committee.id, role, Date.now())
    await store.apiTokens.bind(made.id, plan)
    return made
  })
  const revoke = () => beside(fixture.server, (db) => revokeApiToken(storeOn(db), id, Date.now()))
  return { person: fixture.chair, bearer: token, revoke }
}

type Place = (typeof PLACES)[number] | 'of another token'
type Case = { role: Role | null; byToken: boolean; place: Place }

const ROLES = ['chair', 'member', 'delegate', 'reader'] as const
const PLACES = ['draft', 'consultation', 'ballot', 'deleted', 'unknown', 'of another committee'] as const
/** Spelled out here, so that the test does not depend on the rule it checks. */
const WRITERS: Record<Place, readonly Role[]> = {
  draft: ['chair', 'member'],
  consultation: ['chair', 'member'],
  ballot: [],
  deleted: [],
  unknown: [],
  'of another committee': [],
  'of another token': [],
}
/** Every role by session and by token, and an anonymous caller, for every kind of plan. */
const CASES: Case[] = [
  ...PLACES.flatMap((place) => ROLES.map((role): Case => ({ role, byToken: false, place }))),
  ...[...PLACES, 'of another token' as const].flatMap((place) =>
    (['member', 'reader'] as const).map((role): Case => ({ role, byToken: true, place })),
  ),
  ...PLACES.map((place): Case => ({ role: null, byToken: false, place })),
]

async function planAt(place: Place): Promise<PlanId> {
  if (place === 'unknown') return newPlanId()
  const plan = await victim.createPlan(SCHOOL_YEAR)
  if (place === 'consultation' || place === 'ballot') await setPlan(plan, 'stage', place)
  if (place === 'deleted') await setPlan(plan, 'deleted_at', 1)
  if (place === 'of another committee')
    await setPlan(plan, 'committee', await beside(fixture.server, (db) => addCommittee(db, Date.now())))
  return plan
}

/** The number of log rows that the case should add. */
const expectedRows = ({ role, place }: Case): number =>
  role !== null && WRITERS[place].includes(role) ? MESSAGES.filter(({ writes }) => writes).length : 0

const orderOf = async (seed: number): Promise<number[]> =>
  (
    await fc.sample(
      fc.shuffledSubarray([...MESSAGES.keys()], { minLength: MESSAGES.length, maxLength: MESSAGES.length }),
      { seed, numRuns: 1 },
    )
  )[0] ?? []

const anonymous = (): Person => new Person(fixture.server, '', fixture.chair.me)

scenario({
  title: `[P6][W6][W7][H8] only permitted writes are logged, for ${MESSAGES.length} message types by every role, credential and plan state`,
  test: 1,
  soak: 300,
  run: async (seed) => {
    for (const one of CASES) {
      const { role, byToken, place } = one
      const plan = await planAt(place)
      const caller: Caller =
        role === null
          ? { person: anonymous() }
          : byToken
            ? await makeToken(role, place === 'of another token' ? await planAt('draft') : plan)
            : { person: people[role] }
      const clients = await connections(caller, plan)
      const [rows, bytes] = logged()
      await sendAll(clients, await orderOf(seed))
      const [rowsAfter, bytesAfter] = logged()
      expect([one, rowsAfter - rows]).toEqual([one, expectedRows(one)])
      if (expectedRows(one) === 0) expect(bytesAfter).toBe(bytes)
      else expect([one, clients[FORGERY]?.refused]).toMatchObject([one, [{ code: 'foreign-client-id' }]])
      for (const client of clients) client.close()
    }
  },
})

/** Ways to lose write access. */
const REVOCATIONS = ['demoted', 'removed', 'signed out', 'token revoked', 'frozen', 'deleted'] as const

scenario({
  title: '[P6][W6][H3][H8] after write access is revoked, nothing is logged from open or new connections',
  test: 1,
  soak: 300,
  run: async (seed) => {
    const { chair } = fixture
    const order = await orderOf(seed)
    for (const revocation of REVOCATIONS) {
      const plan = await planAt('draft')
      const person = await chair.bring('member', `成员${seed}${revocation}`)
      const script = await makeToken('member', plan)
      const caller: Caller = revocation === 'token revoked' ? script : { person }
      const path = `/members/${person.me.user.id}`
      const [early, late] = [await connections(caller, plan), await connections(caller, plan)]
      const closed = [...early, ...late].flatMap((client) => client.closed ?? [])
      expect(closed).toEqual([])
      const inFlight = sendAll(early, order)
      if (revocation === 'demoted') await chair.request('PATCH', path, { role: 'reader' })
      else if (revocation === 'removed') await chair.request('DELETE', path)
      else if (revocation === 'signed out') await person.request('POST', '/logout')
      else if (revocation === 'token revoked') await script.revoke()
      else if (revocation === 'frozen') await setPlan(plan, 'stage', 'ballot')
      else await setPlan(plan, 'deleted_at', 1)
      await inFlight
      const before = logged()
      await sendAll(late, order)
      const reopened = await connections(caller, plan)
      await sendAll(reopened, order)
      expect([revocation, logged()]).toEqual([revocation, before])
      for (const client of [...early, ...late, ...reopened]) client.close()
    }
  },
})
