/**
 * `npm run bench -- month [--release DIR]`: the database after a simulated month of editing through the relay, beside
 * that of a checkout of an earlier release. Each checkout runs its own relay and store, on one virtual clock.
 */
import { mkdtempSync, rmSync, statSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { pathToFileURL } from 'node:url'
import type { WebSocket } from 'ws'
import * as Y from 'yjs'
import type * as RelayModule from '../../server/relay/relay.ts'
import type * as Materialize from '../../server/store/history/materialize.ts'
import type * as Connection from '../../server/store/sqlite/connection.ts'
import { DAY_MS, HOUR_MS } from '#shared/plan/calendar/durations.ts'
import type { PlanId } from '#shared/plan/ids.ts'
import { BODY } from '#shared/text/schema.ts'
import type * as InProcess from '../harness/inProcessRelay.ts'
import type * as Members from '../harness/members.ts'
import { Writer } from '../harness/merge/words.ts'
import { Client, paragraphOf, ready } from '../harness/rawClient.ts'
import { firstUpdate, newPlanId } from '../harness/relayProcess.ts'
import type * as Stores from '../harness/store.ts'
import { paragraphsOf } from './ageHistory.ts'
import { breaksLimit, sized } from './quick.ts'
import { textOf } from './typing.ts'

const DAYS = sized(30, 2)
const SITTINGS_PER_DAY = 3
const EDITS_PER_SITTING = sized(25, 3)
const AUTHORS = 5
const KEY_MS = 1_000
const START = Date.UTC(2026, 0, 8, 1)
const MAX_RATIO = 1.25

/** One edit. It yields after each key. */
function* randomEdit(doc: Y.Doc, random: Writer, id: string): Generator<void> {
  const [body, paragraphs] = [doc.getXmlFragment(BODY), paragraphsOf(doc)]
  const kind = random.between(1, 10)
  let text = random.oneOf(paragraphs)
  if (kind === 1) return yield body.delete(random.between(1, body.length - 1))
  if (kind === 2) return yield text.delete(random.between(0, text.length >> 1), text.length >> 2)
  if (kind === 3) {
    const paragraph = paragraphOf('')
    paragraph.setAttribute('id', id)
    yield body.insert(random.between(1, body.length), [paragraph])
    const first = paragraph.get(0)
    if (first instanceof Y.XmlText) text = first
  }
  let cursor = random.between(0, text.length)
  for (let words = random.between(2, 8); words > 0; words--) {
    // An input method shows letters until the word is chosen.
    for (const [offset, letter] of Array.from('ghui').entries()) yield text.insert(cursor + offset, letter)
    yield doc.transact(() => {
      text.delete(cursor, 4)
      text.insert(cursor, random.oneOf(['工会', '组织', '职工', '开展', '活动', '培训', '慰问', '经费']))
    })
    cursor += 2
    if (random.between(1, 8) === 1) yield text.delete(--cursor, 1)
  }
}

type Result = { updates: number; versions: number; bytes: number }

async function simulate(root: string): Promise<Result> {
  const load = <Module>(path: string): Promise<Module> => import(pathToFileURL(resolve(root, path)).href)
  const { SqliteConnection, databaseFile } = await load<typeof Connection>(
    'server/store/sqlite/connection.ts',
  )
  const { materializeVersions } = await load<typeof Materialize>('server/store/history/materialize.ts')
  const { Relay } = await load<typeof RelayModule>('server/relay/relay.ts')
  const { MemorySocket } = await load<typeof InProcess>('test/harness/inProcessRelay.ts')
  const { addCommittee, addMember } = await load<typeof Members>('test/harness/members.ts')
  const { storeOn } = await load<typeof Stores>('test/harness/store.ts')
  const { SCHEMA_VERSION } = await load<{ SCHEMA_VERSION: number }>('shared/text/schema.ts')

  const folder = mkdtempSync(join(tmpdir(), 'gongni-month-'))
  const db = new SqliteConnection(folder)
  const store = storeOn(db)
  let clock = START
  const due = new Set<PlanId>()
  const relay = new Relay({
    store: store.forRelay,
    compactor: { compact: (plan) => void due.add(plan) },
    epoch: 'epoch',
    now: () => clock,
    onFault: (cause) => console.error(cause),
  })
  const committee = addCommittee(db, clock)
  const members = Array.from({ length: AUTHORS }, () =>
    addMember(db, committee, 'member', { at: clock, expires: START + 99 * DAY_MS }),
  )
  const random = new Writer(1)
  const [plan, { user: author, session }] = [newPlanId(), random.oneOf(members)]
  const first = new Uint8Array(Buffer.from(firstUpdate(textOf(100)), 'base64'))
  await store.transaction(() =>
    store.plans.create({ id: plan, committee, author, first, at: clock, session }),
  )

  for (let sitting = 0; sitting < DAYS * SITTINGS_PER_DAY; sitting++) {
    clock =
      START + Math.floor(sitting / SITTINGS_PER_DAY) * DAY_MS + (sitting % SITTINGS_PER_DAY) * 3 * HOUR_MS
    const doc = new Y.Doc()
    doc.clientID = 2 ** 30 + sitting
    // It implements only the part of WebSocket that the client uses.
    const socket = new MemorySocket(
      relay,
      plan,
      random.oneOf(members),
      SCHEMA_VERSION,
    ) as unknown as WebSocket
    const client = await ready(new Client(socket, doc))
    for (let edit = 0; edit < EDITS_PER_SITTING; edit++)
      for (const _key of randomEdit(doc, random, `month-${sitting}-${edit}`)) {
        clock += KEY_MS
        await client.until(() => client.acked === client.sent || client.closed !== null)
        if (client.closed !== null || client.refused.length > 0) throw new Error('the relay refused an edit')
      }
    client.close()
    await materializeVersions(store, plan, clock)
    if (due.delete(plan)) await store.texts.compact(plan, clock)
  }

  const [updates, { length: versions }] = [await store.log.head(plan), await store.versions.list(plan)]
  await relay.close()
  await store.maintenance.close()
  const bytes = statSync(databaseFile(folder)).size
  rmSync(folder, { recursive: true })
  return { updates, versions, bytes }
}

export async function month({ release }: { release?: string }): Promise<void> {
  const sizes: number[] = []
  for (const root of [join(import.meta.dirname, '../..'), ...(release === undefined ? [] : [release])]) {
    const { updates, versions, bytes } = await simulate(root)
    console.log(
      `${sizes.length === 0 ? 'this checkout' : root}: ${updates} log rows, ${versions} versions, ${bytes} bytes`,
    )
    sizes.push(bytes)
  }
  const [own = 0, earlier] = sizes
  if (earlier === undefined) return
  console.log(`ratio: ${(own / earlier).toFixed(3)} (limit: ${MAX_RATIO})`)
  if (breaksLimit(own / earlier > MAX_RATIO)) throw new Error('the database is too large')
}
