/**
 * `npm run bench -- age [--sizes 500,5000]`: what a plan's history costs, by its number of updates. The client's sync
 * layer runs in Node on an IndexedDB in memory, against a real server.
 */
import { serialize } from 'node:v8'
import { IDBFactory, IDBKeyRange } from 'fake-indexeddb'
import { WebSocket as NodeSocket } from 'ws'
import * as Y from 'yjs'
import { z } from 'zod'
import { compareTexts } from '../../client/features/history/compareTexts.ts'
import { tracedChange } from '../../client/features/history/tracedChange.ts'
import { newId } from '../../client/lib/newId.ts'
import { loadEngine } from '../../client/sync/merge/loadEngine.ts'
import { SessionManager } from '../../client/sync/session/sessionManager.ts'
import { Replica } from '../../client/sync/session/replica.ts'
import { LocalStore } from '../../client/sync/storage/localStore.ts'
import { openPlanDatabase, readRows, ROWS } from '../../client/sync/storage/rows.ts'
import { docOf } from '../../client/sync/yjs/updates.ts'
import { packSnapshot } from '../../server/store/text/snapshot.ts'
import type { PlanId, UserId } from '#shared/plan/ids.ts'
import { blocksWithImages } from '#shared/text/blocksWithImages.ts'
import { ChangeAuthors } from '#shared/wire/history.ts'
import { foundCommittee, type Person, Server } from '../harness/relayProcess.ts'
import { storedDoc, withStore } from '../harness/testServer.ts'
import { AUTHORS, paragraphsOf, type Typed, typeHistory } from './ageHistory.ts'
import { type Figures, quantile } from './figures.ts'
import { textOf } from './typing.ts'
import { breaksLimit, sized } from './quick.ts'

const Sizes = z
  .array(z.coerce.number<string>().int().min(100))
  .default(sized([5_000, 50_000, 500_000], [200, 400]))
const BLOCKS = sized(300, 20)
const RUNS = sized(5, 1)
/** Updates that reach the device in one write. */
const BATCH = 50
/** The server saves a version after each hour of editing. */
const HOUR = 5_000
/** The limits on what a device stores and on its time to reopen hold from this size. */
const OLD = 500_000
const MAX_RATIO = 2
/** Allows for noise when a time is compared with that of a smaller plan. */
const SLACK = 1.5

async function time(work: () => unknown): Promise<number> {
  const start = performance.now()
  await work()
  return performance.now() - start
}

/** Writes the history to the server's log, with its versions and its snapshot. */
function writeLog(server: Server, plan: PlanId, users: UserId[], typed: readonly Typed[]): Promise<void> {
  return withStore(server, async (store) => {
    let { doc, seq } = await store.texts.load(plan)
    for (let from = 0; from < typed.length; from += HOUR) {
      const hour = typed.slice(from, from + HOUR)
      const rows = hour.flatMap(({ update, author }) =>
        users.slice(author, author + 1).map((user) => ({ update, user, session: 'bench' })),
      )
      await store.transaction(() => store.log.append(plan, seq, rows, Date.now()))
      seq += rows.length
      doc.transact(() => hour.forEach(({ update }) => Y.applyUpdate(doc, update)))
      const version = { upto: seq, name: null, author: null, writers: users, at: Date.now() }
      await store.versions.replace(plan, { ...version, kind: 'hourly' }, packSnapshot(doc))
    }
    await store.texts.saveSnapshot(plan, seq, packSnapshot(doc), Date.now())
  })
}

/** Gives this process a browser's globals, with an empty profile. */
function newProfile({ server, cookie }: Person): void {
  class Socket extends NodeSocket {
    constructor(url: string, protocols: string[]) {
      super(url, protocols, { headers: { cookie, origin: server.url } })
    }
  }
  const globals = {
    indexedDB: new IDBFactory(),
    IDBKeyRange,
    location: new URL(server.url),
    WebSocket: Socket,
  }
  Object.assign(globalThis, globals)
}

/** fake-indexeddb keeps every transaction and searches them all for each new one, which a browser does not. */
function forgetTransactions(): void {
  const databases: Map<string, { transactions: object[] }> = Reflect.get(indexedDB, '_databases')
  for (const one of databases.values())
    one.transactions = one.transactions.filter((tx) => Reflect.get(tx, '_state') !== 'finished')
}

const STORE_EVENTS = { changed: Boolean, superseded: Boolean, aside: () => [] }

/** Stores every update as a connected device does. The slowest write includes the slowest compaction. */
async function receiveAll({ me }: Person, plan: PlanId, updates: readonly Uint8Array[]): Promise<Figures> {
  const db = openPlanDatabase(me.user.id, plan)
  const { store } = await LocalStore.load(db, STORE_EVENTS)
  const [writes, sizes]: [number[], number[]] = [[], []]
  for (let from = 0; from < updates.length; from += BATCH) {
    for (const update of updates.slice(from, from + BATCH))
      store.append([{ key: newId(), update, pending: false, places: [] }])
    writes.push(await time(() => store.settle()))
    forgetTransactions()
    const isLast = from + BATCH >= updates.length
    if (isLast || (from >= updates.length * 0.9 && from % (5 * BATCH) === 0))
      sizes.push(serialize(await db.run('readonly', ROWS, readRows)).length / 1_000)
  }
  db.close()
  return {
    'the device stores, kB': sizes.at(-1) ?? 0,
    'at most, over the last tenth, kB': Math.max(...sizes),
    'storing and compacting in all, ms': writes.reduce((sum, ms) => sum + ms, 0),
    'the longest compaction, ms': quantile(writes, 1),
  }
}

/** The time until the text can be shown. */
async function timeToOpen({ me }: Person, plan: PlanId): Promise<number> {
  const start = performance.now()
  const manager = new SessionManager(me, plan)
  await new Promise<void>((resolve) => void manager.text.subscribe(resolve))
  const ms = performance.now() - start
  await manager.close()
  return ms
}

/** Loads the device's copy. `sync` connects it and waits until everything is saved. */
async function openReplica({ me }: Person, plan: PlanId) {
  const saved = Promise.withResolvers<void>()
  const fail = (): void => saved.reject(new Error('the sync failed'))
  const { store } = await LocalStore.load(openPlanDatabase(me.user.id, plan), STORE_EVENTS)
  const replica: Replica = new Replica({
    plan,
    user: me.user.id,
    copy: store.copy,
    store,
    events: {
      changed: () => replica.connected() && replica.acks.pendingPlaces() === 0 && saved.resolve(),
      access: () => true,
      record: Boolean,
      merged: Boolean,
      refused: fail,
      unreachable: fail,
      differs: fail,
      settingAside: fail,
      setAsideChanged: Boolean,
    },
  })
  const sync = (): Promise<void> => {
    replica.join()
    return saved.promise
  }
  return { replica, text: paragraphsOf(replica.doc)[0] ?? new Y.XmlText(), sync }
}

/** The device and a colleague make the same change apart. Only a three-way merge has it once. */
async function timeToMerge(person: Person, colleague: Person, plan: PlanId): Promise<number> {
  const ours = await openReplica(person, plan)
  const profile = { indexedDB, WebSocket }
  newProfile(colleague)
  const theirs = await openReplica(colleague, plan)
  await theirs.sync()
  await theirs.replica.close()
  const again = await openReplica(colleague, plan)
  for (const { text } of [ours, again]) text.insert(0, '经费5000元。')
  await again.sync()
  await again.replica.close()
  Object.assign(globalThis, profile)
  const ms = await time(ours.sync)
  if (ours.text.toJSON() !== again.text.toJSON()) throw new Error('the merge is wrong')
  await ours.replica.close()
  return ms
}

/** The time to name the authors of every change since the earlier text. */
function timeToName(chair: Person, plan: PlanId, earlier: Y.Doc, current: Y.Doc): Promise<number> {
  const [before, after] = [blocksWithImages(earlier), blocksWithImages(current)]
  const changes = compareTexts(before, after, current, Y.encodeStateVector(earlier))
    .filter(({ kind }) => kind !== 'same')
    .map(tracedChange)
  return time(async () => {
    const answer = await chair.request('POST', `/plans/${plan}/change-authors`, { changes })
    const authors = ChangeAuthors.array().parse(await answer.json())
    if (!authors.some(({ deleted }) => deleted.some(Boolean))) throw new Error('nobody is named')
  })
}

async function measure(chair: Person, authors: readonly Person[], size: number): Promise<Figures> {
  const { server } = chair
  const plan = await chair.createPlan(textOf(BLOCKS))
  const doc = await storedDoc(server, plan)
  const first = Y.encodeStateAsUpdate(doc)
  const typed = typeHistory(doc, size)
  const users = authors.map(({ me }) => me.user.id)
  await writeLog(server, plan, users, typed)
  const stateKb = Y.encodeStateAsUpdate(doc).length / 1_000

  newProfile(chair)
  const stored = await receiveAll(chair, plan, [first, ...typed.map(({ update }) => update)])
  const aged = indexedDB
  const [reopen, open]: [number[], number[]] = [[], []]
  for (let run = 0; run < RUNS; run++) {
    newProfile(chair)
    open.push(await timeToOpen(chair, plan))
    Object.assign(globalThis, { indexedDB: aged })
    reopen.push(await timeToOpen(chair, plan))
  }
  const [reopenMs, openMs] = [quantile(reopen, 0.5), quantile(open, 0.5)]

  // The server looks back 50,000 updates at most.
  const earlier = docOf(first)
  earlier.transact(() => typed.slice(0, -50_000).forEach(({ update }) => Y.applyUpdate(earlier, update)))
  const namingMs = await timeToName(chair, plan, earlier, doc)
  const mergeMs = await timeToMerge(chair, authors[0] ?? chair, plan)
  return {
    'the server’s state, kB': stateKb,
    ...stored,
    'stored at most / state': (stored['at most, over the last tenth, kB'] ?? 0) / stateKb,
    'a new device opens, ms': openMs,
    'the device reopens, ms': reopenMs,
    'reopening / a new device': reopenMs / openMs,
    'merging an offline edit, ms': mergeMs,
    'naming authors, ms': namingMs,
    'naming them after another edit, ms': await timeToName(
      chair,
      plan,
      earlier,
      await storedDoc(server, plan),
    ),
  }
}

/** The limits that a plan exceeds. `smaller` was measured with `growth` times fewer updates. */
function exceeded(size: number, figures: Figures, smaller: Figures = {}, growth = 1): string[] {
  return Object.entries(figures)
    .filter(([name, value]) =>
      name.includes(' / ')
        ? size >= OLD && value > MAX_RATIO
        : value > (smaller[name] ?? Infinity) * growth * SLACK,
    )
    .map(([name]) => `${name} at ${size}`)
}

const print = (name: string, values: number[]): void =>
  console.log(name.padEnd(40) + values.map((one) => one.toFixed(one < 10 ? 2 : 0).padStart(10)).join(''))

export async function age(options: { sizes?: string }): Promise<void> {
  const sizes = Sizes.parse(options.sizes?.split(','))
  const { WebSocket } = globalThis
  const server = await new Server().start()
  const results: Figures[] = []
  try {
    const chair = await foundCommittee(server)
    const authors: Person[] = []
    while (authors.length < AUTHORS) authors.push(await chair.bring('member', `委员${authors.length + 1}`))
    await loadEngine()
    for (const size of sizes) results.push(await measure(chair, authors, size))
  } finally {
    for (const name of ['indexedDB', 'IDBKeyRange', 'location']) Reflect.deleteProperty(globalThis, name)
    Object.assign(globalThis, { WebSocket })
    await server.remove()
  }
  print('updates', sizes)
  for (const name of Object.keys(results[0] ?? {}))
    print(
      name,
      results.map((figures) => figures[name] ?? Number.NaN),
    )
  const failures = sizes.flatMap((size, index) =>
    exceeded(size, results[index] ?? {}, results[index - 1], size / (sizes[index - 1] ?? size)),
  )
  if (breaksLimit(failures.length > 0)) throw new Error(`over the limit: ${failures.join('; ')}`)
}
