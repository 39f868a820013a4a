/** The session replaces its document after a restore, a refusal or a divergence, and the editor with it. */
import { expect, test } from 'vitest'
import { PlanId } from '#shared/plan/ids.ts'
import { openBallot, post } from '../harness/adoption.ts'
import { boxOf } from '../pages/controls.ts'
import { backend, mount, type MountedPlan, NARROW } from './harness/mount.ts'
import { fillStorage, storedText } from './harness/setup.ts'
import { mountTable } from './harness/table.ts'

const line = (n: number): string => `第${n}段：开展职工活动${'，走访慰问困难职工'.repeat(n % 7)}。`

async function restore({ tab }: MountedPlan, backup: Uint8Array): Promise<void> {
  await tab.setOffline(true)
  await backend().restore(backup)
  await tab.setOffline(false)
}

test.each([
  ['at a desk', 120, {}],
  ['on a narrow screen', 120, NARROW],
  ['in a long plan', 400, {}],
])(
  '[variant %$][T16] a restore keeps the focus, the selection and the scroll position %s',
  async (_, count, options) => {
    const plan = await mount(Array.from({ length: count }, (__, n) => line(n)).join('\n'), options)
    const { editor } = plan
    const backup = backend().app.snapshot()
    await editor.clickEnd('第3段')
    await plan.page.keyboard.insertText('备份之后写的话'.repeat(20))
    await expect.poll(() => storedText(plan.id)).toContain('备份之后写的话')
    await plan.status('saved').waitFor({ state: 'attached' })
    await editor.clickEnd('第70段')
    await editor.selectAfter('第70段：开展', '职工')
    const top = async (): Promise<number> => (await boxOf(editor.block('第70段'))).y
    const before = await top()

    await restore(plan, backup)
    await expect.poll(() => editor.content()).not.toContain('备份之后写的话')
    await plan.ready()
    expect(await editor.selectedText()).toBe('职工')
    await expect.poll(top).toBeCloseTo(before, -1)
    await plan.page.keyboard.insertText('文体')
    await expect.poll(() => storedText(plan.id)).toContain('第70段：开展文体活动。')
  },
)

test('[soak][T16] the cursor of a paragraph that the restore took goes to the one before', async () => {
  const plan = await mount('第一段。\n第二段。')
  const backup = backend().app.snapshot()
  await plan.editor.clickEnd('第一段')
  await plan.type('', '新的一段')
  await expect.poll(() => storedText(plan.id)).toContain('新的一段')
  await plan.status('saved').waitFor()
  await restore(plan, backup)
  await expect.poll(() => plan.editor.content()).not.toContain('新的一段')
  await plan.ready()
  await plan.type('续')
  await expect.poll(() => plan.editor.lines()).toEqual(['第一段。续', '第二段。'])
})

test('[T16] a text that was read-only for a while has its focus and cursor again', async () => {
  const plan = await mount('第一段。\n第二段。', { role: 'member' })
  const [chair, member] = [await backend().user('chair'), await backend().user('member')]
  const isEditable = () => plan.editor.root.getAttribute('contenteditable')
  await plan.editor.clickEnd('第二段')
  await plan.press('ArrowLeft')
  const { round, fingerprint } = await openBallot(chair, PlanId.parse(plan.id), [member])
  await expect.poll(isEditable).toBe('false')
  await post(chair, PlanId.parse(plan.id), { kind: 'round-withdrawn', round, fingerprint, reason: '再改改' })
  await expect.poll(isEditable).toBe('true')
  await plan.type('落')
  await expect.poll(() => plan.editor.lines()).toEqual(['第一段。', '第二段落。'])
})

test('[T16] a restore keeps the task table’s grouping and cursor, and the words of its open cell', async () => {
  const plan = await mountTable()
  const { table } = plan
  const backup = backend().app.snapshot()
  await table.row('志愿服务').set('budget', '900')
  await expect.poll(() => storedText(plan.id)).toContain('900')
  await plan.status('saved').waitFor()
  await table.groupBy('section')
  await table.row('春游').edit('owners')
  await plan.type('赵老师')

  await restore(plan, backup)
  await table.row('志愿服务').cell('budget').getByText('900').waitFor({ state: 'detached' })
  await expect.poll(() => table.focused()).toBe('春游 owners')
  expect(await table.groupNames()).toContain('二、月度安排')
  await plan.press('Enter')
  await expect.poll(() => table.input.inputValue()).toBe('赵老师')
})

test.each(['the store works again', 'she does without it'])(
  '[variant %$][O3] a text that a full store cannot put aside stays read-only under one notice, until %s',
  async (until) => {
    const plan = await mount('第一段。\n第二段。', NARROW)
    const backup = backend().app.snapshot()
    await plan.append('第一段', '备份之后写的话')
    await expect.poll(() => storedText(plan.id)).toContain('备份之后写的话')
    await plan.status('saved').waitFor({ state: 'attached' })
    const repair = await fillStorage(plan)
    await restore(plan, backup)
    await plan.text('您的修改还没能收好').waitFor()
    expect(await plan.editor.root.getAttribute('contenteditable')).toBe('false')
    expect(await plan.page.locator('.plan-banner').allInnerTexts()).toEqual([])
    expect(await plan.editor.content()).toContain('备份之后写的话')

    await (until === 'the store works again' ? repair() : plan.click('不存本机，联网继续'))
    await plan.shows('正文已换成恢复出的那一份')
    await expect.poll(() => plan.editor.lines()).toEqual(['第一段。', '第二段。'])
    expect(await storedText(plan.id)).not.toContain('备份之后写的话')
    await plan.setAsideEdits.counting(1).click()
    await plan.setAsideEdits.shows('备份之后写的话')
    await plan.setAsideEdits.click('丢弃')
    await plan.confirmation.submit()
    await plan.status('saved').waitFor({ state: 'attached' })
  },
)
