import { join } from 'node:path'
import type { Locator } from 'playwright-core'
import { expect, test } from 'vitest'
import { PASTE_FIXTURES, pasteFixtures } from '../fixtures/paste.ts'
import { SCHOOL_YEAR } from '../fixtures/plans.ts'
import { violations } from '../harness/axe.ts'
import { boxOf } from '../pages/controls.ts'
import type { Editor } from '../pages/editor.ts'
import { ORIGIN } from './harness/backend.ts'
import { mount, mountEmpty, mountNewPlan } from './harness/mount.ts'
import { storedPlan } from './harness/table.ts'

const MEASURES =
  '五、组织保障\n（一）加强领导\n成立由主席任组长的工作小组。\n（二）目标\n1、新发展会员20名。\n2、会员满意率达95%。'

test('[T10] a pasted plan is structured, reaches a colleague, and is undone in one step', async () => {
  const a = await mountEmpty()
  const { editor } = await a.openAs('member')
  await a.editor.pasteWithKeys({ text: SCHOOL_YEAR })
  await a.pasteNote.text(/识别到 7 节、\d+ 个目标、\d+ 项工作/u).waitFor()
  await editor.monthHeadings('三月份').waitFor()
  await editor.goals('慰问困难教职工').waitFor()
  await expect.poll(() => editor.titles()).toEqual(['青杨路小学工会2026年工作计划'])
  const content = await editor.content()
  for (const line of SCHOOL_YEAR.split('\n').map((one) => one.replace(/^[\d一二三四]+、/u, '').trim()))
    if (!/月份：$|月下旬：$/u.test(line)) expect(content).toContain(line.replace(/^（[一二三]）/u, ''))
  await a.press('ControlOrMeta+z')
  await expect.poll(() => editor.content()).toBe('')
})

test('[T10] sections are pasted at the cursor, and the note undoes only the paste', async () => {
  const plan = await mount(SCHOOL_YEAR)
  const { editor, pasteNote } = plan
  await editor.clickEnd('由体育组牵头')
  await plan.type('先写')
  await editor.pasteWithKeys({ text: MEASURES })
  await editor.find('h2[data-number="五、"]', '组织保障').waitFor()
  await editor.goals('新发展会员20名').waitFor()
  const lines = await editor.lines()
  const at = lines.findIndex((line) => line.includes('由体育组牵头。先写'))
  expect(lines.slice(at + 1, at + 3)).toEqual(['组织保障', '加强领导'])
  expect(lines[at + 7]).toContain('月程安排')
  // The note is in view although the text is scrolled.
  await expect.poll(() => plan.scroller.evaluate((main) => main.scrollTop)).toBeGreaterThan(100)
  await expect.poll(async () => (await boxOf(pasteNote.root)).y).toBeGreaterThan(0)
  await pasteNote.button('撤销').click()
  await expect.poll(() => editor.hasFocus()).toBe(true)
  await expect.poll(() => editor.content()).not.toContain('组织保障')
  await expect.poll(() => editor.content()).toContain('先写')
})

test('a few words are pasted inline, and Ctrl+Shift+V pastes a plan as plain lines', async () => {
  const plan = await mount(SCHOOL_YEAR)
  const { editor } = plan
  await editor.clickEnd('教工书画展')
  await plan.type('：')
  await editor.pasteWithKeys({ text: '庆国庆' })
  await expect.poll(() => editor.lines()).toContain('教工书画展：庆国庆')
  const goals = await editor.goals().count()
  await editor.clickEnd('由生活委员王某负责')
  await plan.press('Enter')
  await editor.pasteWithKeys({ text: MEASURES }, 'ControlOrMeta+Shift+v')
  await expect.poll(() => editor.lines()).toContain('（一）加强领导')
  await expect.poll(() => editor.goals().count()).toBe(goals)
  await expect.poll(() => plan.pasteNote.root.count()).toBe(0)
})

test('[T4] copied blocks get new ids when pasted', async () => {
  const plan = await mount(SCHOOL_YEAR)
  const { editor } = plan
  await editor.clickEnd('实现安全生产零事故')
  await plan.type('。')
  await plan.pressTimes('Shift+ArrowUp', 5)
  // The toolbar appears once the editor has seen the selection.
  await plan.link.addButton.waitFor()
  await plan.press('ControlOrMeta+c')
  await editor.clickEnd('年终总结评优')
  await plan.type('！')
  await plan.press('ControlOrMeta+v')
  await expect
    .poll(async () => (await editor.lines()).filter((line) => line.includes('教代会提案')))
    .toHaveLength(2)
  const ids = await editor.blockIds()
  expect(new Set(ids).size).toBe(ids.length)
})

test('[soak] in a table cell a pasted plan stays plain text', async () => {
  const plan = await mountEmpty()
  await plan.type('/bg')
  await plan.insertMenu.option('表格').waitFor()
  await plan.press('Enter')
  await plan.editor.pasteWithKeys({ text: MEASURES })
  await plan.editor.find('th', '新发展会员20名').waitFor()
  await expect.poll(() => plan.editor.goals().count()).toBe(0)
})

const WORD = `<html xmlns:o="urn:schemas-microsoft-com:office:office"><head><style>p.MsoNormal{margin:0}</style></head>
<body><!--StartFragment--><p class=MsoNormal><b>一、工作目标<o:p></o:p></b></p>
<p class=MsoNormal><span style='mso-list:Ignore'>1、<span>&nbsp;</span></span>新发展会员20名，走访
困难职工家庭。</p>
<table class=MsoTableGrid border=1><tr><td><p class=MsoNormal>月份</p></td><td><p class=MsoNormal>工作</p></td></tr>
<tr><td><p class=MsoNormal>三月</p></td><td><p class=MsoNormal>庆祝三八妇女节</p></td></tr></table>
<p class=MsoNormal>二、工作安排</p><p class=MsoNormal>三月份：</p>
<table><tr><td>只有</td><td>表</td></tr></table>
<p class=MsoNormal>四月份：</p><p class=MsoNormal>教工春游</p><!--EndFragment--></body></html>`

test('[T10] a paste from Word keeps its tables in place and structures the text around them', async () => {
  const plan = await mountEmpty()
  const { editor } = plan
  await editor.pasteWithKeys({ text: '一、工作目标\n二、工作安排', html: WORD })
  await plan.pasteNote.text(/识别到 2 节、1 个目标、2 项工作/u).waitFor()
  await plan.table.openPanel()
  await editor.root.focus()
  const row = plan.table.group('3月').row('庆祝三八妇女节')
  await expect.poll(() => row.cell('time').textContent()).toBe('三月')
  await expect
    .poll(() => editor.lines())
    .toEqual([
      '工作目标',
      '新发展会员20名，走访困难职工家庭。',
      '月份工作三月庆祝三八妇女节',
      '工作安排',
      '三月份：',
      '只有表',
      '教工春游',
    ])
  await expect.poll(() => editor.find('> h2').count()).toBe(2)
  await expect.poll(() => editor.find('table').first().locator('th, td').count()).toBe(4)
  await plan.press('ControlOrMeta+z')
  await expect.poll(() => editor.content()).toBe('')
  await row.root.waitFor({ state: 'detached' })
})

test('[T13] what each program copies is pasted as it looked, and undone in one step', async () => {
  const plan = await mountEmpty()
  const { editor, pasteNote } = plan
  for (const { name, html, plain } of pasteFixtures()) {
    await editor.paste({ html, text: plain })
    await pasteNote.text('识别到').waitFor()
    await expect(`${await editor.listing()}\n`, name).toMatchFileSnapshot(
      join(PASTE_FIXTURES, `${name}.gold`),
    )
    if (name === 'tencent') expect(await editor.lines('[data-indent="1"]')).toEqual(['• 每人一份蛋糕券'])
    await plan.press('ControlOrMeta+z')
    await expect.poll(() => editor.content(), { message: name }).toBe('')
    // A paste that leaves anything to decide opens the table.
    if (plan.page.url().endsWith('/table')) await plan.table.showText()
    await editor.root.click()
  }
  expect(plan.tab.requests.filter((url) => !url.startsWith(ORIGIN))).toEqual([])
})

const FROM_THE_WEB =
  '云河小学工会2026年工作计划\n来源：某某范文网\n一、工作目标\n1、新发展会员20名。\n二、月程安排\n四月下旬：\n点击下载\n1、教工春游\n2、读书会\n上一篇：教研组计划\n下载后可直接编辑'

test('[T1] a paste removes web page clutter, says so, and can restore it or be undone whole', async () => {
  const a = await mountEmpty()
  const b = await a.openAs('member')
  const note = a.pasteNote
  await a.editor.pasteWithKeys({ text: FROM_THE_WEB })
  await note.text('已去掉 4 处网页内容').click()
  await expect
    .poll(() => note.root.getByRole('listitem').allInnerTexts())
    .toEqual(['来源：某某范文网', '点击下载', '上一篇：教研组计划', '下载后可直接编辑'])
  expect(await violations(note.root)).toEqual([])
  await expect
    .poll(() => b.editor.content())
    .toBe('云河小学工会2026年工作计划¶工作目标¶新发展会员20名。¶月程安排¶教工春游¶读书会')
  await expect.poll(() => b.editor.monthHeadings().allInnerTexts()).toEqual(['四月下旬：'])

  await note.button('撤销').click()
  await expect.poll(() => b.editor.content()).toBe('')
  await expect.poll(() => a.editor.hasFocus()).toBe(true)

  await a.editor.pasteWithKeys({ text: FROM_THE_WEB })
  await note.button('恢复').click()
  await expect.poll(() => b.editor.lines()).toContain('点击下载')
  await expect.poll(() => a.editor.lines()).toContain('来源：某某范文网')
  await note.root.waitFor({ state: 'detached' })
})

test('[soak][T1] web page clutter is also removed from pasted HTML', async () => {
  const { editor, pasteNote } = await mountEmpty()
  await editor.pasteWithKeys({
    text: '工会2026年工作计划',
    html: '<h1>工会2026年工作计划</h1><p>来源：某某范文网</p><h2>一、月程安排</h2><p>三月份：</p><p>点击下载</p><ol><li>春游</li><li>读书会</li></ol><p>上一篇：教研组计划</p>',
  })
  await pasteNote.text('已去掉 3 处网页内容').waitFor()
  await expect.poll(() => editor.lines()).toEqual(['工会2026年工作计划', '月程安排', '春游', '读书会'])
  await expect.poll(() => editor.monthHeadings().allInnerTexts()).toEqual(['三月份：'])
})

const FORMATTED = `<html><body><p class=MsoNormal><b>一、工作目标</b></p>
<p class=MsoNormal><span style='mso-list:Ignore'>1、</span>新发展<b>会员20名</b>，见<a href="https://example.org/a"><u>办法</u></a>。</p>
<p class=MsoNormal><b style="font-weight:normal">二、月程安排</b></p>
<table><tr><td><p><b>月份</b></p></td><td><p><b>工作</b></p></td></tr>
<tr><td>三月</td><td><p>庆祝<strong>妇女节</strong>，<span style="font-style:italic">全体
女教工</span></p><p>名单在<a href="https://example.org/b">这里</a>，不在<a href="javascript:alert(1)">那里</a></p></td></tr></table>
<ul><li>做好<span style="text-decoration: line-through">旧</span><u>新</u>台账</li><li>整理</li></ul></body></html>`

/** Each marked text with its tag or address. */
const marksOf = (editor: Editor): Promise<string[]> =>
  editor.find(':is(strong, em, u, s, a)').evaluateAll((marks) =>
    marks.map((mark) => {
      const place = mark.closest('td, th') === null ? '' : 'cell '
      return `${place}${mark.getAttribute('href') ?? mark.tagName.toLowerCase()} ${mark.textContent}`
    }),
  )

test('[T13][T7] marks and links survive a paste, also in tables and lists; headings drop their bold', async () => {
  const plan = await mountEmpty()
  const { editor } = plan
  await editor.paste({ html: FORMATTED })
  await editor.find('td', '妇女节').waitFor()
  await expect
    .poll(() => marksOf(editor))
    .toEqual([
      'strong 会员20名',
      'https://example.org/a 办法',
      'cell strong 妇女节',
      'cell em 全体女教工',
      'cell https://example.org/b 这里',
      's 旧',
      'u 新',
    ])
  await plan.ready()
  const lines = await editor.lines()
  await plan.remount()
  await editor.find('td strong').waitFor()
  await expect.poll(() => editor.lines()).toEqual(lines)
})

test('[soak][T13] marks also survive when the structure is read from the plain text', async () => {
  const { editor } = await mountEmpty()
  await editor.paste({
    html: '<p>一、工作<b>目标</b></p><p>新发展&nbsp; <b>会员</b>20名。</p><p>详见<a href="https://example.org/">网页</a></p>',
    text: '一、工作目标\r\n新发展 会员20名。\r\n详见网页',
  })
  await expect
    .poll(() => marksOf(editor))
    .toEqual(['strong 目标', 'strong 会员', 'https://example.org/ 网页'])
})

const TITLED =
  '柳荫小学工会2026年活动方案\n一、目标\n1、新发展会员20名。\n二、安排\n三月份：\n1、春游\n2、读书会\n三、保障\n经费列入预算。'

test('[T12] a pasted title replaces a blank plan’s default title, and undo restores it', async () => {
  const plan = await mountNewPlan()
  const { editor } = plan
  await editor.find('h1', '年工会工作计划').waitFor()
  const before = await editor.lines()
  await editor.paste({ text: TITLED })
  await expect.poll(() => editor.titles()).toEqual(['柳荫小学工会2026年活动方案'])
  await expect
    .poll(async () => (await editor.lines()).slice(0, 2))
    .toEqual(['柳荫小学工会2026年活动方案', '目标'])
  await expect.poll(() => editor.content()).not.toContain('年工会工作计划')
  await plan.title('柳荫小学工会2026年活动方案').waitFor()
  await plan.press('ControlOrMeta+z')
  await expect.poll(() => editor.lines()).toEqual(before)
})

test('[soak][T2][T10] a plan imported after a pasted table keeps its own numbers and leaves the table intact', async () => {
  const { editor, importDialog } = await mount(SCHOOL_YEAR)
  await editor.root.press('ControlOrMeta+End')
  await editor.paste({
    html: '<h2>分工</h2><table><tr><td>谁</td><td>做什么</td></tr><tr><td>王某</td><td></td></tr></table>',
  })
  await editor.find('td', '王某').waitFor()
  const before = await editor.listing()
  await importDialog.importText(TITLED)
  await editor.find('h2', '保障').waitFor()
  const after = await editor.listing()
  expect(after.slice(0, before.length)).toBe(before)
  expect(after.slice(before.length).trim().split('\n')).toEqual([
    'h2 柳荫小学工会2026年活动方案',
    'h2 一、 目标',
    'goal 1、 新发展会员20名。',
    'h2 二、 安排',
    'month 三月份：',
    'monthlyItem 1、 春游',
    'monthlyItem 2、 读书会',
    'h2 三、 保障',
    'p 经费列入预算。',
  ])
})

test('[soak][T10] a long text, deeply nested lists and a 50,000-cell table are rejected, but deeply nested divs are read', async () => {
  const plan = await mount('办好食堂。')
  const { editor } = plan
  await editor.clickEnd('办好食堂')
  const lists = `${'<ul><li>甲'.repeat(100)}${'</li></ul>'.repeat(100)}`
  const row = `<tr>${'<td>1</td>'.repeat(50)}</tr>`
  for (const pasted of [
    { text: '一、很长的计划\n'.repeat(50_000) },
    { html: lists },
    { html: `<table>${row.repeat(1_000)}</table>` },
  ]) {
    await editor.paste(pasted)
    await plan.shows('一次贴不进来')
    await expect.poll(() => editor.content()).toBe('办好食堂。')
  }
  await editor.paste({ html: `${'<div>'.repeat(1_000)}一、目标<br>新建小组5个。${'</div>'.repeat(1_000)}` })
  await expect.poll(() => editor.content()).toContain('新建小组5个。')
})

/** The text is built in the page, because it is too large to send there. */
const pasteHugeText = (target: Locator): Promise<void> =>
  target.evaluate((element) => {
    const clipboardData = new DataTransfer()
    clipboardData.setData('text/plain', '字'.repeat(200_000_000))
    element.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }))
  })

test('[P7][T10] 200 million pasted characters are rejected by the editor and by 导入, and editing goes on', async () => {
  const plan = await mount('新建小组5个。')
  const { editor, importDialog } = plan
  await editor.clickEnd('新建小组')
  await pasteHugeText(editor.root)
  await plan.shows('一次贴不进来')
  await importDialog.open()
  await pasteHugeText(importDialog.textbox)
  await importDialog.text('超过 10 MB，读不进来').waitFor()
  await expect.poll(() => importDialog.textbox.inputValue()).toBe('')
  await plan.press('Escape')
  await importDialog.root.waitFor({ state: 'hidden' })
  await editor.clickEnd('新建小组')
  await plan.type('还能写')
  await expect.poll(() => editor.content()).toContain('还能写')
})

test('a pasted table is mended as a file is, so its header of two rows tells income from spending', async () => {
  const plan = await mountEmpty()
  const rows = [
    '<td rowspan="2">项目</td><td colspan="2">预算金额</td>',
    '<td>收入</td><td>支出</td>',
    '<td>会费</td><td>5000元</td><td></td>',
    '<td>订报</td><td></td><td>700   元</td>',
  ].map((cells) => `<tr>${cells}</tr>`)
  const html = `<h1>2027年工会工作计划</h1><h2>一、经费预算</h2><table>${rows.join('')}</table>`
  await plan.editor.paste({ text: '', html })
  await expect
    .poll(async () => {
      const { income = [], costs = [] } = await storedPlan(plan)
      return [income, costs].map((sums) => sums.map(({ amount }) => amount.value))
    })
    .toEqual([[5000], [700]])
})
