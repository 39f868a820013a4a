import { expect, test } from 'vitest'
import type * as Y from 'yjs'
import type { FieldPlacement } from '#shared/plan/blocks/block.ts'
import { frontOf } from '#shared/text/fromDoc.ts'
import { FRONT } from '#shared/text/roots.ts'
import { adopt } from '../harness/adoption.ts'
import { expectAccessible } from '../harness/axe.ts'
import { importDoc } from '../harness/exporting.ts'
import { wordText } from '../pages/adoption.ts'
import { backend, type MountedPlan, mount, mountNewPlan, mountPath, PHONE } from './harness/mount.ts'
import { mountPlan } from './harness/setup.ts'

const PROSE = '2027年工作计划\n一、月度安排\n三月份：\n1、春游\n2、棋赛（室内）'
const NOTE = '（负责人：王芳；经费：300元）'
const WITH_FIELDS = PROSE.replace('春游', `春游${NOTE}`)

function docOf(source: string, fields: FieldPlacement = 'annex'): Y.Doc {
  const doc = importDoc(source)
  doc.getMap(FRONT).set('fields', fields)
  return doc
}

/** Reads the setting as a colleague's device has it. */
async function watchSetting(plan: MountedPlan): Promise<() => FieldPlacement | undefined> {
  await plan.ready()
  const { doc } = await plan.backend.connect(plan.id)
  return () => frontOf(doc).fields
}

test('a blank plan has the annex, loses it to a pasted text with fields, and gets it back on undo', async () => {
  const plan = await mountNewPlan()
  const setting = await watchSetting(plan)
  expect(setting()).toBe('annex')
  await plan.editor.paste({ text: WITH_FIELDS })
  await plan.placement.button('仍印在正文里').waitFor()
  await expect.poll(setting).toBeUndefined()
  await plan.press('ControlOrMeta+z')
  await expect.poll(setting).toBe('annex')
  await plan.editor.paste({ text: PROSE })
  await plan.editor.block('春游').waitFor()
  await plan.ready()
  expect(setting()).toBe('annex')
  expect(await plan.placement.root.count()).toBe(0)
})

test.each([
  ['annex', PROSE],
  [undefined, WITH_FIELDS],
])('an imported plan gets the setting %s, and its copy keeps it', async (expected, text) => {
  const app = await mountPath('/')
  await app.importDialog.importText(text)
  expect((await watchSetting(app))()).toBe(expected)
  await app.remount('/')
  await app.home.copyPlan('2027年工作计划')
  await app.home.openPlan('副本')
  expect((await watchSetting(app))()).toBe(expected)
})

test('the switch is one undo step, and the preview shows the paper', async () => {
  const plan = await mount(docOf(WITH_FIELDS))
  const setting = await watchSetting(plan)
  await expect.poll(() => plan.editor.notes()).toBe(NOTE)
  await expectAccessible(plan)
  await plan.placement.button('预览').click()
  await plan.paperPreview.getByRole('cell', { name: '王芳' }).waitFor()
  expect(await plan.paperPreview.innerText()).not.toContain(NOTE)
  await expectAccessible(plan.dialog)
  await plan.press('Escape')

  await plan.editor.selectAfter('棋赛')
  await plan.type('决赛')
  await plan.placement.button('改为印在正文里').click()
  await expect.poll(setting).toBe('inline')
  await expect.poll(() => plan.editor.notes()).toBe('')
  await plan.press('ControlOrMeta+z')
  await expect.poll(setting).toBe('annex')
  await expect.poll(() => plan.editor.notes()).toBe(NOTE)
  expect(await plan.editor.content()).toContain('棋赛决赛')
})

test.each([
  ['改为印在附件里', 'annex'],
  ['仍印在正文里', 'inline'],
])(
  '[variant %$] an older draft is offered the annex before an export, until the answer %s',
  async (answer, expected) => {
    const plan = await mount(WITH_FIELDS)
    const setting = await watchSetting(plan)
    await plan.placement.button('仍印在正文里').waitFor()
    await plan.materials.open()
    await plan.placementOffer.button('预览').click()
    await plan.paperPreview.getByRole('cell', { name: '王芳' }).waitFor()
    await plan.press('Escape')
    expect(setting()).toBeUndefined()
    await plan.placementOffer.button(answer).click()
    await expect.poll(setting).toBe(expected)
    await plan.materials.backToText()
    await plan.placement.button('仍印在正文里').waitFor({ state: 'detached' })
    await plan.materials.open()
    await plan.materials.button('计划正文').waitFor()
    expect(await plan.placementOffer.root.count()).toBe(0)
  },
)

test('[soak] a plan without bracketed fields can leave its annex out on the tab of files', async () => {
  const plan = await mount(docOf(PROSE))
  await plan.materials.open()
  expect(await wordText(await plan.materials.download('计划正文'))).toContain('任务分解表')
  await plan.placementOffer.button('不要附件').click()
  await plan.placementOffer.button('加上附件').waitFor()
  expect(await wordText(await plan.materials.download('计划正文'))).not.toContain('任务分解表')
})

test('the annex that the chair accepts in the last look is adopted with the text', async () => {
  const { adoption, placementOffer, placement, paperPreview } = await mount(WITH_FIELDS)
  await adoption.openForm()
  await placementOffer.button('改为印在附件里').click()
  const file = await adoption.recordMeeting(5)
  expect(await wordText(file)).toMatch(/春游\n.*任务分解表.*王芳/su)
  await placement.button('改为印在正文里').waitFor({ state: 'detached' })
  await placement.button('预览').click()
  await paperPreview.getByRole('cell', { name: '王芳' }).waitFor()
})

test('[soak] an adopted plan without the setting gets no offer', async () => {
  const chair = await backend().user('chair')
  const id = await chair.plan(WITH_FIELDS)
  await adopt(chair, id)
  const plan = await mountPlan(id)
  await plan.materials.open()
  await plan.materials.button('计划正文').waitFor()
  expect([await plan.placement.root.count(), await plan.placementOffer.root.count()]).toEqual([0, 0])
})

test('[soak] a delegate, and a writer in 建议模式, see the notes and have no switch', async () => {
  const plan = await mount(docOf(WITH_FIELDS))
  const delegate = await plan.openAs('delegate')
  await plan.suggesting.start()
  for (const { editor, placement } of [delegate, plan]) {
    await expect.poll(() => editor.notes()).toBe(NOTE)
    await expect.poll(() => placement.root.getByRole('button').allInnerTexts()).toEqual(['预览'])
  }
  await plan.editor.selectAfter('王芳')
  await plan.type('、李红')
  await expect.poll(() => plan.editor.notes()).toContain('王芳、李红')
  await expect.poll(async () => (await plan.suggesting.added.allTextContents()).join('')).toBe('、李红')
  await plan.suggesting.submit(1)
})

test.each([{}, PHONE])(
  '[variant %$] a note takes an input method, inside it and after it: %o',
  async (screen) => {
    const plan = await mount(docOf(WITH_FIELDS), screen)
    await expect.poll(() => plan.editor.notes()).toBe(NOTE)
    for (const [after, letters, chosen] of [
      ['王芳', 'lihong', '、李红'],
      ['300元）', 'deng', '等'],
    ] as const) {
      await plan.editor.selectAfter(after)
      await plan.editor.compose(letters.slice(0, 2))
      await plan.editor.compose(letters)
      await plan.page.keyboard.insertText(chosen)
    }
    await expect.poll(() => plan.editor.listing()).toContain('春游（负责人：王芳、李红；经费：300元）等')
    await expect.poll(() => plan.editor.notes()).toBe('（负责人：王芳、李红；经费：300元）')
  },
)

test('[soak] the arrow keys, find and comments reach into a note', async () => {
  const plan = await mount(docOf(WITH_FIELDS))
  await expect.poll(() => plan.editor.notes()).toBe(NOTE)
  await plan.editor.selectAfter('春游')
  await plan.pressTimes('ArrowRight', '（负责人：'.length)
  await plan.press('Shift+ArrowRight')
  await plan.type('李')
  await expect.poll(() => plan.editor.notes()).toContain('负责人：李芳；')
  await plan.comments.start('300元')
  await plan.comments.post('够不够？')
  await plan.comments.thread('够不够？').root.waitFor()
  await plan.editor.selectAfter('春游')
  await plan.press('ControlOrMeta+f')
  await plan.findBar.query.fill('李芳')
  await expect.poll(() => plan.findBar.currentMatch.innerText()).toBe('李芳')
})

test('[soak] fields in a table’s cell are notes too, and stay so while the cell is typed in', async () => {
  const table = `| 月份 | 工作内容 |\n|---|---|\n| 三月 | 春游${NOTE} |\n| 四月 | 棋赛 |`
  const plan = await mount(docOf(`# 2027年工作计划\n\n## 月度安排\n\n${table}`))
  await expect.poll(() => plan.editor.notes()).toBe(NOTE)
  await plan.editor.selectAfter('春游')
  await plan.type('踏青')
  await expect.poll(() => plan.editor.find('td', '春游踏青').count()).toBe(1)
  await expect.poll(() => plan.editor.notes()).toBe(NOTE)
})
