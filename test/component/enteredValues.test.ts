/** What is typed straight after a button or into a cell goes where it was meant, and shows as it was typed. */
import { expect, test } from 'vitest'
import { hasFocus } from '../pages/controls.ts'
import { PHONE } from './harness/mount.ts'
import { mountTable } from './harness/table.ts'

const GOALS = '2027年工作计划\n一、工作目标\n'

test.each([
  ['a desk', {}],
  ['a phone', PHONE],
])(
  '[variant %$] on %s, a total that is typed after 另填金额… leaves the rate as it is',
  async (_name, options) => {
    const plan = await mountTable('2027年工作计划\n一、月度安排\n六月份：\n1、中秋节慰问，人均200元', options)
    const { table } = plan
    await table.decideSum('200元', '另填金额…')
    await plan.type('17200')
    const total = table.popover.root.getByRole('textbox', { name: '这笔经费的总额' })
    expect([await hasFocus(total), await total.inputValue()]).toEqual([true, '17200'])
    await plan.press('Enter')
    await expect.poll(() => table.total.textContent()).toContain('17,200元')
    expect(await plan.editor.lines()).toContain('中秋节慰问，人均200元（经费：17200元）')
  },
)

test('a figure that is typed into the field that a question opens replaces the old one', async () => {
  const plan = await mountTable(`${GOALS}1、筹集慰问金600010000元。`)
  await plan.table.row('慰问金').answer('更正…')
  await plan.correction.focusedInput.waitFor()
  await plan.type('8000', '')
  await expect.poll(() => plan.editor.lines()).toContain('筹集慰问金8000元。')
})

test('a target shows as it was entered, also if the text had those words already', async () => {
  const plan = await mountTable(`${GOALS}1、发展会员至少20人。\n2、投诉不超过20件。`)
  const target = (title: string) => expect.poll(() => plan.table.row(title).cell('target').textContent())
  await target('会员').toBe('不少于20人')
  await plan.table.row('会员').edit('target')
  await plan.type('至少20人', '')
  await target('会员').toBe('至少20人')
  await plan.table.row('投诉').set('target', '少于20件')
  await target('投诉').toBe('少于20件')
  await plan.press('ControlOrMeta+z', 'ControlOrMeta+z')
  await target('投诉').toBe('不超过20件')
  await target('会员').toBe('不少于20人')
})
