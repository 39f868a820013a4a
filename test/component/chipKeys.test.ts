/** Every kind of chip is opened and answered by keys alone, and she then types on where she was. */
import { expect, test } from 'vitest'
import { mount, type MountedPlan } from './harness/mount.ts'
import { rowsOf } from './harness/table.ts'

const TEXT = [
  '云岭小学工会2027年工作计划',
  '一、每月安排',
  '三月份：',
  '1、插花（负责人：王芳）',
  '2、慰问王芳',
  '3、端午节慰问，人均200元',
  '二、经费',
  '报刊费300元，邮寄费120元。',
  '三、措施',
  '建成职工书屋2个。建成户外驿站3个。',
  '感谢各位老师的支持。',
].join('\n')

/** Goes down the open menu to an item, and presses Enter. */
async function choose(plan: MountedPlan, name: RegExp): Promise<void> {
  const items = plan.answers.root.locator('[role^=menuitem]')
  await items.filter({ hasText: name }).waitFor()
  await plan.page.locator('[role=menu]:focus-within').waitFor()
  await plan.press('Home')
  await plan.pressTimes(
    'ArrowDown',
    (await items.allTextContents()).findIndex((words) => name.test(words)),
  )
  await expect.poll(() => plan.focusedText()).toMatch(name)
  await plan.press('Enter')
}

async function isBackAt({ editor }: MountedPlan, place: string): Promise<void> {
  await expect.poll(() => editor.root.evaluate((text) => text === document.activeElement)).toBe(true)
  expect(await editor.lineWithCursor()).toContain(place)
}

async function enter(plan: MountedPlan, value: string): Promise<void> {
  await plan.chips.root.locator('input:focus').waitFor()
  await plan.type(value, '')
}

test('an offered owner, an empty chip, a dashed sum and the form', async () => {
  const plan = await mount(TEXT)
  const { answers, chips } = plan
  await answers.openLine('慰问王')
  await choose(plan, /填入负责人/u)
  await isBackAt(plan, '慰问王|芳')
  await answers.openAtCursor()
  await choose(plan, /^经费…/u)
  await enter(plan, '400')
  await isBackAt(plan, '慰问王|芳')
  await expect.poll(() => chips.of('慰问王芳')).toEqual(['＋ 日期 | 王芳 | 400元'])

  await answers.openLine('端午')
  await choose(plan, /待确认/u)
  await choose(plan, /另填金额/u)
  await answers.total.and(plan.page.locator(':focus')).waitFor()
  await plan.type('3000', '')
  await isBackAt(plan, '端午|节')
  await expect.poll(() => chips.dashed()).toEqual([])

  await answers.openAtCursor()
  await choose(plan, /全部内容/u)
  await plan.correction.root.locator(':focus').waitFor()
  await plan.press('Escape')
  await isBackAt(plan, '端午|节')
})

test('a line’s second cost, and the kind of one row among several', async () => {
  const plan = await mount(TEXT)
  await plan.answers.openLine('报刊')
  await choose(plan, /^经费：120元/u)
  await enter(plan, '150')
  await isBackAt(plan, '报刊|费300元，邮寄费150元')

  await plan.answers.openLine('户外')
  await choose(plan, /算作：目标.*驿站/u)
  await plan.answers.root.getByText('选中的文字是').waitFor()
  await choose(plan, /普通文字/u)
  await isBackAt(plan, '户外|驿站')
  await expect.poll(() => plan.chips.of('书屋')).toEqual(['2个 | ＋ 日期 | ＋ 负责人 | ＋ 经费'])
})

test('an offered row takes only its own words of a typed paragraph', async () => {
  const plan = await mount(TEXT)
  await plan.editor.clickEnd('感谢各位')
  await plan.type('', '大家的意见都听到了。今年新建兴趣小组4个。请各组多出主意。', '')
  await plan.chips.chip('兴趣小组', '目标？').waitFor()
  await plan.answers.openLine('大家的')
  await choose(plan, /要列为目标吗/u)
  await plan.answers.root.getByText('选中的文字是').waitFor()
  await choose(plan, /^目标$/u)
  await isBackAt(plan, '大家的|意见')
  await rowsOf(plan).toContainEqual(expect.stringMatching(/^goal (?:今年)?新建兴趣小组[^。]*$/u))
})
