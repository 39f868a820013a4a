import { strToU8, zipSync } from 'fflate'
import { expect, test } from 'vitest'
import * as Y from 'yjs'
import { DEFAULT_NUMBERING } from '#shared/plan/blocks/block.ts'
import type { PlanId } from '#shared/plan/ids.ts'
import { MAX_NAME_LENGTH } from '#shared/plan/validation/limits.ts'
import { readSource } from '#shared/reading/reader/source.ts'
import { writeBlocks } from '#shared/text/toDoc.ts'
import { PAYLOADS } from '../fixtures/xss.ts'
import { post } from '../harness/adoption.ts'
import { testId } from '../harness/ids.ts'
import { ANCHOR } from '../harness/testApp.ts'
import { appendPayloads, badAddress, watchForXss } from '../harness/xss.ts'
import { backend, mount, mountEmpty, mountPath } from './harness/mount.ts'
import { asChair } from './harness/setup.ts'

/** Part of a late payload: once it is shown, they all are. */
const MARKER = 'onbeforeinput'

/** Chromium reports these for a parsed document without a window, in which nothing can run. */
const INERT_DOCUMENT_REPORTS = /^blocked (?:script-src-attr inline|base-uri) /u

test('[T7][T13] none of 60 pasted payloads runs, alone or inside a plan', async () => {
  expect(PAYLOADS).toHaveLength(60)
  const { editor, page } = await mountEmpty()
  const { expectNothingRan } = await watchForXss(page)
  for (const payload of PAYLOADS) {
    await editor.paste({ html: `<p>${payload}尾</p>`, text: '尾' })
    await editor.paste({ html: `<h2>一、工作目标</h2><ul><li>${payload}</li></ul><p>1、新建小组5个。</p>` })
    await editor.paste({
      html: `<table><tr><td>月份</td><td>工作</td></tr><tr><td>三月</td><td>${payload}</td></tr></table>`,
    })
  }
  await expectNothingRan(INERT_DOCUMENT_REPORTS)
})

const escapeXml = (text: string): string =>
  text.replace(/[&<>"]/gu, (one) => `&#${one.charCodeAt(0)};`).replace(/[^\P{Cc}\t\n]/gu, '')

test('[T7] no payload in a .docx runs, as text or as a link target', async () => {
  const paragraphs = PAYLOADS.map(
    (text, index) =>
      `<w:p><w:hyperlink r:id="rId${index}"><w:r><w:t>${escapeXml(text)}</w:t></w:r></w:hyperlink></w:p>`,
  )
  const targets = PAYLOADS.map(
    (_, index) =>
      `<Relationship Id="rId${index}" Type="http://schemas.openxmlformats.org/officeDocument/2006/relationships/hyperlink" Target="${escapeXml(badAddress(index))}" TargetMode="External"/>`,
  )
  const docx = zipSync({
    'word/document.xml': strToU8(
      `<w:document xmlns:w="w" xmlns:r="r"><w:body>${paragraphs.join('')}</w:body></w:document>`,
    ),
    'word/_rels/document.xml.rels': strToU8(`<Relationships>${targets.join('')}</Relationships>`),
  })
  const { importDialog, editor, page } = await mount('2026年工作计划')
  const { expectNothingRan } = await watchForXss(page)
  await importDialog.importFile('计划.docx', Buffer.from(docx))
  await editor.block(MARKER).waitFor()
  await expectNothingRan()
})

test('[T7] no payload in a raw update runs, when it arrives or when the plan is opened again', async () => {
  const plan = await mount('2026年工作计划\n一、月程安排')
  const { expectNothingRan } = await watchForXss(plan.page)
  appendPayloads((await backend().connect(plan.id)).doc)
  await plan.editor.block(MARKER).waitFor()
  await expectNothingRan()
  await plan.remount()
  await plan.editor.block(MARKER).waitFor()
  await expectNothingRan()
})

function createTitled(title: string): Promise<PlanId> {
  const doc = new Y.Doc()
  const front = { organisation: title, period: null, kind: null, numbering: DEFAULT_NUMBERING, title }
  writeBlocks(doc, front, readSource('一、目标\n1、新建小组5个。', testId).blocks)
  return backend().createPlan(doc)
}

test('[T7] no payload in titles, names or comments runs on the home page, in panels or in dialogs', async () => {
  let plan = await createTitled('')
  for (const payload of PAYLOADS) plan = await createTitled(payload)
  const names = PAYLOADS.map((payload) => payload.replace(/\s+/gu, ' ').slice(0, MAX_NAME_LENGTH))
  await asChair('POST', '/roster', { names })
  const member = await backend().user('member')
  const anchor = { ...ANCHOR, quote: PAYLOADS[20] ?? '' }
  for (const text of PAYLOADS) await post(member, plan, { kind: 'comment', anchor, text })
  backend().app.db.run('UPDATE committees SET name = ?', PAYLOADS.join(' '))

  const app = await mountPath('/verify')
  const { expectNothingRan } = await watchForXss(app.page)
  await app.remount('/')
  await app.home.planTitles.first().waitFor()
  await app.shows(MARKER)
  await expectNothingRan()

  await app.remount(`/plan/${plan}`)
  await app.ready()
  for (const panel of ['任务表', '意见', '历史', '检查']) {
    await app.panel.open(panel)
    await app.loadingPanel.waitFor({ state: 'detached' })
    await expectNothingRan()
  }
  await app.comments.open()
  await app.comments.button('显示后面的').click()
  await app.comments.thread(MARKER).root.waitFor()
  await expectNothingRan()
  await app.share.open()
  await app.share.shows(MARKER)
  await expectNothingRan()
})
