import { expect, test } from 'vitest'
import { SCHOOL_YEAR } from '../fixtures/plans.ts'
import { behindLink, chunkPath } from '../harness/behindLink.ts'
import { tempFolder } from '../harness/tempFolder.ts'
import { EDITOR, hasBrowser, startTab } from './driver.ts'

test.skipIf(!hasBrowser('Firefox'))(
  '[L9] real Firefox (needs firefox-esr) fetches a failed chunk again, and keeps the editor',
  async () => {
    const { link, chair } = await behindLink()
    const [editor, reader] = [await chunkPath(link, 'editor'), await chunkPath(link, 'reader')]
    link.silentFor = reader
    const tab = await startTab('Firefox', tempFolder())
    await tab.page.goto((await chair.invite('member', await chair.createPlan(SCHOOL_YEAR))).link)
    await tab.page.locator('input').fill('李老师')
    await tab.click('进入')
    await tab.append('教工书画展', '两场')
    await tab.shows('.save-chip', '已保存')
    await expect.poll(() => link.requests).toContain(reader)

    const asked = link.requests.length
    link.cut()
    // The page asks for this when a chunk has failed.
    await expect.poll(() => link.requests.slice(asked)).toContain('/release.json')
    await tab.append('两场', '，另有摄影展')
    link.silentFor = null
    link.cutAt = Infinity
    await tab.page.waitForSelector('.plan-panel')
    await tab.shows(EDITOR, '两场，另有摄影展')
    expect(link.requests.filter((path) => path === editor)).toHaveLength(1)
  },
)
