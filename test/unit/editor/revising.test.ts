/** Revising a plan's lists. revisionScripts.test.ts has random scripts against a model of the outline. */
import { describe, expect, test } from 'vitest'
import { blockLabels } from '#shared/plan/numbering/numbering.ts'
import { blocksOfDoc } from '#shared/text/fromDoc.ts'
import { SCHOOL_YEAR } from '../../fixtures/plans.ts'
import { TYPED_PLANS } from '../../fixtures/typedPlans.ts'
import { commentedWords, commentOn } from '../../harness/commentsOn.ts'
import { findCommands, toggleList, typedPlanOf } from '../../harness/merge/clientModules.ts'
import { HeadlessEditor } from '../../harness/merge/headlessEditor.ts'

const lines = (source: string) => source.replaceAll('¶', '\n')
const KIND = /^(?:heading|paragraph|goal|monthlyItem)[\d,]* ?/u
const shown = (text: HeadlessEditor) =>
  text
    .listing()
    .map((line) => line.replace(KIND, ''))
    .join('¶')
const planOf = (text: HeadlessEditor) => typedPlanOf(text.editor.state)?.plan
const tasks = (text: HeadlessEditor) =>
  planOf(text)?.monthly.map(({ months, title }) => `${months.join()} ${title}`)
const type = (text: HeadlessEditor, source: string) => text.type(lines(source))

function typed(source: string) {
  const text = new HeadlessEditor()
  type(text, source)
  text.leave()
  return text
}

describe.each([
  ['typed', typed],
  ['reloaded', (source: string) => typed(source).reopened()],
  ['imported', (source: string) => new HeadlessEditor(lines(source))],
])('in a %s plan', (_, open) => {
  test.each(['N、', 'N.', '（N）', '-'])(
    '[T2] a task that is inserted into a list of %s is a row of its own',
    (style) => {
      const list = (...all: string[]) => all.map((one, at) => style.replace('N', `${at + 1}`) + one).join('¶')
      const text = open(`三月份¶${list('跳绳比赛。', '读书会。', '义务植树。')}`)
      text.selectAfter('读书会。')
      type(text, '¶组织春游，王丽负责，经费2000元。')
      text.leave()
      expect(shown(text)).toBe(
        `三月份¶${list('跳绳比赛。', '读书会。', '组织春游，王丽负责，经费2000元。', '义务植树。')}`,
      )
      expect(planOf(text)?.monthly.map(({ owners }) => owners.join())).toEqual(['', '', '王丽', ''])
    },
  )

  test('[T2] goals and lines without a figure are one list', () => {
    const text = open('一、工作目标¶1、发展会员20人¶2、办好食堂¶3、走访职工50人¶4、争创先进之家')
    text.selectAfter('20人')
    type(text, '¶体检率达到95%')
    text.selectAfter('办好食堂')
    text.press('Alt+ArrowDown')
    text.leave()
    expect(shown(text)).toBe(
      '一、工作目标¶1、发展会员20人¶2、体检率达到95%¶3、走访职工50人¶4、办好食堂¶5、争创先进之家',
    )
  })

  test('[T2] a skipped number stays, and the lines below a number that she types count on from it', () => {
    const text = open('3月¶1、植树¶2、棋赛¶7、春游¶8、体检')
    text.selectAfter('植树')
    type(text, '¶拔河')
    text.leave()
    expect(shown(text)).toBe('3月¶1、植树¶2、拔河¶3、棋赛¶7、春游¶8、体检')
    text.selectAfter('', '春游')
    text.press('Home')
    type(text, '1、')
    text.leave()
    expect(shown(text)).toBe('3月¶1、植树¶2、拔河¶3、棋赛¶1、春游¶2、体检')
  })

  test('the first item of a month has a place before it, also in the first month', () => {
    const text = open('4月¶1、春游¶7月¶1、送清凉')
    for (const [first, added] of [
      ['春游', '植树'],
      ['送清凉', '夏令营'],
    ] as const) {
      text.selectAfter('', first)
      text.press('Home', 'Enter', 'ArrowUp')
      type(text, added)
      text.leave()
    }
    expect(shown(text)).toBe('4月¶1、植树¶2、春游¶7月¶1、夏令营¶2、送清凉')
    expect(tasks(text)).toEqual(['4 植树', '4 春游', '7 夏令营', '7 送清凉'])
  })

  test('Alt+↑ and Alt+↓ pass a month’s heading as one line, and leave it as she wrote it', () => {
    const text = open('4月¶1、植树¶2、春游¶7月¶（1）送清凉¶（2）体检')
    text.selectAfter('送清凉')
    text.press('Alt+ArrowUp')
    expect(shown(text)).toBe('4月¶1、植树¶2、春游¶3、送清凉¶7月¶（1）体检')
    text.press('Alt+ArrowDown')
    expect(shown(text)).toBe('4月¶1、植树¶2、春游¶7月¶（1）送清凉¶（2）体检')
  })

  test('a month that is typed among the tasks of another takes those below it', () => {
    for (const [keys, expected] of [
      ['¶5月', '5月¶1、棋赛¶2、体检'],
      ['¶5月¶拔河', '5月¶1、拔河¶2、棋赛¶3、体检'],
      ['¶5月：拔河', '5月：¶1、拔河¶2、棋赛¶3、体检'],
    ] as const) {
      const text = open('4月¶1、植树¶2、棋赛¶3、体检')
      text.selectAfter('植树')
      type(text, keys)
      text.leave()
      expect(shown(text)).toBe(`4月¶1、植树¶${expected}`)
      expect(tasks(text)?.at(-1)).toBe('5 体检')
    }
  })

  test('a month has its heading once, with a remark among its tasks or without its first one', () => {
    const text = open('4月¶1、植树¶2、棋赛¶3、体检')
    text.selectAfter('棋赛')
    type(text, '¶¶')
    expect(shown(text)).toBe('4月¶1、植树¶2、棋赛¶¶3、体检')
    text.selectAfter('', '植树')
    text.press('Backspace', 'Backspace')
    expect(shown(text)).toBe('4月¶1、棋赛¶¶2、体检')
  })

  test('the list buttons number and unnumber items, which stay rows', () => {
    const text = open('4月¶植树¶棋赛')
    const press = (name: 'orderedList' | 'bulletList') => {
      text.editor.commands.selectAll()
      text.editor.commands.command(toggleList(name))
      expect(tasks(text)).toEqual(['4 植树', '4 棋赛'])
      return shown(text)
    }
    expect([press('orderedList'), press('bulletList'), press('bulletList')]).toEqual([
      '4月¶1.植树¶2.棋赛',
      '4月¶•植树¶•棋赛',
      '4月¶植树¶棋赛',
    ])
  })

  test('Backspace below a heading and then Enter give the paragraph back', () => {
    const text = open('一、指导思想¶服务职工。¶二、保障措施¶加强领导。')
    const before = text.listing()
    text.selectAfter('', '服务')
    text.press('Home', 'Backspace', 'Enter')
    text.leave()
    expect(text.listing()).toEqual(before)
  })
})

test('a list from the menu is the list that typing gives', () => {
  const text = typed('请带好：')
  text.selectAfter('：')
  text.press('Enter')
  findCommands('bhlb')[0]?.run(text.editor)
  type(text, '水杯¶雨伞')
  text.leave()
  expect(text.listing()).toEqual(['paragraph 请带好：', 'paragraph 1. 水杯', 'paragraph 2. 雨伞'])
})

test('a month’s only task shows the number that is stored', () => {
  const text = typed('5月¶1.歌咏比赛')
  expect(shown(text)).toBe('5月¶1.歌咏比赛')
  const { front, blocks } = blocksOfDoc(text.doc)
  expect(blockLabels(front, blocks)[0]?.number.trim()).toBe('1.')
})

test.each([
  ['4月¶1、植树¶', '拔河¶棋赛¶体检', '1、'],
  ['4月¶1、植树¶', '（4）拔河¶（5）棋赛¶（6）体检', '（1）'],
  ['', '1、拔河¶2、棋赛¶3、体检', '1、'],
])('after %s, %s is pasted under a month that she has just typed, from %s', (above, pasted, one) => {
  const text = new HeadlessEditor()
  type(text, `${above}5月¶`)
  text.paste(lines(pasted))
  text.leave()
  expect(shown(text).split('¶').slice(-4)).toEqual([
    '5月',
    ...['拔河', '棋赛', '体检'].map((task, at) => one.replace('1', `${at + 1}`) + task),
  ])
})

test.each([
  ['7月¶1、送清凉¶三、经费预算', '¶全年总预算30000元。', 'heading1 三、经费预算'],
  ['7月¶1、送清凉¶经费预算', '¶全年总预算30000元。', 'heading1 经费预算'],
  ['July¶- Picnic¶Budget', '¶The total budget is £30,000.', 'heading1 Budget'],
])('[T11] %s opens its section although the page was reloaded before Enter', (before, after, heading) => {
  const first = new HeadlessEditor()
  type(first, before)
  const text = first.reopened()
  text.editor.commands.setTextSelection(text.editor.state.doc.content.size - 1)
  type(text, after)
  text.leave()
  expect(text.listing()).toContain(heading)
  expect(tasks(text)).toHaveLength(1)
  expect(planOf(text)?.budget?.stated?.amount.value).toBe(30_000)
})

test('[T11] a line that she rewords after an undo is read again', () => {
  const text = new HeadlessEditor()
  type(text, '4月¶1、植树¶2、棋赛¶5月：举行拔河¶')
  text.editor.commands.undo()
  type(text, '比赛。¶表彰劳动模范。')
  text.leave()
  expect(tasks(text)).toEqual(['4 植树', '4 棋赛', '5 举行拔河比赛', '5 表彰劳动模范'])
})

test('[T11] her refusal holds after a reload, and on a colleague’s page', () => {
  const first = new HeadlessEditor()
  type(first, '4月¶1、植树¶5月：活动的筹备¶')
  first.editor.commands.undo()
  for (const text of [first.reopened(), first.colleague()]) {
    text.selectAfter('筹备')
    type(text, '¶棋赛')
    text.leave()
    expect(shown(text)).toBe('4月¶1、植树¶2、5月：活动的筹备¶3、棋赛')
  }
})

test('[T11] a kind that she chose holds after a reload', () => {
  const first = new HeadlessEditor(lines('一、思路¶服务职工。¶经费预算¶全年不超过2万元。'))
  first.selectAfter('经费预算')
  findCommands('zw')[0]?.run(first.editor)
  first.leave()
  const text = first.reopened()
  text.selectAfter('经费预算')
  text.press('Enter')
  expect(text.listing()).toContain('paragraph 经费预算')
})

test('[T11] an old line that she rewords as a month becomes one, but not on a colleague’s page', () => {
  const text = new HeadlessEditor(lines('4月¶1、植树¶2、棋赛'))
  const colleague = text.colleague()
  text.selectAfter('', '棋赛')
  type(text, '5月：棋赛')
  colleague.selectAfter('棋赛')
  colleague.leave()
  expect(colleague.listing().at(-1)).toBe('monthlyItem4 2、5月：棋赛')
  text.leave()
  expect(tasks(colleague)).toEqual(['4 植树', '5 棋赛'])
})

test.each([SCHOOL_YEAR, ...TYPED_PLANS.map((plan) => plan.lines.join('\n'))])(
  '[T11] Enter at the end of an imported line converts nothing (%#)',
  (source) => {
    const text = new HeadlessEditor(source)
    const before = text.listing()
    for (const index of text.lines().keys()) {
      text.editor.commands.setTextSelection(text.editor.state.doc.resolve(0).posAtIndex(index + 1) - 1)
      text.press('Enter', 'Backspace')
      text.leave()
      expect(text.listing(), text.lines()[index]).toEqual(before)
    }
  },
)

test('Backspace removes the empty line although a colleague has edited the item above it', () => {
  const text = new HeadlessEditor()
  const colleague = text.colleague()
  type(text, '3月：植树¶')
  colleague.selectAfter('植树')
  type(colleague, '造林')
  text.press('Backspace')
  expect(shown(text)).toBe('3月：¶植树造林')
})

test('[T4] a colleague’s words stay in their item while the list is renumbered', () => {
  const text = new HeadlessEditor(lines('4月¶（1）植树¶（2）棋赛¶（3）体检'))
  const elements = text.doc.getXmlFragment('body').toArray()
  text.selectAfter('', '植树')
  text.press('Home', 'Enter')
  expect(text.doc.getXmlFragment('body').toArray().slice(1)).toEqual(elements)
})

test('[T5] undo puts the cursor back although her edit renumbered the list', () => {
  const text = new HeadlessEditor(lines('4月¶（1）植树¶（2）棋赛¶5月¶（1）体检'))
  text.selectAfter('植树')
  text.press('Enter')
  text.paste(lines('拔河比赛¶跳绳比赛'))
  text.editor.commands.undo()
  type(text, '春游')
  expect(shown(text)).toBe('4月¶（1）植树¶（2）春游¶（3）棋赛¶5月¶（1）体检')
})

test('[T11] Enter after a task that starts with its date opens no month', () => {
  const text = new HeadlessEditor(
    lines('一、主要工作¶1、3月份开展读书活动。¶2、6月份以年级为单位组织演讲。¶3、9月份，组织体检。'),
  )
  const before = text.lines()
  for (const words of ['演讲。', '体检。']) {
    text.selectAfter(words)
    type(text, '¶看望劳模。')
  }
  text.leave()
  expect(text.lines().filter((line) => !line.includes('劳模'))).toEqual(before)
})

test.each([
  ['Principles¶- We listen.¶- We share.', 'listen.', 'Minutes are public.', '- Minutes are public.'],
  ['Principles¶- We listen.¶- We share.', 'share.', 'Minutes are public.', '- Minutes are public.'],
  ['May¶- Fair¶- Quiz', 'Fair', 'The hall is free.', '-The hall is free.'],
  ['一、要求¶1、加强领导。', '领导。', '以上安排以具体通知为准。', '¶以上安排以具体通知为准。'],
])(
  '[T11] in %s, a statement after %s is a line of the list unless it closes the plan',
  (source, above, line, expected) => {
    const text = new HeadlessEditor(lines(source))
    text.selectAfter(above)
    type(text, `¶${line}`)
    text.leave()
    expect(shown(text)).toContain(expected)
  },
)

test('[J7] a comment does not move to equal words that were added before its own were deleted', () => {
  const text = new HeadlessEditor(lines('3月¶1、走访困难职工¶2、植树¶7月¶1、送清凉'))
  const anchor = commentOn(text, '走访困难职工')
  text.selectAfter('送清凉')
  type(text, '¶走访困难职工')
  text.leave()
  expect(commentedWords(text, anchor)).not.toBeNull()
  text.selectAfter('', '走访困难职工')
  text.press('Backspace', 'Backspace')
  expect([commentedWords(text, anchor), commentedWords(text.reopened(), anchor)]).toEqual([null, null])
})
