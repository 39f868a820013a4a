import { expect, test } from 'vitest'
import { PlanId } from '#shared/plan/ids.ts'
import { openBallot } from '../harness/adoption.ts'
import { expectAccessible } from '../harness/axe.ts'
import { boxOf } from '../pages/controls.ts'
import { Keyboard, ROUTES } from '../pages/keyboard.ts'
import { backend, mount, type MountedPlan, PHONE } from './harness/mount.ts'
import { startConsultation, storedText } from './harness/setup.ts'

const PLAN =
  '2027年工作计划\n一、月度安排\n三月份：\n1、跳绳比赛。\n2、读书会。\n四月份：\n1、春游踏青。\n2、体检。'

const expectCursor = ({ editor }: MountedPlan, line: string) =>
  expect.poll(() => editor.lineWithCursor()).toBe(line)

/** The tasks, each after its months. */
const expectTasks = ({ editor }: MountedPlan, tasks: string) =>
  expect
    .poll(async () => (await editor.monthlyItems()).map(({ months, text }) => months + text).join(' '))
    .toBe(tasks)

test('[T17] a click and the arrow keys put the cursor in a heading, and write nothing', async () => {
  const plan = await mount(PLAN)
  const before = await plan.editor.xml()
  await plan.editor.pointInHeading('四月份', 2)
  await expectCursor(plan, '四月|份：')
  await expectAccessible(plan.editor)
  for (const [keys, line] of [
    [['End', 'ArrowRight'], '|春游踏青。'],
    [['ArrowLeft'], '四月份：|'],
    [['Home', 'ArrowLeft'], '读书会。|'],
    [['ArrowRight'], '|四月份：'],
    [['ArrowUp'], '|读书会。'],
    [['End', 'ArrowDown'], '四月份：|'],
    [['Home', 'ArrowDown'], '|春游踏青。'],
    [['End', 'ArrowUp'], '四月份：|'],
    [['Control+Home'], '|2027年工作计划'],
  ] as const) {
    await plan.press(...keys)
    await expectCursor(plan, line)
  }
  await plan.editor.clickEnd('体检')
  await expectCursor(plan, '体检。|')
  expect(await plan.editor.xml()).toBe(before)
})

test('[T17] a retyped heading takes its tasks along when she leaves or ends it, and undo takes it back', async () => {
  const plan = await mount(PLAN)
  const { editor } = plan
  await editor.pointInHeading('四月份', 1)
  await plan.press('Backspace')
  await plan.type('五')
  await plan.press('ControlOrMeta+z')
  await expectCursor(plan, '四月份：|')
  await plan.press('ControlOrMeta+Shift+z')
  await expectTasks(plan, '3跳绳比赛。 3读书会。 5春游踏青。 5体检。')

  await editor.monthHeadings('三月份').click({ clickCount: 3 })
  await plan.type('2月', '写春联。')
  await expectTasks(plan, '2写春联。 2跳绳比赛。 2读书会。 5春游踏青。 5体检。')

  await editor.pointInHeading('五月份', 0)
  await plan.press('Enter')
  await expect.poll(() => editor.content()).toContain('读书会。¶¶春游踏青。')
  await expectCursor(plan, '|五月份：')
  await plan.press('Backspace', 'Shift+End')
  await plan.type('春季')
  await editor.clickEnd('写春联')
  await plan.shows('“春季”不是月份')
  await expect.poll(() => editor.content()).toContain('读书会。¶春季¶春游踏青。')
  await plan.press('ControlOrMeta+z')

  await editor.pointInHeading('五月份', 4)
  await plan.pressTimes('Backspace', 5)
  await expectCursor(plan, '读书会。|')
  await expectTasks(plan, '2写春联。 2跳绳比赛。 2读书会。 2春游踏青。 2体检。')
  expect(await editor.monthHeadings().allInnerTexts()).toEqual(['2月'])
})

test('[T6] her composition in a heading outlasts a colleague’s edits around it', async () => {
  const plan = await mount(PLAN, { keyboard: 'desk' })
  const colleague = await plan.openAs('member')
  const keyboard = new Keyboard(plan, 'desk')
  await plan.editor.pointInHeading('四月份', 1)
  await plan.press('Backspace')
  await keyboard.compose('w')
  for (const task of ['读书会', '春游踏青']) {
    await colleague.editor.clickEnd(task)
    await colleague.press('Alt+Enter')
    await colleague.blockMenu.item('删除这一段').click()
    await plan.editor.block(task).waitFor({ state: 'detached' })
  }
  await colleague.editor.pointInHeading('四月份', 4)
  await colleague.type('', '植树。')
  await plan.editor.block('植树。').waitFor()
  await keyboard.compose('wu')
  await keyboard.choose('五')
  await expectCursor(plan, '五|月份：')
  await plan.press('Enter')
  await expectTasks(colleague, '3跳绳比赛。 5植树。 5体检。')
})

test('[soak] her words stay in the text if a colleague removes the heading meanwhile', async () => {
  const plan = await mount(PLAN)
  const colleague = await plan.openAs('member')
  await plan.editor.pointInHeading('四月份', 2)
  await plan.type('下旬')
  await colleague.editor.pointInHeading('四月份', 4)
  await colleague.pressTimes('Backspace', 5)
  await plan.shows('已被别人删去')
  await colleague.editor.block('四月下旬份：').waitFor()
  await expectTasks(plan, '3跳绳比赛。 3读书会。 3春游踏青。 3体检。')
})

test.each(['a vote', 'a restore'])(
  '[T17] her unfinished words in a heading are offered after %s',
  async (event) => {
    const plan = await mount(PLAN, { role: 'member' })
    const backup = backend().app.snapshot()
    await plan.editor.clickEnd('体检')
    await plan.type('全员')
    await expect.poll(() => storedText(plan.id)).toContain('全员')
    await plan.editor.pointInHeading('四月份', 2)
    await plan.type('下旬')
    if (event === 'a vote')
      await openBallot(await backend().user('chair'), PlanId.parse(plan.id), [await backend().user('member')])
    else {
      await plan.tab.setOffline(true)
      await backend().restore(backup)
      await plan.tab.setOffline(false)
    }
    const note = plan.page.getByRole('region', { name: '有填写的内容还没有保存' })
    await expect.poll(() => note.allInnerTexts()).toEqual([expect.stringContaining('月份标题 四月下旬份：')])
  },
)

test.each(ROUTES)(
  '[variant %$][T15] on Android a tap edits a heading, with keys sent as %s',
  async (route) => {
    const plan = await mount(PLAN, { ...PHONE, keyboard: 'android' })
    const keyboard = new Keyboard(plan, 'android')
    await plan.editor.pointInHeading('四月份', 4, 'tap')
    await expectCursor(plan, '四月份：|')
    for (let count = 0; count < 4; count++) await keyboard.press('Backspace', route)
    await keyboard.compose('liuyue')
    await keyboard.choose('六月')
    await keyboard.press('Enter', route)
    await keyboard.type('游泳')
    await expectTasks(plan, '3跳绳比赛。 3读书会。 6游泳 6春游踏青。 6体检。')
  },
)

test('a delegate cannot type in a heading, but can suggest another month in 建议模式', async () => {
  const chair = await mount(PLAN)
  await startConsultation(chair.id)
  const plan = await chair.openAs('delegate')
  await plan.editor.pointInHeading('四月份', 1)
  await plan.type('五')
  expect(await plan.editor.monthHeadings().allInnerTexts()).toEqual(['三月份：', '四月份：'])

  await plan.suggesting.start()
  await plan.editor.pointInHeading('四月份', 1)
  await plan.press('Backspace')
  await plan.type('五')
  await plan.suggesting.submit(1)
  expect(await storedText(chair.id)).not.toContain('五月份')
  await chair.comments.open()
  await chair.comments.thread('5月').decide('采纳')
  await expectTasks(chair, '3跳绳比赛。 3读书会。 5春游踏青。 5体检。')
  expect(await chair.editor.monthHeadings().allInnerTexts()).toEqual(['三月份：', '五月份：'])
})

test('[T17] a selection that starts in a heading goes on below it, by keys, Shift and a click, or a drag', async () => {
  const plan = await mount(PLAN)
  const { editor, page } = plan
  const endOf = async (text: string) => {
    const { x, y, width, height } = await boxOf(editor.block(text))
    // After its words, and before its chips.
    return [x + width / 2, y + height / 2] as const
  }
  const undo = async () => {
    await plan.press('ControlOrMeta+z')
    await expectTasks(plan, '3跳绳比赛。 3读书会。 4春游踏青。 4体检。')
  }
  await editor.pointInHeading('四月份', 0)
  await plan.press('Shift+ArrowDown', 'Shift+ArrowDown', 'Delete')
  await expectTasks(plan, '3跳绳比赛。 3读书会。 3体检。')
  expect((await editor.monthlyItems()).at(-1)?.number).toBe('3、')
  await undo()

  await editor.pointInHeading('三月份', 0)
  await page.keyboard.down('Shift')
  await page.mouse.click(...(await endOf('读书会')))
  await page.keyboard.up('Shift')
  await plan.press('Backspace')
  await expectTasks(plan, '4春游踏青。 4体检。')
  expect(await editor.content()).toContain('月度安排¶¶春游踏青。')
  await undo()

  const { x, y, height } = await boxOf(editor.monthHeadings('三月份'))
  await page.mouse.move(x + 1, y + height / 2)
  await page.mouse.down()
  await page.mouse.move(...(await endOf('读书会')), { steps: 8 })
  await page.mouse.up()
  await plan.press('ControlOrMeta+x')
  await editor.clickEnd('体检')
  await plan.press('ControlOrMeta+v')
  await expectTasks(plan, '4春游踏青。 4体检。 3跳绳比赛。 3读书会。')
  expect(await editor.monthHeadings().allInnerTexts()).toEqual(['四月份：', '三月份：'])
})

test('[T17] Backspace and Delete go on in a heading, and take no words past it', async () => {
  const plan = await mount(PLAN)
  await plan.editor.clickStart('春游踏青')
  await plan.press('Backspace')
  await expectCursor(plan, '四月份：|')
  await plan.editor.clickEnd('读书会')
  await plan.press('Delete')
  await expectCursor(plan, '|四月份：')
  await expectTasks(plan, '3跳绳比赛。 3读书会。 4春游踏青。 4体检。')
})

test('[T2] the screen keeps a number that has become automatic', async () => {
  const plan = await mount(PLAN)
  await plan.editor.clickEnd('体检')
  await plan.type('', '5月', '1、歌咏比赛', '拔河', '')
  await plan.press('Backspace')
  await expect.poll(() => plan.editor.listing()).toContain('monthlyItem 1、 歌咏比赛\nmonthlyItem 2、 拔河')
})
