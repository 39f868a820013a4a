import { expect, test } from 'vitest'
import { SCHOOL_YEAR } from '../fixtures/plans.ts'
import { violations } from '../harness/axe.ts'
import { boxOf, hasFocus, isReachable } from '../pages/controls.ts'
import { mount, type MountedPlan, NARROW, PHONE } from './harness/mount.ts'

const PLAN =
  '工会2027年工作计划\n一、主要工作\n(一)关心职工\n走访职工,经费3.5万,慰问职工。\n办好食堂。\n改善宿舍。\n二、月程安排\n四月份:\n1、春游\n2、下旬举办球赛'

const count = ({ editor }: MountedPlan, selector: string) =>
  expect.poll(() => editor.find(selector).count(), { message: selector })
const matches = ({ findBar }: MountedPlan) => expect.poll(() => findBar.position())

test.each(['desktop', 'phone'])(
  '[variant %$] every tool works offline on a %s, and the result syncs',
  async (device) => {
    const touch = device === 'phone'
    const plan = await mount(PLAN, touch ? PHONE : {})
    const { editor, toolbar, findBar } = plan
    await plan.tab.setOffline(true)
    const use = async (...names: string[]): Promise<void> => {
      for (const name of names) await (touch ? toolbar.tool(name).tap() : toolbar.use(name))
    }
    const sentence = () => expect.poll(async () => (await editor.lines())[3])
    await expect.poll(() => editor.readingLabels()).toEqual(['4月下旬'])

    await editor.clickEnd('办好食堂')
    await expect.poll(() => toolbar.wordCount()).toBe('字数：68')
    await (touch ? use('格式', '标点转全角', '收起') : use('标点转全角'))
    await sentence().toBe('走访职工，经费3.5万，慰问职工。')
    await count(plan, '[data-number="（一）"]').toBe(1)
    await expect.poll(() => editor.monthHeadings().innerText()).toBe('四月份：')
    await plan.press('ControlOrMeta+z')
    await sentence().toBe('走访职工,经费3.5万,慰问职工。')
    await count(plan, '[data-number="(一)"]').toBe(1)

    await editor.clickEnd('改善宿舍')
    if (touch) await use('段落样式', '目标', '收起', '格式')
    else await toolbar.setBlockStyle('目标')
    await expect.poll(() => editor.goals().count()).toBe(1)
    await expect.poll(() => editor.hasFocus()).toBe(true)
    await use('项目列表')
    await expect.poll(() => editor.goals().getAttribute('data-number')).toBe('•')
    await use('编号列表')
    await expect.poll(() => editor.goals().getAttribute('data-number')).toMatch(/^\d/u)

    await editor.clickEnd('办好食堂')
    await plan.press('Shift+Home')
    if (touch) await plan.text(/字数：5\//u).waitFor()
    else await expect.poll(() => toolbar.wordCount()).toMatch(/字数：5\//u)
    await use('加粗', '斜体', '下划线', '删除线', '突出显示', '居中对齐', '增加缩进')
    const formats = ':is(strong, em, u, s, mark, [data-align="center"][data-indent="1"])'
    await count(plan, formats).toBe(6)
    await use('清除格式')
    await count(plan, formats).toBe(0)
    await use('突出显示', '增加缩进', '增加缩进', '减少缩进', '插入表格')
    await plan.type('甲')
    await plan.press('Tab')
    await plan.type('乙')
    const cells = editor.find('th')
    await cells.first().click()
    if (!touch) await cells.nth(1).click({ modifiers: ['Shift'] })
    await use(touch ? '向右合并' : '合并单元格')
    await plan.type('丙')
    await expect.poll(() => editor.find('th[colspan="2"]').textContent()).toBe('甲乙丙')
    await use('拆分单元格')
    await expect
      .poll(async () => new Set(await cells.evaluateAll((all) => all.map((cell) => cell.dataset['id']))).size)
      .toBe(3)

    await use('查找')
    await findBar.query.fill('职工')
    await matches(plan).toBe('1/3')
    await findBar.replacement.fill('教职工')
    await use('替换')
    await matches(plan).toBe('2/3')
    await findBar.replacement.fill('$&会员')
    await use('全部替换')
    await sentence().toBe('走访$&会员,经费3.5万,慰问$&会员。')
    await matches(plan).toBe('无结果')
    await findBar.query.fill('四月')
    await matches(plan).toBe('1/1')
    await use('全部替换')
    await plan.text('月份标题未替换').waitFor()
    expect(await violations(plan.page)).toEqual([])

    await plan.tab.setOffline(false)
    const other = await plan.openAs('chair')
    await other.editor.find('[data-indent="1"] mark', '办好食堂。').waitFor()
    await expect.poll(() => other.editor.lines()).toEqual(await editor.lines())
  },
)

test('[T9] Tab indents, Esc then Tab leaves, and Alt+F10 reaches the toolbar', async () => {
  const plan = await mount(PLAN, { language: 'en' })
  const { editor } = plan
  await editor.clickEnd('办好食堂')
  await expect.poll(() => editor.readingLabels()).toEqual(['late April'])
  await plan.press('Tab', 'Tab', 'Tab', 'Shift+Tab', 'Home', 'Backspace')
  await count(plan, '[data-indent="1"]').toBe(1)
  await plan.press('Shift+End', 'Alt+F10', 'ArrowRight', 'ArrowRight', 'ArrowRight')
  await expect.poll(() => hasFocus(plan.toolbar.tool('Bold'))).toBe(true)
  await plan.press('Enter')
  await count(plan, 'strong').toBe(1)
  await expect.poll(() => editor.hasFocus()).toBe(true)
  await plan.press('Escape', 'Tab')
  await expect.poll(() => editor.hasFocus()).toBe(false)
})

test('the check finds a wrong number and a stale year, and renumbers', async () => {
  const plan = await mount('工会2027年工作计划\n落实2011年的意见。')
  const { editor, check } = plan
  await editor.clickEnd('落实')
  await plan.type('', '1、甲', '乙', '', '完', '7、戊')
  await check.open()
  await check.text('1 处年份早于计划的时间').waitFor()
  await check.button('统一编号').click()
  await expect.poll(async () => (await editor.lines()).slice(2).join(' ')).toBe('1、甲 2、乙 完 3、戊')
})

test('[T7] a link is added, edited and removed in place, and a script URL is rejected', async () => {
  const plan = await mount(PLAN)
  const { editor, link } = plan
  const linkLastThree = async (): Promise<void> => {
    await plan.pressTimes('Shift+ArrowLeft', 3)
    await link.addButton.click()
  }
  await editor.clickEnd('办好食堂')
  await plan.type('有网页')
  await linkLastThree()
  await link.submit('javascript:alert(1)')
  await plan.alert().filter({ hasText: '请改一下' }).waitFor()
  await expect.poll(() => editor.find('a').count()).toBe(0)
  expect(await violations(plan.page)).toEqual([])
  // Otherwise the corrected address would be typed over the selected words.
  expect(await editor.hasFocus()).toBe(false)
  await link.submit('不是网址')
  await plan.alert().filter({ hasText: '不像网址' }).waitFor()

  await link.submit('union.example.org/plan')
  const first = editor.find('a[href="https://union.example.org/plan"]')
  await first.click()
  await expect.poll(() => link.opener.getAttribute('href')).toBe('https://union.example.org/plan')
  await expect.poll(() => link.opener.getAttribute('target')).toBe('_blank')
  await expect.poll(() => link.opener.getAttribute('rel')).toContain('noopener')
  expect(await violations(plan.page)).toEqual([])

  await link.button('编辑链接').click()
  await link.submit('www.example.org')
  await editor.find('a[href="https://www.example.org"]', '有网页').waitFor()
  await first.waitFor({ state: 'detached' })
  await plan.press('End')
  await linkLastThree()
  await link.button('取消链接').click()
  await count(plan, 'a').toBe(0)
})

test('table tools add and delete rows and columns for everyone', async () => {
  const a = await mount(SCHOOL_YEAR)
  const b = await a.openAs('member')
  const tools = a.toolbar.table
  await a.editor.clickEnd('坚持以教职工为本')
  await a.type('', '/biaoge')
  await a.insertMenu.option('表格').waitFor()
  await a.type('', '月份')
  await a.press('Tab')
  await a.type('工作要点')
  // The tools are right below the table and do not cover the next line.
  await expect
    .poll(async () => {
      const table = await boxOf(a.editor.find('> :has(td)'))
      const next = await boxOf(a.editor.find('> :has(td) + *'))
      const { y, bottom } = await boxOf(tools.root)
      return y >= table.bottom && y < table.bottom + 10 && bottom <= next.y
    })
    .toBe(true)
  await tools.button('下方插入行').click()
  await tools.button('右侧插入列').click()
  await count(b, 'tr').toBe(4)
  await count(b, 'tr:first-child th').toBe(4)
  expect(await violations(a.page)).toEqual([])
  await tools.button('删除列').click()
  await count(b, 'tr:first-child th').toBe(3)
  await tools.button('删除表格').click()
  await count(b, 'table').toBe(0)
})

test('[T9] on a phone the tools appear above the keyboard while editing', async () => {
  const plan = await mount(SCHOOL_YEAR, NARROW)
  const { editor, toolbar } = plan
  const tools = toolbar.phone
  await expect.poll(() => tools.root.count()).toBe(0)
  await editor.clickEnd('表彰先进教育工作者')
  await plan.type('等')
  await tools.button('下移').click()
  const order = ['会员例会', '表彰先进教育工作者等']
  await expect.poll(() => editor.orderOf(order)).toEqual(order)
  await plan.type('级')
  await expect.poll(() => editor.content()).toContain('表彰先进教育工作者等级')
  expect(await violations(plan.page)).toEqual([])
  await tools.button('撤销').click()
  await expect.poll(() => editor.content()).not.toContain('等级')

  // Labels do not wrap.
  await plan.press('End', 'Shift+ArrowLeft')
  await expect.poll(async () => (await boxOf(plan.button('目标、工作或文字…'))).height).toBeLessThan(50)
  await plan.press('End')
  await plan.type('', '', '/bg')
  await plan.insertMenu.option('表格').click()
  const addRow = await boxOf(toolbar.table.button('下方插入行'))
  expect(addRow.height).toBeLessThan(50)
  expect(addRow.bottom).toBeLessThanOrEqual((await boxOf(tools.root)).y)
  expect(await violations(plan.page)).toEqual([])

  await tools.button('完成').click()
  await tools.root.waitFor({ state: 'detached' })
  await plan.panel.open('大纲')
  await plan.outline.root.waitFor()
})

test('[soak] on a phone, in English, every selection tool is reachable and Comment comes first', async () => {
  const plan = await mount(SCHOOL_YEAR, { ...PHONE, language: 'en' })
  await plan.editor.clickEnd('坚持以教职工为本')
  await plan.press('Shift+ArrowLeft')
  const tools = plan.toolbar.selection.root.getByRole('button')
  await expect.poll(() => tools.first().innerText()).toBe('Comment')
  for (const tool of await tools.all()) await expect.poll(() => isReachable(tool)).toBe(true)
  await tools.first().tap()
  await plan.beside.root.getByRole('textbox').waitFor()
})

test('[T5] the undo and redo buttons keep the cursor in the text', async () => {
  const plan = await mount('一段')
  const lines = () => expect.poll(() => plan.editor.lines())
  const undo = plan.toolbar.tool('撤销')
  await expect.poll(() => undo.getAttribute('aria-disabled')).toBe('true')
  await plan.editor.clickEnd('一段')
  await plan.type('写错')
  await undo.click()
  await lines().toEqual(['一段'])
  expect(await violations(plan.toolbar.root.first())).toEqual([])
  await plan.toolbar.tool('重做').click()
  await lines().toEqual(['一段写错'])
  await undo.click()
  await plan.type('对了')
  await lines().toEqual(['一段对了'])
})
