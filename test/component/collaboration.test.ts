/** Typing, carets, IME composition and undo while a colleague edits. */
import { expect, test } from 'vitest'
import * as Y from 'yjs'
import { awarenessFrame } from '../../server/relay/awareness/frames.ts'
import { BODY, FRONT } from '#shared/text/schema.ts'
import { SCHOOL_YEAR } from '../fixtures/plans.ts'
import { sampled } from '../harness/cases.ts'
import type { Client } from '../harness/rawClient.ts'
import { backend, mount, type MountedPlan, mountPath, PHONE } from './harness/mount.ts'

async function mountTwo(source: string): Promise<[MountedPlan, MountedPlan]> {
  const chair = await mount(source)
  return [chair, await chair.openAs('member')]
}

const shows = ({ editor }: MountedPlan, text: string): Promise<void> =>
  expect.poll(() => editor.content()).toContain(text)

test('[P4][T8] two members type in the same paragraph and in the same goal at once', async () => {
  const [a, b] = await mountTwo(SCHOOL_YEAR)
  for (const text of ['履行维护、建设', '慰问困难教职工']) {
    await a.editor.clickEnd(text)
    await b.editor.clickStart(text)
    await a.editor.blockWithCaretAtStart(text).waitFor()
    await Promise.all([
      a.page.keyboard.type('ABCDEFGHIJ', { delay: 15 }),
      b.page.keyboard.type('klmnopqrst', { delay: 15 }),
    ])
  }
  const lines = await a.convergedWith(b)
  expect(lines.join().match(/ABCDEFGHIJ/gu)).toHaveLength(2)
  expect(lines.join().match(/klmnopqrst/gu)).toHaveLength(2)
  expect(lines.find((line) => line.includes('慰问困难教职工'))).toMatch(/^klmnopqrst慰问.*ABCDEFGHIJ$/u)
})

test('[soak][T8] the cursor stays where it was clicked while a colleague types without pause', async () => {
  const [a, b] = await mountTwo(SCHOOL_YEAR)
  await a.editor.clickEnd('迎新年联欢会')
  const targets = Array.from({ length: sampled(2, 12) }, () => [
    '履行维护、建设',
    '慰问困难教职工',
    '教工书画展',
  ]).flat()
  const reached: string[] = []
  const keepTyping = async (): Promise<void> => {
    while (reached.length < targets.length) {
      await a.page.keyboard.type('一边写', { delay: 10 })
      await a.pressTimes('Backspace', 2)
      // Backpressure: on a busy machine, updates would queue up in the other page and block its input.
      await b.editor.xml()
    }
  }
  const keepClicking = async (): Promise<void> => {
    for (const text of targets) {
      await b.editor.block(text).click()
      const before = await b.editor.xml()
      await expect.poll(() => b.editor.xml()).not.toBe(before)
      const block = await b.editor.textAtCursor()
      reached.push(targets.find((target) => block.includes(target)) ?? block)
    }
  }
  await Promise.all([keepTyping(), keepClicking()])
  expect(reached).toEqual(targets)
})

test('[T8] a keystroke in flight stays with its text when a colleague splits the block before it', async () => {
  const [a, b] = await mountTwo('2027年工作计划\n一、总体要求\n依靠基层力量。')
  const stored = await a.backend.connect(a.id, 'reader')
  await a.editor.selectAfter('依靠')
  await b.editor.selectAfter('基层')
  const deliver = b.tab.holdOutgoing()
  await b.page.keyboard.insertText('工')
  await a.press('Enter')
  await stored.until(() => !stored.text().includes('依靠基层'))
  deliver()
  await expect.poll(() => b.editor.lines()).toHaveLength(4)
  await b.page.keyboard.insertText('会')
  for (const { editor } of [a, b])
    await expect.poll(async () => (await editor.lines()).slice(2)).toEqual(['依靠', '基层工会力量。'])
})

/** Each edit has its own paragraph, `<name>依靠基层力量。`. The colleague's caret starts after the name. */
const EDITS: [name: string, keys: string[], result: string][] = [
  ['输入', ['x', 'y'], '输入xy依靠基层工会力量。'],
  ['删除', ['Delete'], '删除靠基层工会力量。'],
  ['加粗', ['Shift+End', 'ControlOrMeta+b'], '加粗依靠基层工会力量。'],
  ['拆分', ['Enter'], '拆分¶依靠基层工会力量。'],
  ['空行', ['Home', 'Enter'], '¶¶空行依靠基层工会力量。'],
  ['合并', ['Home', 'Backspace'], '。合并依靠基层工会力量。'],
  ['移动', ['Alt+ArrowUp'], '移动依靠基层工会力量。¶空行'],
  ['转换', ['ControlOrMeta+Alt+2'], '转换依靠基层工会力量。'],
  ['列表', ['ControlOrMeta+Shift+8'], '列表依靠基层工会力量。'],
]

// test/unit/editor/colleagues.test.ts makes the same edits beside a cursor.
test('[T6][T8] a composition stays with its text through a colleague’s edits', async () => {
  const lines = EDITS.map(([name]) => `${name}依靠基层力量。`)
  const [a, b] = await mountTwo(['2027年工作计划', '一、总体要求', ...lines, '二、工作目标'].join('\n'))
  const synced = () => expect.poll(async () => (await a.editor.xml()) === (await b.editor.xml())).toBe(true)
  for (const [name, keys, result] of EDITS) {
    await b.editor.selectAfter(`${name}依靠基层`)
    await b.editor.compose('gong')
    await synced()
    const before = await a.editor.xml()
    await a.editor.selectAfter(name)
    await a.press(...keys)
    await expect.poll(() => a.editor.xml(), { message: name }).not.toBe(before)
    await synced()
    if (name === '输入') await shows(b, '输入xy')
    await b.editor.compose('gonghui')
    await b.page.keyboard.insertText('工')
    await b.page.keyboard.insertText('会')
    for (const plan of [b, a]) await shows(plan, result)
  }
  await expect.poll(() => a.editor.content()).not.toContain('g')
})

test('[T6] a composition continues while a colleague replaces values in its block', async () => {
  const [a, b] = await mountTwo('2026年工作计划\n一、工作目标\n1、慰问职工12人次，举办讲座4场。')
  await a.editor.clickEnd('慰问职工')
  await a.editor.compose('gong')
  for (const [chip, value] of [
    ['12人次', '15'],
    ['4场', '6'],
  ] as const) {
    await b.correctValue(chip, value)
    // The colleague's caret may divide the underline.
    await a.editor.readings(chip.replace(/\d+/u, value)).first().waitFor()
    await a.editor.compose(`gonghui${value}`)
  }
  await a.page.keyboard.insertText('工会')
  for (const { editor } of [a, b])
    await expect.poll(async () => (await editor.lines()).at(-1)).toBe('慰问职工15人次，举办讲座6场。工会')
})

test('[T8] Home reaches the start of a line with chips, also right after typing', async () => {
  const plan = await mount('2026年工作计划\n一、工作目标\n1、筹集慰问金600010000元。', { language: 'en' })
  const { editor } = plan
  await plan.chips.line('筹集慰问金').waitFor()
  await editor.clickEnd('筹集慰问金')
  await plan.type('尾')
  await plan.press('Home')
  await plan.type('头')
  await expect.poll(async () => (await editor.lines()).at(-1)).toBe('头筹集慰问金600010000元。尾')
  await editor.clickEnd('筹集慰问金')
  await plan.type('巴')
  await plan.press('Shift+Home')
  await plan.type('新')
  await expect.poll(async () => (await editor.lines()).at(-1)).toBe('新')
})

test('[T3][P6] opening a plan writes nothing, in any role, and a delegate cannot edit it', async () => {
  const id = await backend().createPlan(SCHOOL_YEAR)
  const logLength = () => backend().app.db.all('SELECT count(*) AS rows FROM log WHERE plan = ?', id)
  const before = logLength()
  const plan = await (await mountPath(`/plan/${id}`)).ready()
  await plan.openAs('member')
  const delegate = await plan.openAs('delegate', PHONE)
  await delegate.shell.stageBar.button('提意见').waitFor()
  await delegate.editor.clickEnd('教工书画展')
  await delegate.type('不该出现')
  await expect.poll(() => delegate.editor.lines()).toEqual(await plan.editor.lines())
  await expect.poll(() => delegate.editor.root.getAttribute('contenteditable')).toBe('false')
  await plan.editor.clickEnd('教工书画展')
  await plan.check.open()
  await plan.remount()
  await plan.ready()
  expect(logLength()).toEqual(before)
})

// Invalid carets: one that throws while rendering leaves the text stale, and the next key writes that text back.
const SHORT = '工会2026年工作计划\n一、工作目标\n开头的话。\n删去的话。\n末尾的话。\n'

/** The colleague types, then the page does, and both edits must survive. */
async function expectBothEditsKept(plan: MountedPlan, colleague: Client): Promise<void> {
  colleague.type('同事写的')
  await colleague.until(() => colleague.acked === colleague.sent)
  // Presence follows the edit on the same socket, so the avatar proves delivery even if rendering failed.
  colleague.raw(awarenessFrame([{ client: colleague.doc.clientID, clock: 1, json: '{}' }]))
  await plan.avatar('李老师').waitFor()
  await plan.type('Q')
  await colleague.until(() => colleague.text().includes('。Q'))
  expect(colleague.text()).toContain('同事写的')
  await expect.poll(() => plan.editor.lines()).toContain('同事写的')
}

test('[W11][P7] a reader’s malformed caret loses nobody’s edits', async () => {
  const plan = await mount(SHORT)
  const reader = await plan.backend.connect(plan.id, 'reader')
  await plan.editor.clickEnd('开头的话')
  reader.raw(awarenessFrame([{ client: reader.doc.clientID, clock: 1, json: '{"cursor":{}}' }]))
  await plan.avatar('赵读者').waitFor()
  await expectBothEditsKept(plan, await plan.backend.connect(plan.id))
})

test('[W11][P7] a caret may point at front matter, attributes, and deleted or future content', async () => {
  const plan = await mount(SHORT)
  const colleague = await plan.backend.connect(plan.id)
  // One's own deletions are kept for undo; a colleague's are garbage-collected.
  await plan.editor.clickEnd('删去的话')
  await plan.pressTimes('Backspace', '删去的话。\n'.length)
  await colleague.until(() => !colleague.text().includes('删'))
  colleague.doc.getMap(FRONT).set('note', '前言')
  colleague.doc.getXmlFragment(BODY).delete(1)
  await expect.poll(() => plan.editor.content()).not.toContain('工作目标')
  const entries = [...Y.decodeStateVector(Y.encodeStateVector(colleague.doc))]
    .flatMap(([client, next]) => Array.from({ length: next + 10 }, (_, clock) => ({ client, clock })))
    .flatMap((id) => [{ item: id }, { type: id }, { item: id, assoc: -1 }, { type: id, assoc: -1 }])
    .map((head, client) => ({ client, clock: 1, json: JSON.stringify({ cursor: { anchor: head, head } }) }))
  // The relay would need a socket for each caret.
  plan.tab.receive(awarenessFrame(entries))
  await plan.editor.carets().first().waitFor({ state: 'attached' })
  await expectBothEditsKept(plan, colleague)
})
