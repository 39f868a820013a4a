import type { Page } from 'playwright-core'
import { expect, test } from 'vitest'
import { MESSAGE } from '#shared/wire/messages.ts'
import { SCHOOL_YEAR } from '../fixtures/plans.ts'
import { expectAccessible } from '../harness/axe.ts'
import { fastForwardUntil } from '../harness/clock.ts'
import type { Device } from '../harness/device.ts'
import { fullStack } from '../harness/fullStack.ts'
import type { Person } from '../harness/relayProcess.ts'
import { textFor } from '../harness/testServer.ts'

const { chair, member, newDevice } = await fullStack()

/** Replaces text in the device's stored copy of a plan, keeping its state vector. Returns the rows changed. */
const corrupt = (page: Page, plan: string, from: string, to: string): Promise<number> =>
  page.evaluate(
    async ([id, original, replacement]) => {
      const name = (await indexedDB.databases()).find((one) => one.name?.endsWith(`${id}.text`))?.name
      if (name === undefined) throw new Error('the plan is not on this device')
      const opening = indexedDB.open(name)
      await new Promise((resolve) => opening.addEventListener('success', resolve))
      const transaction = opening.result.transaction('rows', 'readwrite')
      const rows = transaction.objectStore('rows')
      const all: IDBRequest<{ update: Uint8Array }[]> = rows.getAll()
      await new Promise((resolve) => all.addEventListener('success', resolve))
      let changed = 0
      for (const row of all.result) {
        const at = row.update.findIndex((_, start) =>
          original.every((byte, index) => row.update[start + index] === byte),
        )
        if (at < 0) continue
        row.update.set(replacement, at)
        rows.put(row)
        changed += 1
      }
      await new Promise((resolve) => transaction.addEventListener('complete', resolve))
      opening.result.close()
      return changed
    },
    [plan, [...Buffer.from(from)], [...Buffer.from(to)]] as const,
  )

test('[soak][W17][T16] a corrupted local copy is detected, reported in each language and resynced, and both texts remain', async () => {
  const plan = await chair.createPlan(SCHOOL_YEAR)
  const stored = await textFor(chair, plan)
  const laptop = await newDevice(member)
  const { page, editor, sync, setAsideEdits } = laptop
  await page.clock.install()
  await laptop.openPlan(plan)
  await laptop.goto('/api/me')
  expect(await corrupt(page, plan, '教工书画展', '教工书法展')).toBe(1)
  await laptop.goto(`/plan/${plan}`)
  await editor.block('教工书法展').click()
  await editor.selectAfter('教工书法展')

  const warning = sync.warning('这台设备上的文字与服务器的不一致，已换成服务器上的文字。')
  await fastForwardUntil([page], () => warning.isVisible())
  await editor.block('教工书画展').waitFor()
  await expect.poll(() => editor.content()).not.toContain('教工书法展')
  expect(await textFor(chair, plan)).toBe(stored)
  await laptop.ready()
  // The new editor has the old one's focus and cursor.
  await laptop.type('览')
  await expect.poll(() => textFor(chair, plan)).toContain('教工书画展览')

  await laptop.account.setLanguage('繁體中文')
  await sync.warning('這台裝置上的文字與伺服器的不一致，已換成伺服器上的文字。').waitFor()
  await laptop.account.setLanguage('English')
  await sync.warning('The text on this device differed from the server’s').waitFor()
  await page.setViewportSize({ width: 390, height: 844 })
  await expectAccessible(laptop, { inBothSchemes: true })
  await setAsideEdits.trigger.click()
  await setAsideEdits.shows('教工书法展')
  await expectAccessible(setAsideEdits, { inBothSchemes: true })
  await setAsideEdits.escape()

  await sync.dismissWarning()
  await laptop.alert().waitFor({ state: 'detached' })
  await expect.poll(() => editor.hasFocus()).toBe(true)
  await laptop.reload()
  await editor.block('教工书画展').waitFor()
})

const KEYS =
  'Enter Backspace Delete Tab Shift+Enter Alt+ArrowUp Alt+ArrowDown ControlOrMeta+z ControlOrMeta+Shift+z'

async function moveCursor(device: Device, random: number): Promise<void> {
  const blocks = device.editor.find('> *')
  // The colleague may delete the block meanwhile.
  await blocks
    .nth(random % (await blocks.count()))
    .click({ timeout: 1_000 })
    .catch(() => undefined)
  await device.press('End')
}

/** Edits that a person might make anywhere in the text. */
const EDITS: ((device: Device, random: number) => Promise<void>)[] = [
  ...KEYS.split(' ').map((key) => (device: Device) => device.press(key)),
  (device) => device.type('字😀'),
  (device) => device.type('- 点'),
  (device) => device.press('Shift+ArrowUp', 'Backspace'),
  async (device, random) => {
    await device.pressTimes('Shift+ArrowLeft', (random % 5) + 1)
    await device.press(random % 2 === 0 ? 'ControlOrMeta+b' : 'ControlOrMeta+i')
  },
  async (device) => {
    await device.press('ControlOrMeta+u')
    await device.type('线')
  },
  ...Array.from({ length: 4 }, () => moveCursor),
]

/** Opens the plan, and counts the page's sockets and the digests that it receives. */
async function openCounting(person: Person, plan: string) {
  const device = await newDevice(person)
  const counts = { sockets: 0, digests: 0 }
  await device.page.clock.install()
  device.page.on('websocket', (socket) => {
    counts.sockets += 1
    socket.on('framereceived', ({ payload }) => {
      if (payload[0] === MESSAGE.digest) counts.digests += 1
    })
  })
  await device.openPlan(plan)
  await device.editor.root.click()
  return { device, counts }
}

const SEED = 20261121

test(`[soak][W17][P4] after random concurrent edits, both pages have the server’s digest, seed ${SEED}`, async () => {
  const plan = await chair.createPlan(SCHOOL_YEAR)
  const both = [await openCounting(chair, plan), await openCounting(member, plan)]
  const devices = both.map(({ device }) => device)
  let state = SEED
  const next = (): number => (state = (state * 48_271) % 2_147_483_647)
  // Each page makes every edit once, in an order of its own.
  const remaining = devices.map((device) => ({ device, edits: [...EDITS] }))
  for (let left = EDITS.length; left > 0; left--)
    await Promise.all(
      remaining.map(async ({ device, edits }) => edits.splice(next() % left, 1)[0]?.(device, next())),
    )
  const contents = () => Promise.all(devices.map(({ editor }) => editor.content()))
  await expect.poll(async () => new Set(await contents()).size).toBe(1)

  for (const { counts } of both) counts.digests = 0
  await fastForwardUntil(
    devices.map(({ page }) => page),
    async () => both.every(({ counts }) => counts.digests > 0),
  )
  // A page whose digest differs reconnects before it answers this.
  await contents()
  expect(both.map(({ counts }) => counts.sockets)).toEqual([1, 1])
})
