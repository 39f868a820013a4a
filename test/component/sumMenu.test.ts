/** Saying what a sum is, one at a time or for a whole section. */
import { expect, test } from 'vitest'
import { violations } from '../harness/axe.ts'
import { mount, type MountedPlan, PHONE } from './harness/mount.ts'
import { mountTable, rowsOf, storedPlan } from './harness/table.ts'

const TEXT = [
  'Fernlea Tennis Club: Plan for 2027',
  'Calendar',
  'April',
  '- Open the courts',
  'June',
  '- Club tournament',
  'Money',
  'Subscriptions should bring in about £3,100 and we have £940 saved.',
  'We do not want to go above £2,000.',
  'Floodlights: £720',
  'Nets: £140',
  'Ground rent: £400',
  'Any purchase over £75 needs a second signature.',
].join('\n')
const SUMS = ['£3,100', '£940', '£2,000', '£720', '£140', '£400', '£75']
const EN = { language: 'en' } as const

const costsOf = (plan: MountedPlan) =>
  expect.poll(async () => (await storedPlan(plan)).costs?.map(({ amount }) => amount.value) ?? [])
const dashed = (plan: MountedPlan) =>
  expect.poll(async () => (await plan.answers.undecided()).map((words) => /£[\d,]+/u.exec(words)?.[0]))

test('[R14] a dashed sum takes each answer from the text, shows it, and gives it back in one undo step', async () => {
  const plan = await mount(TEXT, EN)
  const { answers, editor } = plan
  const before = await editor.lines()
  await dashed(plan).toEqual(SUMS)
  await plan.chips.open('Floodlights', '£720?')
  await expect
    .poll(() => answers.options())
    .toEqual(['A cost of £720', 'Income of £720', 'Not counted', 'Total budget', 'Subtotal'])
  expect(await violations(answers.root)).toEqual([])
  await answers.choose('A cost of £720')
  await answers.setSum('£2,000', 'Total budget')
  await answers.setSum('£75', 'Not counted')
  await answers.setSum('£400', 'Subtotal')
  await dashed(plan).toEqual(['£3,100', '£940', '£140'])
  await expect
    .poll(() => storedPlan(plan))
    .toMatchObject({
      costs: [{ quote: '£720' }],
      budget: { stated: { amount: { value: 2000 } }, subtotals: [{ quote: '£400' }] },
    })
  expect(await plan.chips.rows()).toContain('Floodlights: £720')
  expect(await editor.lines()).toEqual(before)

  await answers.openLine('second signature')
  await answers.item('£75: Not counted').click()
  await expect.poll(() => answers.options()).toContain('Not counted ✓')
  await answers.close()
  await expect.poll(() => editor.hasFocus()).toBe(true)
  await plan.pressTimes('ControlOrMeta+z', 4)
  await dashed(plan).toEqual(SUMS)
})

test('a click in a sum leaves the cursor there, so that its figure can be typed', async () => {
  const plan = await mount(TEXT, EN)
  await plan.editor.find('.sum', '£140').click()
  await plan.press('End', 'Backspace', '5')
  await plan.editor.block('Nets: £145').waitFor()
  expect(await plan.answers.root.count()).toBe(0)
})

test.each([
  ['a desk', {}],
  ['a phone', PHONE],
])('[variant %$] on %s, one step counts a section’s lines of a name and a price', async (_name, size) => {
  const plan = await mount(TEXT, { ...EN, ...size })
  const { answers } = plan
  await answers.openSum('£140')
  await answers.item('All sums of this section').click()
  await answers.section.status.getByText('3 sums ticked: £1,260').waitFor()
  expect(await answers.section.sums(true)).toEqual(['£720', '£140', '£400'])
  expect(await violations(answers.section.root)).toEqual([])
  await answers.section.checkbox('Nets').uncheck()
  await answers.section.confirm()
  await costsOf(plan).toEqual([720, 400])
  await dashed(plan).toEqual([])
})

test('a rate and a bare figure are counted by what she enters or selects', async () => {
  const plan = await mount(
    '2027年工作计划\n一、月度安排\n六月份：\n1、端午节慰问，人均200元\n二、其他\n复印另花350，由办公室办理。',
  )
  const { answers, editor } = plan
  await answers.openSum('200元')
  await answers.item('另填金额').click()
  await expect.poll(() => answers.total.evaluate((input) => input === document.activeElement)).toBe(true)
  await plan.type('很多', '')
  await plan.text('请写一个确定的金额').waitFor()
  await answers.total.fill('17200')
  await plan.press('Enter')
  await expect.poll(async () => (await storedPlan(plan)).monthly[0]?.amount?.value).toBe(17_200)
  await dashed(plan).toEqual([])

  await editor.selectAfter('另花', '350')
  await answers.openSelection()
  await answers.item('350：不计入').click()
  await answers.choose('支出 350元')
  await costsOf(plan).toEqual([350])
})

test('a sum that a colleague changes meanwhile is not answered, alone or with its section', async () => {
  const plan = await mount(TEXT, EN)
  const { answers } = plan
  const colleague = await plan.openAs('member', EN)
  const retype = async (old: string, words: string): Promise<void> => {
    await colleague.editor.selectAfter('', old)
    await colleague.type(words)
    await plan.editor.block(words).waitFor()
  }
  await answers.openSum('£720')
  await retype('Floodlights', 'Grant received')
  await answers.option('A cost of £720').click()
  await answers.alert().getByText('just been edited').waitFor()
  await answers.close()

  await answers.openLine('Money')
  await answers.item('All sums of this section').click()
  await retype('£400', '£450')
  await answers.section.confirm()
  await answers.section.alert().waitFor()
  await costsOf(plan).toEqual([])
  await answers.section.confirm()
  await costsOf(plan).toEqual(expect.arrayContaining([140, 450]))
})

test('a row of the table leads to the menu of its sum, and the keyboard stays in the table', async () => {
  const plan = await mountTable()
  const { table, answers } = plan
  await table.row('春节送温暖').choose('6000元：计入合计')
  await expect.poll(() => answers.options()).toContain('支出 6,000元 ✓')
  await answers.choose('不计入')
  await expect.poll(() => table.total.textContent()).toContain('4,500元')
  await rowsOf(plan).toContain('2 春节送温暖')
  await plan.press('ControlOrMeta+z')
  await expect.poll(() => table.total.textContent()).toContain('10,500元')
})
