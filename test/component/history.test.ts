import { expect, test } from 'vitest'
import * as Y from 'yjs'
import { BODY } from '#shared/text/schema.ts'
import { SCHOOL_YEAR } from '../fixtures/plans.ts'
import { expectAccessible } from '../harness/axe.ts'
import { paragraphOf } from '../harness/rawClient.ts'
import { minHeight } from '../pages/screen.ts'
import { backend, mount, type MountedPlan, PHONE } from './harness/mount.ts'
import { asChair, intercept, mountPlan } from './harness/setup.ts'

const SHORT = '2026年工作计划\n一、工作目标\n1、实现安全生产零事故。'

const saveVersion = (plan: string, name: string) =>
  asChair('POST', `/plans/${plan}/versions`, { kind: 'named', name })

test('[W15] a version is named, opened, compared and renamed with the keyboard', async () => {
  const plan = await mount(SCHOOL_YEAR)
  const { history } = plan
  await plan.shell.moreButton.press('Enter')
  await plan.page.getByRole('menuitem', { name: '历史' }).press('Enter')
  await history.shows('还没有历史版本')
  await expectAccessible(history)
  await history.button('保存当前版本').press('Enter')
  await plan.type('草')
  await plan.press('Escape')
  await expect.poll(() => plan.focusedText()).toBe('保存当前版本')
  await plan.press('Enter')
  await plan.type('初稿')
  await expectAccessible(history)
  await plan.press('Enter')
  await history.shows('已命名为“初稿”')
  await history.version('初稿').waitFor()
  await expectAccessible(history)

  await plan.append('教工书画展', '（十月）')
  await history.version('初稿').press('Enter')
  await history.inserted.filter({ hasText: '（十月）' }).waitFor()
  await expect.poll(() => plan.focusedText()).toBe('初稿')
  await expect.poll(() => history.text('已命名为').count()).toBe(0)
  await expect.poll(() => history.lines.count()).toBeLessThan(8)
  await history.click('显示全文')
  await expect.poll(() => history.lines.count()).toBeGreaterThan(30)
  await expectAccessible(history)

  await history.rename('送审稿')
  await history.heading('送审稿').waitFor()
  await history.button('返回历史').click()
  await history.version('送审稿').waitFor()
  await expect.poll(() => plan.focusedText()).toContain('送审稿')
})

test('[W15] a delegate has no history panel', async () => {
  const plan = await mount(SHORT, { role: 'delegate' })
  await plan.shell.moreButton.click()
  const items = plan.page.getByRole('menuitem')
  await items.first().waitFor()
  await expect.poll(() => items.filter({ hasText: '历史' }).count()).toBe(0)
})

test('[soak] offline, the history says so, and loads when the network is back', async () => {
  const plan = await mount(SHORT)
  const { history } = plan
  await history.open()
  await history.shows('还没有历史版本')
  await plan.comments.open()
  await plan.tab.setOffline(true)
  await history.open()
  await history.shows('连不上服务器')
  await expectAccessible(history)
  await plan.tab.setOffline(false)
  await history.shows('还没有历史版本')
  await history.alert().waitFor({ state: 'detached' })
})

test('[W15] importing into a plan saves the previous text as a version', async () => {
  const plan = await mount(SCHOOL_YEAR)
  const { history, editor } = plan
  const before = await editor.lines()
  await plan.importDialog.importText('一、补充目标\n1、新建职工书屋2个。')
  await editor.block('新建职工书屋').waitFor()
  // The text takes the focus a frame later, which would close an open menu.
  await expect.poll(() => editor.hasFocus()).toBe(true)
  await history.open()
  await history.version('王敏导入之前').click()
  await history.inserted.filter({ hasText: '新建职工书屋2个' }).waitFor()
  await expect.poll(() => history.deleted.count()).toBe(1)
  await expect.poll(async () => (await editor.lines()).toSpliced(-4, 2)).toEqual(before)
})

test.each([
  { language: 'zh-Hant', history: '歷史' },
  { language: 'en', history: 'History' },
] as const)(
  '[soak] on a dark phone in $language, the history fits and has large touch targets',
  async (words) => {
    const id = await backend().createPlan(SHORT)
    await saveVersion(id, '初稿')
    const plan = await mountPlan(id, { ...PHONE, dark: true, language: words.language })
    const { history } = plan
    await plan.panel.open(words.history)
    await history.versions.waitFor()
    await expectAccessible(plan)
    await history.versions.click()
    await history.noChanges.waitFor()
    await expectAccessible(history)
    await expect.poll(() => minHeight(history.versionButtons)).toBeGreaterThanOrEqual(44)
    await expect.poll(() => plan.overflow()).toBe(0)
  },
)

test('[soak][W15] Escape does not close the dialog while a restore is running', async () => {
  const plan = await mount(SHORT)
  const { history, editor } = plan
  await saveVersion(plan.id, '全稿')
  const before = await editor.lines()
  await plan.append('实现安全生产零事故', '——年底考核')
  await history.open()
  await history.version('全稿').click()
  const confirmation = await history.startRestore()
  const [requested, released] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()]
  await intercept(plan.page, '**/versions', async (route) => {
    if (route.request().method() === 'POST') {
      requested.resolve()
      await released.promise
    }
    await route.fallback()
  })
  await confirmation.click('还原')
  await requested.promise
  await plan.press('Escape')
  await expect.poll(() => confirmation.closeButton.isDisabled()).toBe(true)
  released.resolve()
  await history.shows('已还原')
  await expect.poll(() => editor.lines()).toEqual(before)
  await confirmation.closed()
})

function element(name: string, attributes: Record<string, string | number>, ...children: Y.XmlElement[]) {
  const node = new Y.XmlElement(name)
  // Yjs types attributes as strings, but the editor stores numbers as they are.
  for (const [key, value] of Object.entries(attributes)) node.setAttribute(key, value as string)
  node.insert(0, children)
  return node
}

/** Appends marked text, a nested list and a table with a merged cell. */
function appendRichContent(doc: Y.Doc): void {
  const text = new Y.XmlText()
  text.applyDelta([
    { insert: '经费' },
    { insert: '三千元', attributes: { bold: {}, underline: {} } },
    { insert: '见' },
    { insert: '办法', attributes: { link: { href: 'https://example.org/' } } },
  ])
  const marked = element('paragraph', { id: 'marked' })
  marked.insert(0, [text])
  const nested = element('orderedList', {}, element('listItem', { id: 'i2' }, paragraphOf('摄影')))
  const list = element(
    'bulletList',
    {},
    element('listItem', { id: 'i1' }, paragraphOf('兴趣小组'), nested),
    element('listItem', { id: 'i3' }, paragraphOf('读书会')),
  )
  const cell = (id: string, content: string, span = {}) =>
    element('tableCell', { id, ...span }, paragraphOf(content))
  const table = element(
    'table',
    {},
    element('tableRow', {}, cell('c1', '月份'), cell('c2', '工作')),
    element('tableRow', {}, cell('c3', '全年', { colspan: 2 })),
  )
  doc.getXmlFragment(BODY).push([marked, list, table])
}

const structureOf = async ({ editor }: MountedPlan) => ({
  blocks: await editor.listing(),
  marks: await Promise.all(['strong', 'u', 'a'].map((tag) => editor.find(tag).allInnerTexts())),
})

test('[W15] a restore brings back lists, tables and marks, as one undo step', async () => {
  const id = await backend().createPlan(SHORT)
  const writer = await backend().connect(id)
  appendRichContent(writer.doc)
  await writer.until(() => writer.acked === writer.sent)
  await saveVersion(id, '全稿')
  const plan = await mountPlan(id)
  const { history, editor } = plan
  const before = await structureOf(plan)
  expect(before.marks).toEqual([['三千元'], ['三千元'], ['办法']])
  expect(before.blocks).toMatch(/•# 摄影.*\{1x2\} 全年/su)
  const expectEmpty = () => expect.poll(async () => (await editor.lines()).join('')).toBe('')
  await editor.root.focus()
  await plan.press('ControlOrMeta+a', 'Delete')
  await expectEmpty()

  await history.open()
  await history.version('全稿').click()
  await history.changes.root.waitFor()
  await (await history.startRestore()).submit()
  await expect.poll(() => structureOf(plan)).toEqual(before)
  await expect.poll(() => writer.text()).toContain('零事故')
  await editor.root.focus()
  await plan.press('ControlOrMeta+z')
  await expectEmpty()
})
