/** Lines that are typed with one Enter after each. test/component/blankPage.test.ts has focus and keyboards. */
import { expect, test } from 'vitest'
import { readSource } from '#shared/reading/reader/source.ts'
import { SCHOOL_YEAR } from '../../fixtures/plans.ts'
import { TYPED_PLANS } from '../../fixtures/typedPlans.ts'
import { sampled } from '../../harness/cases.ts'
import { testId } from '../../harness/ids.ts'
import { findCommands } from '../../harness/merge/clientModules.ts'
import { HeadlessEditor } from '../../harness/merge/headlessEditor.ts'

function typed(source: string, text = new HeadlessEditor()) {
  text.type(source.replaceAll('¶', '\n'))
  return text
}
const shown = (text: HeadlessEditor) => text.listing().join('¶')

function below(source: string, words: string) {
  const text = new HeadlessEditor(source.replaceAll('¶', '\n'))
  text.selectAfter(words)
  return text
}

test.each([
  ...TYPED_PLANS.map(({ language, lines }) => [language, lines.join('\n')]),
  ['school', SCHOOL_YEAR],
])('[T11] the %s plan is the same typed as imported', (_, source) => {
  const text = typed(`${source.trim().replace(/\n+/gu, '\n')}\n`)
  expect(text.listing().slice(0, -1)).toEqual(new HeadlessEditor(source).listing())
})

test.each([
  [
    '一、目标¶1.参保率达到98%。¶二、各月安排¶2月：送春联¶三、经费¶全年不超过2万元。',
    'heading1 一、目标¶goal 1.参保率达到98%。¶heading1 二、各月安排¶2月：¶monthlyItem2 送春联¶heading1 三、经费¶paragraph 全年不超过2万元。',
  ],
  [
    '5月¶- 看望劳模¶- 办球赛¶6月¶- 送清凉',
    '5月¶monthlyItem5 -看望劳模¶monthlyItem5 -办球赛¶6月¶monthlyItem6 -送清凉',
  ],
  [
    '一、目标¶（1）体检率达到95%。¶（2）发展会员20人。',
    'heading1 一、目标¶goal （1）体检率达到95%。¶goal （2）发展会员20人。',
  ],
  [
    '1.年度目标¶1.发展会员20人。¶2.每月安排¶3月：植树',
    'heading1 1.年度目标¶goal 1.发展会员20人。¶heading1 2.每月安排¶3月：¶monthlyItem3 植树',
  ],
  [
    '1. Aims¶- Recruit 9 members¶2. Monthly calendar¶May¶- Fair',
    'heading1 1.Aims¶goal -Recruit 9 members¶heading1 2.Monthly calendar¶May¶monthlyItem5 -Fair',
  ],
  [
    '1. Why we meet¶We all like chess.¶2. Social events¶We meet for tea.',
    'heading1 1.Why we meet¶paragraph We all like chess.¶heading1 2.Social events¶paragraph We meet for tea.',
  ],
  [
    '10月：登山¶经费安排¶全年总预算9000元。',
    '10月：¶monthlyItem10 登山¶heading1 经费安排¶paragraph 全年总预算9000元。',
  ],
  [
    '12月¶1、联欢¶以上活动以通知为准。¶城南小学工会¶2027年1月8日',
    '12月¶monthlyItem12 1、联欢¶paragraph 以上活动以通知为准。¶paragraph 城南小学工会¶paragraph 2027年1月8日',
  ],
  [
    'May¶- Fair¶- Quiz¶Dates may still change.¶Ann Cole, Club Secretary',
    'May¶monthlyItem5 -Fair¶monthlyItem5 -Quiz¶paragraph Dates may still change.¶paragraph Ann Cole, Club Secretary',
  ],
  [
    '一、每月安排¶4月¶7月初送清凉¶组织春游',
    'heading1 一、每月安排¶4月¶monthlyItem4 7月初送清凉¶monthlyItem4 组织春游',
  ],
  [
    '1、抓学习¶每人读书。¶2、办实事¶修好食堂。',
    'paragraph 1、抓学习¶paragraph 每人读书。¶paragraph 2、办实事¶paragraph 修好食堂。',
  ],
  ['请带好：¶-水杯¶-雨伞¶-帽子', 'paragraph 请带好：¶paragraph -水杯¶paragraph -雨伞¶paragraph -帽子'],
  ['May: Fair¶Summer: Paint the hut', 'May:¶monthlyItem5 Fair¶monthlyItem Summer: Paint the hut'],
  [
    'May: Fair¶Spending will not exceed £900',
    'May:¶monthlyItem5 Fair¶paragraph Spending will not exceed £900',
  ],
  [
    'May¶Quiz night¶Garden party¶Dates may still change.',
    'May¶monthlyItem5 Quiz night¶monthlyItem5 Garden party¶paragraph Dates may still change.',
  ],
  [
    '1月¶拔河；¶跳绳；¶给退休职工送年货，写春联。',
    '1月¶monthlyItem1 拔河；¶monthlyItem1 跳绳；¶monthlyItem1 给退休职工送年货，写春联。',
  ],
  [
    'Choir plan 2027¶Part A: Music¶We sing folk songs.¶Part B: Trips¶We go by bus.',
    'heading0 Choir plan 2027¶heading1 Part A: Music¶paragraph We sing folk songs.¶heading1 Part B: Trips¶paragraph We go by bus.',
  ],
  [
    '3月：植树¶经费（单位：元）¶树苗 900',
    '3月：¶monthlyItem3 植树¶heading1 经费（单位：元）¶paragraph 树苗 900',
  ],
  [
    '3月¶植树¶上次来的人太少¶棋赛¶4月¶春游',
    '3月¶monthlyItem3 植树¶paragraph 上次来的人太少¶monthlyItem3 棋赛¶4月¶monthlyItem4 春游',
  ],
  [
    'May¶Fair¶The tables are in the loft.¶June¶Quiz',
    'May¶monthlyItem5 Fair¶paragraph The tables are in the loft.¶June¶monthlyItem6 Quiz',
  ],
  [
    'May: Fair¶June: no events¶July: Quiz',
    'May:¶monthlyItem5 Fair¶paragraph June: no events¶July:¶monthlyItem7 Quiz',
  ],
  ['== May ==¶Fair¶== June ==¶Quiz', '== May ==¶monthlyItem5 Fair¶== June ==¶monthlyItem6 Quiz'],
  ['3月¶植树¶6月前后¶体检', '3月¶monthlyItem3 植树¶6月前后¶monthlyItem6 体检'],
  ['June¶March for fair pay¶Picnic', 'June¶monthlyItem6 March for fair pay¶monthlyItem6 Picnic'],
  ['3月¶缝补工作服 女工委¶植树', '3月¶monthlyItem3 缝补工作服 女工委¶monthlyItem3 植树'],
  [
    '1) Aims¶Recruit 9 members.¶2) Calendar¶May: Fair',
    'heading1 1)Aims¶goal Recruit 9 members.¶heading1 2)Calendar¶May:¶monthlyItem5 Fair',
  ],
  [
    '1 经费¶1.1 邮费300元¶1.2 奖品500元¶2 要求¶按时报销。',
    'heading1 1经费¶paragraph 1.1 邮费300元¶paragraph 1.2 奖品500元¶heading1 2要求¶paragraph 按时报销。',
  ],
  ['May¶Fair¶Thank the helpers', 'May¶monthlyItem5 Fair¶monthlyItem5 Thank the helpers'],
  ['3月：植树；看望病号。', '3月：¶monthlyItem3 植树；¶monthlyItem3 看望病号。'],
  ['3月¶1、植树¶负责人：王芳¶2、棋赛', '3月¶monthlyItem3 1、植树\n负责人：王芳¶monthlyItem3 2、棋赛'],
])('[T11] %s is read alike when typed and when imported', (source, expected) => {
  expect(typed(`${source}¶`).listing().slice(0, -1).join('¶')).toBe(expected)
  expect(shown(new HeadlessEditor(source.replaceAll('¶', '\n')))).toBe(expected)
})

test.each([
  ['what we hope for', 'things to do', 'outlay'],
  ['🌱 Hopes', '📅 Doings', '💷 Outlay'],
  ['A) Hopes:-', 'B) Doings:-', 'C) Outlay:-'],
  ['甲、心愿', '乙、节目', '丙、花销'],
  ['◇心愿', '◇节目', '◇花销'],
])('[T11] %s, %s and %s are headings by their place and style', (first, second, third) => {
  const source = /[a-z]/u.test(first)
    ? `Choir plan 2027¶${first}¶- more basses¶- a warmer hall¶${second}¶Concert in the park, 5 June¶Carols at the station in December.¶${third}¶Hall hire £600¶Sheet music £150`
    : `2027年工会工作计划¶${first}¶- 食堂更可口¶- 班车更准时¶${second}¶登山比赛安排在4月¶棋类比赛安排在9月¶${third}¶奖品600元¶车费150元`
  for (const text of [typed(`${source}¶`), new HeadlessEditor(source.replaceAll('¶', '\n'))])
    expect(text.listing().filter((line) => line.startsWith('heading1'))).toEqual(
      [first, second, third].map((one) => `heading1 ${one}`),
    )
})

test('number signs after a supplied dash start a heading', () => {
  expect(shown(typed('- Better coffee¶## Money¶'))).toMatch(/^paragraph - Better coffee¶heading\d Money¶/u)
})

test('Enter supplies the next number or dash, until a heading, a month or a total', () => {
  expect(
    shown(
      typed(
        '一、目标¶1、发展会员20人¶办好食堂¶走访职工50人¶二、每月安排¶3月¶- 植树¶棋赛。自带棋具。¶4月¶春游¶三、经费¶1、奖品：300元¶车费：200元¶合计：500元¶',
      ),
    ),
  ).toBe(
    'heading1 一、目标¶goal 1、发展会员20人¶goal 2、办好食堂¶goal 3、走访职工50人¶heading1 二、每月安排¶3月¶monthlyItem3 -植树¶monthlyItem3 -棋赛。自带棋具。¶4月¶monthlyItem4 春游¶heading1 三、经费¶paragraph 1、奖品：300元¶paragraph 2、车费：200元¶paragraph 合计：500元¶paragraph',
  )
})

test('a few words after a supplied dash are an entry, although they look like a heading', () => {
  const text = typed(
    'Goals¶- Recruit 9 members¶Better coffee¶Train 3 reps¶May¶- Fair¶Quiz¶Raffle¶Tom will book the hall.¶',
  )
  expect(shown(text)).toBe(
    'heading1 Goals¶goal -Recruit 9 members¶goal -Better coffee¶goal -Train 3 reps¶May¶monthlyItem5 -Fair¶monthlyItem5 -Quiz¶monthlyItem5 -Raffle¶monthlyItem5 -Tom will book the hall.¶monthlyItem5 -',
  )
})

test('a figure at the start of a line stays apart from the supplied number', () => {
  expect(typed('3月¶1.植树¶2.5公里接力¶').lines()[1]).toBe('2.5公里接力')
  expect(typed('一、目标¶1.发展会员20人¶90%的职工参加体检¶').lines()[2]).toBe('90%的职工参加体检')
  expect(typed('3月¶1.植树¶5公里健步走¶').lines()[1]).toBe('5公里健步走')
  expect(shown(typed('4月¶1、植树¶棋赛¶4月下旬春游¶'))).toContain('monthlyItem4 3、4月下旬春游')
})

test.each(['undo', 'Backspace'])('[T11] %s gives back the plain line, which then stays plain', (key) => {
  for (const line of ['一、工作目标', '三月份：', '3月：植树；棋赛']) {
    const text = typed(`前言。¶${line}¶`)
    if (key === 'undo') text.editor.commands.undo()
    else text.press(key)
    expect(shown(text)).toBe(`paragraph 前言。¶paragraph ${line}`)
    expect(shown(typed('¶发展会员20人¶', text))).toBe(
      `paragraph 前言。¶paragraph ${line}¶paragraph 发展会员20人¶paragraph`,
    )
  }
})

test('a line that she goes back to correct is read again', () => {
  const text = typed('一、工作目表¶')
  text.press('Backspace', 'Backspace')
  expect(shown(typed('标¶', text))).toBe('heading1 一、工作目标¶paragraph')
})

test('[T11] a kind that she chose stays, before or after the line was read', () => {
  const text = typed('一、目标¶发展会员20人¶')
  text.selectAfter('20人')
  text.editor.commands.setNode('paragraph')
  text.editor.commands.setTextSelection(text.editor.state.doc.content.size - 1)
  findCommands('mb')[0]?.run(text.editor)
  expect(shown(typed('3月：建好书屋¶办好食堂¶', text))).toBe(
    'heading1 一、目标¶paragraph 发展会员20人¶goal 1.3月：建好书屋¶goal 2.办好食堂¶goal 3.',
  )
})

test('[T11] a line that a colleague typed or changed is not revised', () => {
  const text = typed('1. Why we meet¶We all like chess.¶')
  const colleague = text.colleague()
  colleague.selectAfter('we meet')
  colleague.type(' here')
  typed('2. Social events¶We meet for tea.¶', text)
  expect(shown(colleague)).toMatch(/^paragraph 1. Why we meet here¶.*¶heading1 2.Social events¶/u)
})

test('lines that are added to an existing list are its entries, and leave the rest as it was', () => {
  const plan =
    'Club plan¶Goals¶1. Recruit 9 members¶2. Train 3 reps¶Calendar¶May¶- Fair¶- Quiz¶- Walk¶Budget¶Hall: £90'
  const text = typed('¶Better coffee¶Shorter meetings', below(plan, '9 members'))
  text.selectAfter('Walk')
  typed('¶Raffle¶Weekly choir¶Tom will book the hall.¶', text)
  expect(shown(text)).toBe(
    'heading0 Club plan¶heading1 Goals¶goal 1.Recruit 9 members¶goal 2.Better coffee¶goal 3.Shorter meetings¶goal 4.Train 3 reps¶heading1 Calendar¶May¶monthlyItem5 -Fair¶monthlyItem5 -Quiz¶monthlyItem5 -Walk¶monthlyItem5 -Raffle¶monthlyItem5 -Weekly choir¶monthlyItem5 -Tom will book the hall.¶monthlyItem5 -¶heading1 Budget¶paragraph Hall: £90',
  )
})

test('a section that is typed between two others renumbers those below', () => {
  const text = typed('¶二、原则¶', below('一、思路¶服务职工。¶二、措施¶办好食堂。', '职工。'))
  expect(text.listing().filter((line) => line.startsWith('heading'))).toEqual([
    'heading1 一、思路',
    'heading1 二、原则',
    'heading1 三、措施',
  ])
})

test('a typed title replaces the default one, but no other', () => {
  expect(shown(typed('¶城南小学工会2027年工作计划¶', below('2027年工会工作计划', '计划')))).toBe(
    'heading0 城南小学工会2027年工作计划¶paragraph',
  )
  expect(typed('¶活动安排¶', below('2027年工会工作计划', '计划')).listing()[0]).toBe(
    'heading0 2027年工会工作计划',
  )
  expect(typed('¶城南小学工会2027年工作计划¶', below('书屋建设方案', '方案')).listing()[0]).toBe(
    'heading0 书屋建设方案',
  )
})

test('formats stay on their words', () => {
  const text = typed('3月：植树；看望病号')
  text.selectAfter('看望', '病号')
  text.editor.commands.toggleBold()
  text.selectAfter('病号')
  text.press('Enter')
  expect(text.editor.state.doc.child(1).toString()).toBe('monthlyItem("看望", bold("病号"))')
})

test('the period below a subtitle is no month', () => {
  const { blocks } = readSource(
    'Oak Lane Choir\nAs agreed at the AGM\nApril 2027 to March 2028\nWe sing for fun.',
    testId,
  )
  expect(blocks.filter(({ kind }) => kind === 'monthlyItem')).toEqual([])
})

test('[T11] whatever the order of lines, her words stay and a colleague sees the same', () => {
  const pool = TYPED_PLANS.flatMap(({ lines }) => lines).concat(
    '',
    '',
    '负责人：王芳',
    '上旬',
    '  前后有空格 ',
    '时间：4月',
    '内容：棋赛',
    '全年',
  )
  let seed = 1
  const pick = () => pool[(seed = (seed * 48_271) % 2_147_483_647) % pool.length] ?? ''
  for (let run = 0; run < sampled(8, 300); run++) {
    const lines = Array.from({ length: 8 }, pick)
    const text = new HeadlessEditor()
    const colleague = text.colleague()
    text.type(...lines, '')
    const words = text
      .listing()
      .map((line) => line.replace(/^(?:heading|paragraph|goal|monthlyItem)[\d,]*/u, ''))
      .join('')
      .replace(/\s/gu, '')
    const escaped = lines.map((line) => line.replace(/\s/gu, '').replace(/[.*+?()[\]$]/gu, '\\$&'))
    expect(words, lines.join('¶')).toMatch(
      new RegExp(`^${[...escaped, '$'].join('(?:-|（?\\d+[.、）])?')}`, 'u'),
    )
    expect(colleague.listing()).toEqual(text.listing())
  }
})
