import type { CDPSession } from 'playwright-core'
import { expect, test } from 'vitest'
import type { Device } from '../harness/device.ts'
import { fullStack } from '../harness/fullStack.ts'
import { primed } from '../harness/office.ts'
import { breakStorage } from '../harness/storageFault.ts'
import { type Office, type StoryBrowser, testStorageFaults } from '../harness/storageStories.ts'
import { textFor } from '../harness/testServer.ts'

const { chair: writer, newDevice } = await fullStack()

type Chromium = StoryBrowser & {
  tab: () => Device
  devTools: CDPSession
  setQuota: (bytes: number) => Promise<unknown>
}

/** Chromium remembers how much room is left, and notices a lower quota only when a write exceeds that. */
const QUOTA = 4 * 1024 * 1024

/** Writes random bytes, which cannot be compressed, and returns the name of the error. Runs in the page. */
function writeBytes(bytes: number): Promise<string | undefined> {
  const request = indexedDB.open('filler')
  const filler = Uint8Array.from({ length: bytes }, () => Math.random() * 256)
  return new Promise((resolve) => {
    request.addEventListener('upgradeneeded', () => {
      const { transaction } = request
      request.result.createObjectStore('filler').add(filler, 1)
      transaction?.addEventListener('abort', () => resolve(transaction.error?.name))
    })
    for (const type of ['success', 'error'])
      request.addEventListener(type, () => resolve(request.error?.name))
  })
}

async function signIn({ chair, plan, origin }: Office): Promise<Chromium> {
  let tab = await newDevice(await chair.bring('member', '李老师'))
  // An override ends with its session, so this one has a tab of its own.
  const devTools = await tab.page.context().newCDPSession((await tab.newTab()).page)
  const setQuota = (quotaSize: number): Promise<unknown> =>
    devTools.send('Storage.overrideQuotaForOrigin', { origin, quotaSize })
  await setQuota(QUOTA)
  return {
    tab: () => tab,
    devTools,
    setQuota,
    async visit(fault) {
      const { page } = tab
      tab = await tab.newTab()
      await page.close()
      if (fault !== undefined) await tab.page.addInitScript(breakStorage, fault)
      await tab.goto(`${origin}/plan/${plan}`)
    },
    async leave() {
      await tab.page.goto('about:blank')
    },
    cached: () => tab.cached(),
    evaluate: (work) => tab.page.evaluate(work),
    says: (status) => tab.sync.says(status),
    replace: (prefix, text, replacement) => tab.replace(prefix, text, replacement),
    warns: (words) => tab.sync.warning(words).waitFor(),
    press: (button) => tab.sync.click(button),
    async showsConflict() {
      await expect.poll(() => tab.editor.lines()).toContain('新建工会组织30家。')
      await tab.conflicts.openAt(tab.editor.goals('组织'))
      await expect.poll(() => tab.beside.conflict.inserted.allInnerTexts()).toEqual(['30家', '25家'])
    },
  }
}

testStorageFaults({
  host: 'gongni.test',
  signIn,
  midSession: [
    {
      name: 'writes abort [soak]',
      strike: ({ tab }) => tab().page.evaluate(breakStorage, 'aborted writes' as const),
      isLasting: true,
    },
    {
      name: 'the quota is full',
      strike: async ({ tab, setQuota }) => {
        await setQuota(1)
        expect(await tab().page.evaluate(writeBytes, QUOTA)).toBe('QuotaExceededError')
      },
      isLasting: true,
    },
    {
      name: 'the databases are force-closed and cleared [soak]',
      strike: ({ devTools }, { origin }) =>
        devTools.send('Storage.clearDataForOrigin', { origin, storageTypes: 'indexeddb' }),
      isLasting: false,
    },
  ],
})

test('[P3] a plan that is left with work only in memory stays open behind Home, which says so', async () => {
  const plan = await writer.createPlan('2026年工作计划\n组织春游。')
  const laptop = await (await newDevice(writer)).openPlan(plan)
  await primed(laptop)
  await laptop.goOffline()
  await laptop.page.evaluate(breakStorage, 'aborted writes' as const)
  await laptop.append('组织春游', '（四月）')
  await laptop.sync.says('未保存 1 处·请勿关闭')
  await laptop.page.getByLabel('返回首页').click()
  const note = laptop.sync.warning('刚才那份计划')
  await note.getByRole('link').click()
  await laptop.editor.block('（四月）').waitFor()

  await laptop.page.getByLabel('返回首页').click()
  await note.waitFor()
  await laptop.goOnline()
  await expect.poll(() => textFor(writer, plan)).toContain('（四月）')
  await laptop.page.evaluate(() => storageFault.repair())
  await note.waitFor({ state: 'detached' })
})
