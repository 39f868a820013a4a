import { globSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { chromium } from 'playwright-core'
import { expect, onTestFinished, test } from 'vitest'
import { Attachment } from '#shared/plan/files/file.ts'
import { prepareFile } from '#shared/plan/files/prepareFile.ts'
import { adopt, post } from '../harness/adoption.ts'
import { expectAccessible } from '../harness/axe.ts'
import { CHROMIUM, JOURNEY_SWITCHES, prepareContext, signIn, SWITCHES } from '../harness/browser.ts'
import { dumpStorage } from '../harness/databases.ts'
import { Device } from '../harness/device.ts'
import { fullStack } from '../harness/fullStack.ts'
import { reported, YEAR_PLAN } from '../harness/progress.ts'
import { tempFolder } from '../harness/tempFolder.ts'
import { withStore } from '../harness/testServer.ts'
import { ErasureDialog } from '../pages/erasure.ts'

const { server, chair, member, visit } = await fullStack()

const SECRETS = ['肺癌晚期', '诊断书', '病理报告', '欧阳雪梅']

/** The secrets in any file of a browser's profile, its HTTP cache included. */
function onDisk(profile: string): string[] {
  const files = globSync('**/*', { cwd: profile, withFileTypes: true }).filter((entry) => entry.isFile())
  const bytes = Buffer.concat(files.map(({ parentPath, name }) => readFileSync(join(parentPath, name))))
  return SECRETS.filter((words) => bytes.includes(words) || bytes.includes(words, 0, 'utf16le'))
}

test.each([
  ['the default store', [], SECRETS],
  // It compresses or splits the larger values.
  ['SQLite', ['--enable-features=IdbSqliteBackingStore'], SECRETS.slice(0, 1)],
])(
  '[soak][J5] the chair erases a note, a file and a name, and a device that does not open the plan again forgets them, in %s',
  async (_store, flags, legible) => {
    const plan = await chair.createPlan(YEAR_PLAN)
    await adopt(chair, plan)
    const leaver = await chair.bring('member', '欧阳雪梅')
    const pdf = prepareFile(Buffer.from('%PDF-1.4\n病理报告\n%%EOF\n'))
    await withStore(server, (store) => store.files.add(plan, pdf))
    const files = [Attachment.parse({ ...pdf, name: '诊断书.pdf' })]
    await post(
      leaver,
      plan,
      reported({ spent: 500, note: '看望同事，肺癌晚期', files, audience: 'everyone' }),
    )

    const profile = tempFolder()
    const context = await chromium.launchPersistentContext(profile, {
      executablePath: CHROMIUM,
      args: [...SWITCHES, ...JOURNEY_SWITCHES, ...flags],
      locale: 'zh-CN',
      serviceWorkers: 'block',
    })
    onTestFinished(() => context.close())
    await prepareContext(context)
    await signIn(context, member)
    const device = await new Device(await context.newPage(), server.origin).goto(
      `/plan/${plan}/progress#reports`,
    )
    await device.text('附件（1）').click()
    const stored = async (): Promise<string[]> => {
      const dump = await dumpStorage(device.page)
      return SECRETS.filter((words) => dump.includes(words))
    }
    await expect.poll(stored).toEqual(SECRETS)
    await expect.poll(() => onDisk(profile)).toEqual(expect.arrayContaining(legible))
    await device.page.goto('about:blank')
    await chair.request('DELETE', `/members/${leaver.me.user.id}`)

    const desk = await visit(chair, `/plan/${plan}/progress#reports`)
    const dialog = new ErasureDialog(desk.page)
    await dialog.open()
    await dialog.narrow()
    await dialog.start('肺癌晚期')
    await desk.shows('较早的备份')
    await expectAccessible(desk)
    await dialog.confirm()
    await expect.poll(() => dialog.log.innerText()).toMatch(/周主席清除了填报的文字和 1 个附件 · \d{4}年/u)
    await desk.goto('/committee')
    await desk.committee.anonymise('欧阳雪梅')
    await desk.shows('周主席将一位成员匿名')

    await device.goto('/committee')
    await expect.poll(stored).toEqual([])
    await expect.poll(() => onDisk(profile)).toEqual([])
    await device.goto(`/plan/${plan}/progress#reports`)
    await device.shows('500')
  },
)
