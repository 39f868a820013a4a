/** The whole job as an office does it. */
import { existsSync } from 'node:fs'
import { strFromU8, unzipSync } from 'fflate'
import { expect, test } from 'vitest'
import { ExportFormat, ReportFormat } from '#shared/documents/export/formats.ts'
import { MATERIAL_NAMES, MaterialKind } from '#shared/documents/papers/materials.ts'
import { PlanId } from '#shared/plan/ids.ts'
import { FRONT } from '#shared/text/schema.ts'
import { SCHOOL_YEAR } from '../fixtures/plans.ts'
import { type Device, PHONE } from '../harness/device.ts'
import { fullStack } from '../harness/fullStack.ts'
import { source } from '../harness/programs.ts'
import { openRaw } from '../harness/rawClient.ts'
import { isUpdate, sentFrames } from '../harness/sentFrames.ts'
import { download } from '../pages/controls.ts'

const { visit, open, leave, ...people } = await fullStack()

const LINK = 'https://example.com/signup'
const COMMENT = '请写明展出地点'
const ITEM = '教工书画展暨摄影展'
const TITLE = '青杨路小学工会2026年工作计划'

/** What each paper must say. A new kind does not compile without a line here. */
const PAPERS: Record<MaterialKind, string> = {
  plan: ITEM,
  notice: TITLE,
  report: COMMENT,
  comparison: '慰问困难教职工',
  attendance: '签到表',
  ballots: '弃权',
  minutes: '同意5票',
  resolution: TITLE,
  publicNotice: '扫码查看全文',
  bundle: ITEM,
  binder: ITEM,
  tasks: ITEM,
}

/** The words of a text, Word or Excel file. */
function textOf(file: Buffer): string {
  // A calendar folds its long lines.
  if (file.toString('latin1', 0, 2) !== 'PK') return file.toString().replaceAll('\r\n ', '')
  const parts = unzipSync(file, { filter: ({ name }) => name.endsWith('.xml') })
  return Object.values(parts)
    .map((xml) => strFromU8(xml).replace(/<[^>]+>/gu, ''))
    .join('\n')
}

async function expectEveryFormat({ materials }: Device): Promise<void> {
  await materials.open()
  for (const format of ExportFormat.options) {
    const text = textOf(
      await (format === 'docx' ? materials.download('计划正文') : materials.downloadFormat(format)),
    )
    for (const words of [ITEM, LINK]) expect(text, format).toContain(words)
    if (format === 'html') expect(text.match(/(?<=href=")http[^"]*/gu)).toEqual([LINK])
  }
}

async function expectPaper({ materials }: Device, kind: MaterialKind): Promise<void> {
  expect(textOf(await materials.download(MATERIAL_NAMES['zh-Hans'][kind])), kind).toContain(PAPERS[kind])
}

test('on plain http a plan is imported, co-written, edited offline, discussed, adopted and downloaded in every form', async () => {
  const chair = await visit(people.chair, '/')
  const { adoption, materials, publishing } = chair
  expect(await chair.page.evaluate(() => [isSecureContext, 'serviceWorker' in navigator])).toEqual([
    false,
    false,
  ])
  await chair.importDialog.importFile('计划.txt', Buffer.from(SCHOOL_YEAR))
  const plan = (await chair.ready()).id

  const watchers = [
    await visit(await people.chair.bring('member', '陈委员'), '/api/me'),
    await visit(people.delegate, '/api/me', PHONE),
  ]
  const sent = sentFrames(watchers)
  for (const watcher of watchers) await watcher.openPlan(plan)

  // The watchers see the address unfinished, when a link to it would be wrong.
  const member = await open(people.member, plan)
  await member.editor.clickEnd('走访慰问离退休教师')
  await member.type(` ${LINK.slice(0, 10)}`)
  for (const { editor } of [chair, ...watchers]) await editor.block(LINK.slice(0, 10)).waitFor()
  await member.type(`${LINK.slice(10)} `)
  await chair.editor.find(`a[href="${LINK}"]`).waitFor()

  await member.ready()
  await member.restartOffline()
  await member.replace('兴趣小组', '6', '8')
  await member.sync.says(/^离线·待同步/u)
  await member.comments.start('教工书画展')
  await member.comments.checkbox('内部').uncheck()
  await member.comments.post(COMMENT)
  await member.comments.thread(COMMENT).pending.waitFor()
  await chair.append('教工书画展', '暨摄影展')
  await member.goOnline()
  for (const { editor } of [chair, member, ...watchers])
    for (const words of [ITEM, '兴趣小组8个']) await editor.block(words).waitFor()
  await chair.comments.open()
  await chair.comments.thread(COMMENT).click('解决')
  await leave(member)

  await adoption.openForm()
  expect(textOf(await adoption.recordMeeting(5))).toContain(ITEM)
  for (const watcher of watchers) {
    await watcher.shell.stageBar.text(/通过/u).first().waitFor({ state: 'attached' })
    await watcher.status('saved').waitFor({ state: 'attached' })
    await expect.poll(() => watcher.setAsideEdits.trigger.count()).toBe(0)
    await leave(watcher)
  }
  expect(sent).not.toEqual([])
  expect(sent.filter(isUpdate)).toEqual([])

  await expectEveryFormat(chair)
  await publishing.open()
  await publishing.publish()
  await publishing.escape()
  await materials.open()
  // The core also runs this journey without its plugins.
  const hasBinder = existsSync(source('client/plugins/year'))
  for (const kind of MaterialKind.exclude(['comparison']).options)
    if (kind !== 'binder' || hasBinder) await expectPaper(chair, kind)
  for (const format of ReportFormat.exclude(['docx']).options) {
    await materials.row('采纳情况表').getByRole('button').first().click()
    const item = chair.page.getByRole('menuitem', { name: { xlsx: 'Excel', html: '网页' }[format] })
    expect(textOf(await download(item)), format).toContain(COMMENT)
  }
  const forHandingIn = MaterialKind.exclude(['comparison', 'bundle', 'binder']).options
  expect(Object.keys(unzipSync(await materials.downloadAll()))).toHaveLength(forHandingIn.length)

  // Only an amendment has the last paper.
  await adoption.amend()
  await chair.replace('不少于', '12', '20')
  await materials.open()
  await expectPaper(chair, 'comparison')

  // A stored state lists the highest client id first, so its front matter is in another order than the log's.
  const second = await openRaw(people.member, PlanId.parse(chair.id))
  second.doc.clientID = 2 ** 32 - 1
  second.doc.getMap(FRONT).set('documentNumber', '青工〔2026〕2号')
  await second.until(() => second.acked === second.sent)
  second.close()
})
