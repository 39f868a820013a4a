/** Who may send what to which plan, before and after it is taken from them: not one byte reaches the log that should not. */
import * as fc from 'fast-check'
import * as encoding from 'lib0/encoding'
import { afterAll, beforeAll, expect } from 'vitest'
import * as Y from 'yjs'
import { createApiToken, revokeApiToken } from '../../server/people/apiTokens.ts'
import type { PlanId } from '../../shared/plan/ids.ts'
import type { Role } from '../../shared/record/roles.ts'
import { BODY } from '../../shared/text/schema.ts'
import { MESSAGE, SYNC } from '../../shared/wire/messages.ts'
import { SCHOOL_YEAR } from '../fixtures/plans.ts'
import { scenario } from '../harness/cases.ts'
import { beside, count, type TestServer, startTestServer, TIRELESS } from '../harness/testServer.ts'
import { addCommittee } from '../harness/members.ts'
import { paragraphOf, RawClient } from '../harness/rawClient.ts'
import { newPlanId, Person } from '../harness/relayProcess.ts'
import { storeOn } from '../harness/store.ts'
import { freshUpdate } from '../harness/writing.ts'

let fixture: TestServer
let people: Record<Role, Person>
/** Makes every plan and sends nothing: whoever forges, the chair too, forges this person's id. */
let victim: Person
beforeAll(async () => {
  fixture = await startTestServer({ ...TIRELESS, GONGNI_SOCKETS_PER_SESSION: '100' })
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

/** A paragraph under the id of whoever made the plan, at its next clock. */
function underForeignId(doc: Y.Doc): Uint8Array {
  const forged = new Y.Doc()
  Y.applyUpdate(forged, Y.encodeStateAsUpdate(doc))
  forged.clientID = Math.max(...doc.store.clients.keys())
  const before = Y.encodeStateVector(forged)
  forged.getXmlFragment(BODY).insert(0, [paragraphOf('冒名')])
  return Y.encodeStateAsUpdate(forged, before)
}

/** Deletes the nth block and writes nothing, so that it comes under no client id. */
function deletion(doc: Y.Doc, nth: number): Uint8Array {
  const own = new Y.Doc()
  Y.applyUpdate(own, Y.encodeStateAsUpdate(doc))
  own.getXmlFragment(BODY).delete(nth)
  return Y.encodeStateAsUpdate(own, Y.encodeStateVector(doc))
}

/** Every type of message, ours to them included; `writes` says that the log takes it of those who may write. */
const MESSAGES: { what: string; writes?: true; frame: (doc: Y.Doc) => Uint8Array }[] = [
  { what: 'question', frame: () => syncOf(SYNC.step1, Uint8Array.of(0)) },
  { what: 'answer', writes: true, frame: (doc) => syncOf(SYNC.step2, freshUpdate(doc, '答')) },
  { what: 'update', writes: true, frame: (doc) => syncOf(SYNC.update, freshUpdate(doc, '改')) },
  { what: 'deleting answer', writes: true, frame: (doc) => syncOf(SYNC.step2, deletion(doc, 3)) },
  { what: 'deletion', writes: true, frame: (doc) => syncOf(SYNC.update, deletion(doc, 4)) },
  { what: 'forgery', frame: (doc) => syncOf(SYNC.update, underForeignId(doc)) },
  { what: 'known', frame: (doc) => syncOf(SYNC.update, Y.encodeStateAsUpdate(doc)) },
  { what: 'no step', frame: (doc) => syncOf(3, freshUpdate(doc, '无')) },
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

/** Somebody who connects: a person, or a script with a token. */
type Caller = { person: Person; bearer?: string }

/** Connections of one caller to one plan, as many as there are messages; those that were turned away are closed. */
const connections = ({ person, bearer }: Caller, plan: PlanId): Promise<RawClient[]> =>
  Promise.all(
    MESSAGES.map(async () => {
      const client = new RawClient(person, plan, bearer === undefined ? {} : { bearer })
      await client.until(() => client.closed !== null || (client.synced && client.resyncs > 0))
      return client
    }),
  )

/** Sends each message on a connection of its own, in the order of these places, and waits until all are dealt with. */
async function sendAll(clients: readonly RawClient[], order: readonly number[]): Promise<void> {
  for (const place of order) {
    const [client, message] = [clients[place], MESSAGES[place]]
    if (client?.closed === null && message !== undefined) client.raw(message.frame(client.doc))
  }
  for (const client of clients) {
    client.synced = false
    client.askAll()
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

/** A script's way in to this one plan. */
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
/** Who writes where, by session or by token. Written out: the server's own rule is what is tried. */
const WRITERS: Record<Place, readonly Role[]> = {
  draft: ['chair', 'member'],
  consultation: ['chair', 'member'],
  ballot: [],
  deleted: [],
  unknown: [],
  'of another committee': [],
  'of another token': [],
}
/** Every role, by session and by token, and nobody, at every kind of plan. */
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

/** How many of the messages this caller's plan takes into its log. */
const rowsOf = ({ role, place }: Case): number =>
  role !== null && WRITERS[place].includes(role) ? MESSAGES.filter(({ writes }) => writes).length : 0

const orderOf = (seed: number): number[] =>
  fc.sample(
    fc.shuffledSubarray([...MESSAGES.keys()], { minLength: MESSAGES.length, maxLength: MESSAGES.length }),
    { seed, numRuns: 1 },
  )[0] ?? []

const nobody = (): Person => new Person(fixture.server, '', fixture.chair.me)

scenario({
  title: `[P6][W6][W7][H8] each of ${MESSAGES.length} kinds of message by each role, by session and by token, at each kind of plan: the log grows by what may be written and by nothing else`,
  test: 1,
  soak: 300,
  run: async (seed) => {
    for (const one of CASES) {
      const { role, byToken, place } = one
      const plan = await planAt(place)
      const caller: Caller =
        role === null
          ? { person: nobody() }
          : byToken
            ? await makeToken(role, place === 'of another token' ? await planAt('draft') : plan)
            : { person: people[role] }
      const clients = await connections(caller, plan)
      const [rows, bytes] = logged()
      await sendAll(clients, orderOf(seed))
      const [rowsAfter, bytesAfter] = logged()
      expect([one, rowsAfter - rows]).toEqual([one, rowsOf(one)])
      if (rowsOf(one) === 0) expect(bytesAfter).toBe(bytes)
      else expect([one, clients[FORGERY]?.refused]).toMatchObject([one, [{ code: 'foreign-client-id' }]])
      for (const client of clients) client.close()
    }
  },
})

/** Ways in which writing is taken from a caller who has it. */
const ENDINGS = ['demoted', 'removed', 'signed out', 'token revoked', 'frozen', 'deleted'] as const

scenario({
  title:
    '[P6][W6][H3][H8] what was taken away while messages were on their way: whatever is sent from then on, on open connections and on new ones, not one byte of it is in the log',
  test: 1,
  soak: 300,
  run: async (seed) => {
    const { chair } = fixture
    const order = orderOf(seed)
    for (const ending of ENDINGS) {
      const plan = await planAt('draft')
      const person = await chair.bring('member', `成员${seed}${ending}`)
      const script = await makeToken('member', plan)
      const caller: Caller = ending === 'token revoked' ? script : { person }
      const path = `/members/${person.me.user.id}`
      const [early, late] = [await connections(caller, plan), await connections(caller, plan)]
      const closed = [...early, ...late].flatMap((client) => client.closed ?? [])
      expect(closed).toEqual([])
      const underWay = sendAll(early, order)
      if (ending === 'demoted') await chair.request('PATCH', path, { role: 'reader' })
      else if (ending === 'removed') await chair.request('DELETE', path)
      else if (ending === 'signed out') await person.request('POST', '/logout')
      else if (ending === 'token revoked') await script.revoke()
      else if (ending === 'frozen') await setPlan(plan, 'stage', 'ballot')
      else await setPlan(plan, 'deleted_at', 1)
      await underWay
      const before = logged()
      await sendAll(late, order)
      const afresh = await connections(caller, plan)
      await sendAll(afresh, order)
      expect([ending, logged()]).toEqual([ending, before])
      for (const client of [...early, ...late, ...afresh]) client.close()
    }
  },
})
