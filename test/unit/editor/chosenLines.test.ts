/** Her choice of goal or task for a line is its attribute, which stays with her words and reaches no others. */
import { describe, expect, test } from 'vitest'
import { answerLine, apart, kindsOf, operate, retype, rowsWith, textOf } from '../../harness/answers.ts'
import { HeadlessEditor } from '../../harness/merge/headlessEditor.ts'
import { entryWith } from '../../harness/operations.ts'

const kinds = (page: HeadlessEditor, ...words: string[]) => words.map((one) => kindsOf(textOf(page), one))

/** A typed plan in which she has made the line 粉刷活动室 a row of another kind than its place gives. */
function chosen(above: string, kind: 'goal' | 'monthlyItem', line = '粉刷活动室'): HeadlessEditor {
  const page = new HeadlessEditor()
  page.type(`${above}\n${line}\n`)
  page.leave()
  answerLine(page, '粉刷', kind)
  return page
}

const PLACES = [
  { above: '一、指导思想', kind: 'monthlyItem', own: [] },
  { above: '一、指导思想', kind: 'goal', own: [] },
  { above: '一、工作目标\n发展会员12人', kind: 'monthlyItem', own: ['goal'] },
  { above: '3月\n检查食堂', kind: 'goal', own: ['monthlyItem'] },
] as const

describe.each(PLACES)('[R21] a $kind that she chose below $above', ({ above, kind, own }) => {
  test('is stored in the attribute alone, and outlasts retyping all of it', () => {
    const page = chosen(above, kind)
    const { blocks, front } = textOf(page)
    expect([
      blocks.flatMap(({ marks = [] }) => marks),
      Object.values(front.decisions ?? {}).filter(({ about }) => about === 'line'),
    ]).toEqual([[], []])
    retype(page, '粉刷活动室', '更换窗帘')
    page.leave()
    expect(kinds(page.reopened(), '窗帘')).toEqual([[kind]])
  })

  test.each(['Start', 'End'] as const)('does not pass to the line that Enter opens at its %s', (side) => {
    const page = chosen(above, kind)
    page.selectAfter('粉刷')
    page.editor.commands[`selectTextblock${side}`]()
    page.press('Enter')
    if (side === 'Start') page.editor.commands.setTextSelection(page.editor.state.selection.from - 2)
    page.type('清点器材')
    page.leave()
    expect(kinds(page, '粉刷', '清点')).toEqual([[kind], own])
  })

  test('stays with both halves when she splits it', () => {
    const page = chosen(above, kind, '粉刷活动室更换窗帘')
    page.selectAfter('活动室')
    page.press('Enter')
    page.leave()
    expect(kinds(page, '粉刷', '窗帘')).toEqual([[kind], [kind]])
  })

  test('leaves the line from which it is cut', () => {
    const page = chosen(above, kind)
    page.selectAfter('', '粉刷活动室')
    const cut = page.cut()
    page.type('清点器材')
    page.press('Enter')
    page.paste(cut)
    page.leave()
    expect(kinds(page, '粉刷')).toEqual([[kind]])
    expect(textOf(page).blocks.filter(({ row }) => row?.startsWith('chosen'))).toHaveLength(1)
  })
})

test('[R21] a chosen line that is joined to the one above takes in none of its words', () => {
  const page = new HeadlessEditor('计划\n一、其他\n9月举办棋赛。\n粉刷活动室。')
  answerLine(page, '粉刷', 'goal')
  page.selectAfter('棋赛。')
  page.editor.commands.joinForward()
  expect(kinds(page, '棋赛', '粉刷')).toEqual([['monthlyItem'], ['goal']])
})

test('[R21] a dated sentence that follows is another row, also once the chosen one is deleted', () => {
  const page = chosen('一、指导思想', 'goal', '粉刷活动室。')
  retype(page, '室。', '室。9月举办棋赛。')
  expect(kinds(page, '粉刷', '棋赛')).toEqual([['goal'], ['monthlyItem']])
  operate(page, (text) => ({ type: 'delete', entry: entryWith(text, '粉刷') }))
  expect(kinds(page, '粉刷', '棋赛')).toEqual([[], ['monthlyItem']])
})

test('[R21] a dated sentence that her choice took in stays in its row', () => {
  const page = chosen('一、指导思想', 'monthlyItem', '粉刷活动室。9月完工。')
  expect(textOf(page).plan.monthly.map(({ quote, months }) => [quote.slice(0, 5), months])).toEqual([
    ['粉刷活动室', [9]],
  ])
})

test('[R21] a time from the table does not divide a chosen line of two sentences', () => {
  const page = chosen('一、指导思想', 'monthlyItem', '粉刷活动室。涂料另购。')
  operate(page, (text) => ({ type: 'set', entry: entryWith(text, '粉刷'), changes: { due: '9月' } }))
  expect(textOf(page).plan.monthly.map(({ months }) => months)).toEqual([[9]])
  expect(rowsWith(textOf(page), '涂料')).toHaveLength(1)
})

test('[R21] some words of a chosen line can become a row of the other kind', () => {
  const page = chosen('一、指导思想', 'goal', '粉刷活动室，更换窗帘')
  answerLine(page, '更换窗帘', 'monthlyItem', true)
  expect(kinds(page, '粉刷', '窗帘')).toEqual([['goal'], ['monthlyItem']])
})

const choose = (own: HeadlessEditor): void => answerLine(own, '粉刷', 'goal')
const older = () =>
  new HeadlessEditor('计划\n一、每月安排\n3月\n1.检查食堂\n2.粉刷活动室\n二、其他\n粉笔另购')

describe.each(['offline', 'online'])('[R21] a choice that is made %s', (side) => {
  function merged(page: HeadlessEditor, colleague: (own: HeadlessEditor) => void) {
    const [offline, online] = side === 'offline' ? [choose, colleague] : [colleague, choose]
    return apart(page, offline, () => online(page))
  }

  test('outlasts a colleague’s edit that decides the line by its position', () => {
    const page = older()
    const conflicts = merged(page, (own) => {
      retype(own, '活动室', '阅览室')
      own.editor.commands.updateAttributes('monthlyItem', { row: 'task' })
    })
    expect([kinds(page, '粉刷阅览室'), conflicts]).toEqual([[['goal']], []])
  })

  test.each([
    ['an edit of another line', '检查食堂', '检查厨房'],
    ['a rewording', '活动室', '阅览室'],
  ])('outlasts %s', (_, old, words) => {
    const page = older()
    const conflicts = merged(page, (own) => retype(own, old, words))
    expect([kinds(page, '粉刷'), conflicts]).toEqual([[['goal']], []])
  })

  test('outlasts a colleague’s move of the line', () => {
    const page = older()
    const conflicts = merged(page, (own) => {
      own.selectAfter('粉刷')
      own.press('Alt+ArrowUp')
    })
    expect([kinds(page, '粉刷'), conflicts]).toEqual([[['goal']], []])
  })

  test('gives one row if a colleague chooses the other kind', () => {
    const page = new HeadlessEditor('计划\n一、其他\n粉刷活动室。')
    merged(page, (own) => answerLine(own, '粉刷', 'monthlyItem'))
    expect(rowsWith(textOf(page), '粉刷')).toHaveLength(1)
  })
})
