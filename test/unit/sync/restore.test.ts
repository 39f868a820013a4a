/** A copy from before a restore must never reach the restored server, whenever the device reconnects. */
import { setImmediate } from 'node:timers/promises'
import * as Y from 'yjs'
import { beforeEach, expect, onTestFinished, test, vi } from 'vitest'
import type { OpenedPlan } from '../../../client/sync/planSession.ts'
import { saveStatusOf } from '../../../client/sync/status/saveStatus.ts'
import { creationOf } from '../../../client/sync/storage/deviceIndex.ts'
import { openPlanDatabase, readMeta } from '../../../client/sync/storage/rows.ts'
import { freshDevice, ming, openTab, PLAN, shown, stateWith, type, until, words } from './device.ts'
import { SimRelay } from './simRelay.ts'

const BACKUP = stateWith('指导思想', '工作目标')

let relay: SimRelay
let page: EventTarget

beforeEach(() => {
  freshDevice()
  page = new EventTarget()
  vi.stubGlobal('addEventListener', page.addEventListener.bind(page))
  vi.stubGlobal('removeEventListener', page.removeEventListener.bind(page))
  vi.stubGlobal('fetch', () => Promise.reject(new TypeError('no network')))
  onTestFinished(() => void vi.unstubAllGlobals())
  relay = new SimRelay()
  Y.applyUpdate(relay.doc, BACKUP)
})

function tab(): OpenedPlan {
  const opened = openTab(relay)
  onTestFinished(() => opened.close())
  return opened
}

function isSavedWith(opened: OpenedPlan, text: string): boolean {
  const session = opened.session.get()
  return session !== null && saveStatusOf(session.facts.get()).kind === 'saved' && words(session.doc) === text
}

/** Opens a tab, and saves an edit that the backup lacks. */
async function editedTab(): Promise<OpenedPlan> {
  const opened = tab()
  type((await shown(opened)).doc, '（新）')
  await until(() => isSavedWith(opened, '指导思想（新）'))
  return opened
}

function restore(): void {
  relay.cut()
  relay.doc = new Y.Doc()
  Y.applyUpdate(relay.doc, BACKUP)
  relay.access = { ...relay.access, epoch: 'e2' }
}

/** Keeps the plan's database busy, as a slow disk does, until the returned function is called. */
async function occupyStore(): Promise<() => Promise<void>> {
  const db = openPlanDatabase(ming.user.id, PLAN)
  const started = Promise.withResolvers<void>()
  const hold = { isOver: false }
  const done = db.run('readwrite', ['rows', 'meta'], async (tx) => {
    while (!hold.isOver) await readMeta(tx).then(() => started.resolve())
  })
  await started.promise
  return async () => {
    hold.isOver = true
    await done
    db.close()
  }
}

/** Fires `online`, and waits until a connection that this starts has synced. */
async function goOnline(): Promise<void> {
  page.dispatchEvent(new Event('online'))
  // Connecting begins with this read. The simulated relay then answers within microtasks.
  await creationOf(ming.user.id, PLAN)
  await setImmediate()
}

async function expectSetAside(opened: OpenedPlan): Promise<void> {
  const kept = (): unknown[] =>
    opened.session
      .get()
      ?.rejectedEdits.get()
      .flatMap(({ edits }) => edits) ?? []
  await expect.poll(kept).toMatchObject([{ block: 'p1', ours: '指导思想（新）', theirs: '指导思想' }])
  await until(() => isSavedWith(opened, '指导思想'))
  expect(words(relay.doc)).toBe('指导思想')
}

test('[O3] after a backup is restored, local changes become rejected edits and are not sent', async () => {
  const opened = await editedTab()
  restore()
  await expectSetAside(opened)
})

test('[O3] the old copy is not sent if the network returns while it is being set aside', async () => {
  const opened = await editedTab()
  const release = await occupyStore()
  restore()
  await until(() => opened.session.get()?.resynced.get() === 'restored')
  await goOnline()
  await release()
  await expectSetAside(opened)
})

test('[O3] the old copy is not sent if the network returns while it is being loaded', async () => {
  await (await editedTab()).close()
  restore()
  const release = await occupyStore()
  const opened = tab()
  await goOnline()
  await release()
  await expectSetAside(opened)
})

test('[O3] the old copy is not sent by either of two tabs, and is kept once', async () => {
  const [first, second] = [await editedTab(), tab()]
  await until(() => isSavedWith(second, '指导思想（新）'))
  restore()
  await goOnline()
  await until(() => isSavedWith(first, '指导思想') && isSavedWith(second, '指导思想'))
  await first.close()
  await second.close()
  await expectSetAside(tab())
})

test('[O3] the old text stays read-only until the restored one is shown, since typing in it would be lost', async () => {
  const opened = await editedTab()
  const old = await shown(opened)
  const offered: unknown[] = []
  old.access.subscribe(() => {
    if (old.resynced.get() === 'restored' && opened.session.get() === old)
      offered.push(old.access.get()?.mayWrite)
  })
  restore()
  await expectSetAside(opened)
  expect(new Set(offered)).toEqual(new Set([false]))

  const { access, doc } = await shown(opened)
  expect(access.get()?.mayWrite).toBe(true)
  type(doc, '照常')
  await until(() => words(relay.doc) === '指导思想照常')
})

test('[O3][L1] the status is not saved before work that was never synced is merged into the restored text', async () => {
  const opened = tab()
  await until(() => isSavedWith(opened, '指导思想'))
  const { doc, facts } = await shown(opened)
  relay.down = true
  restore()
  type(doc, '（离线）')
  const storedWhenSaved = new Promise((resolve) =>
    facts.subscribe(() => saveStatusOf(facts.get()).kind === 'saved' && resolve(words(relay.doc))),
  )
  relay.down = false
  expect(await storedWhenSaved).toBe('指导思想（离线）')
})
