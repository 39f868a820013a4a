import { globSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test, vi } from 'vitest'
import { SCHOOL_YEAR } from '../fixtures/plans.ts'
import { startOffice } from '../harness/office.ts'
import { foundCommittee } from '../harness/relayProcess.ts'
import { tempFolder } from '../harness/tempFolder.ts'
import { wordText } from '../pages/adoption.ts'
import { PlanId } from '#shared/plan/ids.ts'
import { EDITOR, hasBrowser, HOST, loginLink, startTab } from './driver.ts'

const DIALOG = '[role=dialog]'
const LINE = '实现安全生产零事故。'
const MERGED = '实现全年安全生产零事故。每月检查一次。'

/** Whether the page has checked the last address that it primes, and then stopped asking. Runs in the page. */
function isPrimed(): boolean {
  const requests = performance.getEntriesByType('resource') as PerformanceResourceTiming[]
  const idleMs = performance.now() - Math.max(...requests.map(({ responseEnd }) => responseEnd))
  return requests.some(({ name }) => name.endsWith(`${location.pathname}?from=groupmessage`)) && idleMs > 500
}

test.skipIf(!hasBrowser('Firefox'))(
  '[L5] real Firefox (needs firefox-esr) on plain http imports, co-writes, starts offline, merges, comments and adopts',
  async () => {
    const server = await startOffice(HOST)
    const founder = await foundCommittee(server)
    const [chairHome, memberHome] = [tempFolder(), tempFolder()]

    const chair = await startTab('Firefox', chairHome)
    await chair.signIn(await loginLink(founder))
    expect(await chair.page.evaluate(() => isSecureContext)).toBe(false)
    const file = join(chairHome, 'plan.txt')
    writeFileSync(file, SCHOOL_YEAR)
    await chair.click('导入')
    await (await chair.page.waitForSelector('input[type=file]'))?.uploadFile(file)
    await chair.shows(DIALOG, '识别到')
    await chair.shows(DIALOG, '原样导入')
    await chair.click('原样导入', DIALOG)
    await chair.click('导入', DIALOG)
    await chair.shows(EDITOR, LINE)
    await chair.shows('.save-chip', '已保存')
    const address = await chair.page.evaluate(() => location.href)
    const plan = PlanId.parse(new URL(address).pathname.split('/')[2])

    let member = await startTab('Firefox', memberHome)
    await member.page.goto((await founder.invite('member', plan)).link)
    await member.page.locator('form input').click()
    await member.page.keyboard.type('李老师\n')
    await member.append('教工书画展', '两场')
    await chair.append('新会员入会', '仪式')
    await chair.shows(EDITOR, '教工书画展两场')
    await member.shows(EDITOR, '新会员入会仪式')

    // With the server off, both change one paragraph, and the member's browser restarts before and after.
    await member.page.waitForFunction(isPrimed, { polling: 100 })
    await member.quit()
    await server.stop()
    await chair.append('实现', '全年')
    member = await startTab('Firefox', memberHome)
    await member.page.goto(address)
    await member.append(LINE, '每月检查一次。')
    await member.shows('.save-chip', '离线·待同步')
    await member.quit()
    member = await startTab('Firefox', memberHome)
    await member.page.goto(address)
    await member.shows(EDITOR, `${LINE}每月检查一次。`)
    await server.start()
    for (const tab of [member, chair]) {
      await tab.shows(EDITOR, MERGED)
      await tab.shows('.save-chip', '已保存')
    }

    await member.startComment('坚持以', '教职工')
    await member.page.keyboard.type('是否包括退休教师？')
    await member.click('发表')
    await chair.page.locator('.comment-mark').click()
    await chair.shows('.thread', '是否包括退休教师？')
    await chair.shows('.comment-active', '教职工')
    await member.quit()

    await chair.click('提交表决')
    await chair.click('已开会，登记结果', DIALOG)
    await chair.click('应到', DIALOG)
    await chair.page.keyboard.type('5')
    await chair.click('全票通过', DIALOG)
    await chair.click('确认通过并下载', DIALOG)
    const word = await vi.waitFor(() => {
      const [path = ''] = globSync(join(chairHome, 'downloads/*工作计划*.docx'))
      return wordText(readFileSync(path))
    }, 60_000)
    for (const words of [MERGED, '教工书画展两场', '新会员入会仪式']) expect(word).toContain(words)
    await chair.shows('[aria-current=step]', '公示')
  },
)
