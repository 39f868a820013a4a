import { expect, test } from 'vitest'
import * as Y from 'yjs'
import { BODY } from '#shared/text/schema.ts'
import { SCHOOL_YEAR } from '../fixtures/plans.ts'
import { startOffice } from '../harness/office.ts'
import { openRaw } from '../harness/rawClient.ts'
import { foundCommittee } from '../harness/relayProcess.ts'
import { textFor } from '../harness/testServer.ts'
import { hasWebKit, startWebKit, type WebKitWindow } from './driver.ts'

const [ENTER, BACKSPACE] = ['\uE007', '\uE003']
const EDITOR = '.tiptap[contenteditable="true"]'
const LINE = '实现安全生产零事故。'

async function putCursorAfter(window: WebKitWindow, words: string): Promise<void> {
  await window.shows(EDITOR, words)
  await window.evaluate((text) => {
    const editor = document.querySelector<HTMLElement>('.tiptap')
    const block = [...(editor?.children ?? [])].find((child) => child.textContent.includes(text))
    editor?.focus()
    if (block !== undefined) getSelection()?.collapse(block, block.childNodes.length)
  }, words)
}

/** Whether the device has a store for this plan, and has begun priming again after the copy. Runs in the page. */
async function hasCopy(plan: string): Promise<boolean> {
  const requests = performance.getEntriesByType('resource').map(({ name }) => name)
  const copiedAt = requests.findIndex((name) => name.includes(`/plans/${plan}/events`))
  const isStored = (await indexedDB.databases()).some(({ name }) => name?.includes(plan))
  return isStored && copiedAt >= 0 && requests.slice(copiedAt).some((name) => name.endsWith('/release.json'))
}

test.skipIf(!hasWebKit)(
  '[L5] real WebKit (needs webkit2gtk-driver, xvfb and python3) starts offline on plain http, types and merges',
  async () => {
    // This is 127.0.0.1, written so that WebKit does not treat it as secure.
    const server = await startOffice('[::ffff:7f00:1]')
    const chair = await foundCommittee(server)
    const [plan, other] = [await chair.createPlan(SCHOOL_YEAR), await chair.createPlan(SCHOOL_YEAR)]
    const { link } = await chair.invite('member', plan)
    const webKit = await startWebKit()

    let window = await webKit.start()
    await window.goto(`${server.origin}/healthz`)
    await window.evaluate(() => localStorage.setItem('gongni.language', 'zh-Hans'))
    await window.goto(link)
    await window.shows('form', '您是哪位')
    expect(await window.evaluate(() => isSecureContext)).toBe(false)
    await window.evaluate(() => document.querySelector('input')?.focus())
    await window.type(`李老师${ENTER}`)
    await expect.poll(() => window.evaluate(hasCopy, other)).toBe(true)
    // WebKit writes its cache to disk with a delay.
    await expect.poll(() => webKit.hasCached('/assets/readWorker-')).toBe(true)
    await window.quit()

    // The chair changes the paragraph that the member is about to change.
    const desk = await openRaw(chair, plan)
    const texts = desk.doc.getXmlFragment(BODY).createTreeWalker((node) => node instanceof Y.XmlText)
    for (const text of texts)
      if (text instanceof Y.XmlText && text.toJSON().includes(LINE)) text.insert(0, '全年')
    await desk.until(() => desk.acked === desk.sent)
    desk.close()
    await server.stop()

    window = await webKit.start()
    await window.goto(`${server.origin}/plan/${plan}`)
    await window.shows(EDITOR, LINE)
    await window.evaluate((path) => history.pushState(null, '', path), '/')
    await window.shows(`a[href$="${other}"]`, '工作计划')
    await window.evaluate((id) => document.querySelector<HTMLElement>(`a[href$="${id}"]`)?.click(), other)
    await window.shows(EDITOR, LINE)
    await window.goto(link)
    await putCursorAfter(window, LINE)
    await window.type(`每月检查两${BACKSPACE}一次。${ENTER}组织消防演练。`)
    await window.shows('.save-chip', '离线·待同步')
    await window.quit()

    window = await webKit.start()
    await window.goto(`${server.origin}/plan/${plan}`)
    await window.shows(EDITOR, '组织消防演练。')
    await server.start()
    await window.shows('.save-chip', '已保存')
    await window.shows(EDITOR, `全年${LINE}每月检查一次。`)
    expect(await textFor(chair, plan)).toMatch(/全年实现安全生产零事故。每月检查一次。<.*>组织消防演练。</u)
    await window.quit()
  },
)
