import { describe, expect, test } from 'vitest'
import type { Block } from '#shared/plan/blocks/block.ts'
import type { AddEntry, MoveItem } from '#shared/writing/operations.ts'
import type { ReadText } from '#shared/writing/change/workingCopy.ts'
import { readText, write } from '#shared/writing/write.ts'
import { fixOf } from '../../harness/correcting.ts'
import { testId } from '../../harness/ids.ts'
import { entryWith, linesIn, rowsIn, textOf, written } from '../../harness/operations.ts'

const scheduleOf = (lines: string, title = '2027年工作计划'): ReadText =>
  textOf(`${title}\n一、月程安排\n${lines}`)
const SCHEDULE = '一月：\n1、慰问\n2、订计划\n三月：\n1、座谈\n2、教代会\n五月：\n1、运动会'

const moved = (text: ReadText, words: string, move: Omit<MoveItem, 'type' | 'entry'>): ReadText =>
  written(text, { type: 'move', entry: entryWith(text, words), ...move })
const itemsIn = (text: ReadText): string =>
  text.plan.monthly.map(({ months, quote }) => `${months.join()}${quote}`).join(' ')
const withBlock = (text: ReadText, words: string, own: Partial<Block>): ReadText =>
  readText({
    ...text,
    blocks: text.blocks.map((block) => (block.text.includes(words) ? { ...block, ...own } : block)),
  })

describe('[T4] moving an item block', () => {
  test.each<[string, number[], string]>([
    ['订计划', [3], '1慰问 3座谈 3教代会 3订计划 5运动会'],
    ['慰问', [4], '1订计划 3座谈 3教代会 4慰问 5运动会'],
    ['座谈', [], '1慰问 1订计划 3教代会 5运动会 座谈'],
  ])('%s to %j keeps its id and its words', (words, months, items) => {
    const text = scheduleOf(SCHEDULE)
    const after = moved(text, words, { months })
    expect(itemsIn(after)).toBe(items)
    expect(entryWith(after, words)).toEqual(entryWith(text, words))
  })

  test('follows the order of a school year', () => {
    const text = scheduleOf('九月：\n1、开学\n十二月：\n1、评优\n四月：\n1、春游', '2026—2027学年工作计划')
    expect(itemsIn(moved(text, '开学', { months: [1] }))).toBe('12评优 1开学 4春游')
  })

  test('leaves its month heading with the remaining items, and takes its field lines along', () => {
    const text = scheduleOf(SCHEDULE.replace('慰问', '慰问\n负责人：王芳'))
    const after = moved(text, '慰问', { months: [5] })
    expect(linesIn(after)[1]).toBe('一月：')
    expect(after.plan.monthly.at(-1)).toMatchObject({ title: '慰问', months: [5], owners: ['王芳'] })
  })

  test('stays in its place if only its part of the month changes', () => {
    const after = moved(scheduleOf(SCHEDULE), '慰问', { months: [1], part: 'late' })
    expect(after.plan.monthly[0]).toMatchObject({ title: '慰问', months: [1], part: 'late', fixed: [] })
  })

  test.each<[MoveItem['part'], string[]]>([
    [undefined, ['座谈', '春游', '运动会']],
    ['early', ['春游', '座谈', '运动会']],
  ])('with the part %s, joins only a heading that names it', (part, titles) => {
    const text = scheduleOf('三月：\n1、座谈\n四月上旬：\n1、春游\n四月下旬：\n1、运动会')
    const { monthly } = moved(text, '座谈', { months: [4], ...(part && { part }) }).plan
    expect(monthly.map(({ title }) => title)).toEqual(titles)
    expect(monthly.find(({ title }) => title === '座谈')).toMatchObject({ months: [4], part: part ?? null })
  })

  test.each([
    ['3月体检', '4月体检'],
    ['体检（时间：3月）', '体检（时间：4月）'],
    ['3月8日体检', '3月8日体检（时间：4月）'],
  ])('[R4] sets the time of %s in words, and stores no correction', (before, after) => {
    const { plan } = moved(scheduleOf(`三月：\n1、${before}\n四月：\n1、春游`), '体检', { months: [4] })
    expect(plan.monthly[1]).toMatchObject({ quote: after, months: [4], fixed: [] })
  })

  test('[R4] replaces a stored correction of its month, and keeps the others', () => {
    const text = withBlock(scheduleOf(SCHEDULE), '座谈', { fix: fixOf({ months: [2], owners: ['王某'] }) })
    expect(text.plan.monthly[2]?.months).toEqual([2])
    const item = moved(text, '座谈', { months: [5] }).plan.monthly.at(-1)
    expect(item).toMatchObject({ quote: '座谈', months: [5], owners: ['王某'], fixed: ['owners'] })
  })

  test('takes unreadable corrections for none', () => {
    const text = withBlock(scheduleOf(SCHEDULE), '座谈', { fix: JSON.stringify({ fixMonths: '[1' }) })
    expect(moved(text, '座谈', { months: [5] }).plan.monthly.at(-1)?.quote).toBe('座谈')
  })

  test('is refused if the item is gone, and the other operations are written', () => {
    const text = scheduleOf(SCHEDULE)
    const entry = entryWith(text, '慰问')
    const { change, refused } = write(
      text,
      [
        { type: 'move', entry: { ...entry, block: testId() }, months: [3] },
        { type: 'move', entry, months: [3] },
      ],
      testId,
    )
    expect([...refused]).toEqual([[0, 'gone']])
    expect(change.steps.at(-1)).toMatchObject({ type: 'move', blocks: [entry.block] })
  })
})

describe('an item under February that names 17 April', () => {
  const words = "We'll hold a litter pick on 17 April"
  const text = textOf(`Work plan 2027\nSchedule\nFebruary:\n1. ${words}\n2. Quiz night\nMay:\n1. Plant sale`)
  const entry = entryWith(text, 'litter')

  test.each([
    ['the time 17 April', { type: 'set', entry, changes: { due: '17 April' } }],
    ['the time April', { type: 'set', entry, changes: { due: 'April' } }],
    ['a move', { type: 'move', entry, months: [4] }],
  ] as const)('is in April after %s', (_name, operation) => {
    const after = written(text, operation)
    expect(after.blocks.find(({ id }) => id === entry.block)).toMatchObject({ months: [4], text: words })
    expect(after.plan.monthly.map(({ months }) => months)).toEqual([[2], [4], [5]])
  })
})

test('an item that moves to a lunar festival’s month keeps those words', () => {
  const text = scheduleOf('三月份：\n1、走访职工')
  const after = written(text, { type: 'set', entry: entryWith(text, '走访'), changes: { due: '中秋节前' } })
  expect(linesIn(after).slice(1)).toEqual(['九月份：', '1、走访职工（时间：中秋节前）'])
  expect(after.plan.monthly).toMatchObject([{ months: [9], fixed: [] }])
})

const added = (text: ReadText, entry: Partial<AddEntry>): ReadText =>
  written(text, { type: 'add', id: testId(), kind: 'monthlyItem', changes: { what: '举办棋赛' }, ...entry })

describe('adding a block', () => {
  const PLAN =
    '2027年工作计划\n一、工作目标\n1、建成书屋2个。\n各分会要认真落实。\n二、月程安排\n三月份：\n1、春游\n五月份：\n1、体检\n三、工作要求\n加强领导。'

  test.each<[AddEntry['kind'], number[], string, number]>([
    ['goal', [], '书屋', 3],
    ['monthlyItem', [], '书屋', 4],
    ['monthlyItem', [3], '书屋', 6],
    ['goal', [], '春游', 7],
  ])('a new %s of months %j near %s is block %i', (kind, months, words, index) => {
    const text = textOf(PLAN)
    const { blocks } = added(text, { kind, months, near: entryWith(text, words).block })
    expect(blocks[index]).toMatchObject({ kind, text: '举办棋赛' })
  })

  test('a plan without a schedule gets one, before its signature', () => {
    const text = textOf('2027年工作计划\n一、主要措施\n加强领导。\n某某公司工会委员会\n2027年1月5日')
    const after = added(text, { changes: { what: '举办棋赛', due: '6月', owners: '王芳' } })
    expect(linesIn(after).slice(2, 6)).toEqual([
      '二、月度安排',
      '六月份：',
      '举办棋赛（负责人：王芳）',
      '某某公司工会委员会',
    ])
  })

  test('an entry without words is refused', () => {
    const operation: AddEntry = { type: 'add', id: testId(), kind: 'goal', changes: { what: ' ' } }
    expect(write(textOf(PLAN), [operation], testId)).toEqual({
      change: { steps: [], decisions: {} },
      refused: new Map([[0, 'needsWhat']]),
    })
  })
})

test('deleting an item removes its field lines, and hands its month heading on', () => {
  const text = scheduleOf(SCHEDULE.replace('慰问', '慰问\n负责人：王芳'))
  const after = written(text, { type: 'delete', entry: entryWith(text, '慰问') })
  expect(linesIn(after).slice(1, 4).join(' ')).toMatch(/^一月： (\d、)?订计划 三月：$/u)
  expect(rowsIn(after).flatMap(({ entry }) => entry.owners)).toEqual([])
})

const shown = (text: ReadText): string => linesIn(text).slice(1).join(' ')

describe('[T2] a moved or added item is labelled like its neighbours', () => {
  test.each([
    ['二月\n1. 团拜\n2. 棋赛\n3. 家访\n六月\n1. 体检', 4, '二月 1. 团拜 2. 家访 四月 1. 棋赛 六月 1. 体检'],
    ['2月：\n- 团拜\n- 棋赛\n6月：\n- 体检', 4, '2月： - 团拜 4月： - 棋赛 6月： - 体检'],
    ['二月\n- 团拜\n- 棋赛\n六月\n- 体检', 6, '二月 - 团拜 六月 - 体检 - 棋赛'],
    ['【二月】\n团拜\n棋赛\n【六月】\n体检\n郊游', 4, '【二月】 团拜 【四月】 棋赛 【六月】 体检 郊游'],
    ['二月\n团拜\n棋赛\n六月\n体检\n郊游', 6, '二月 团拜 六月 体检 郊游 棋赛'],
    ['二月\n①棋赛\n②团拜\n③家访\n六月\n①体检', 6, '二月 ①团拜 ②家访 六月 ①体检 ②棋赛'],
    ['二月\n- 团拜\n六月\n- 棋赛\n全年\n- 每周值班', 9, '二月 - 团拜 九月 - 棋赛 全年 - 每周值班'],
  ])('%j to month %i', (lines, month, expected) => {
    expect(shown(moved(scheduleOf(lines), '棋赛', { months: [month] }))).toBe(expected)
  })

  test.each([
    ['January', 'June', 'April'],
    ['JANUARY:', 'JUNE:', 'APRIL:'],
  ])('between %s and %s', (first, last, heading) => {
    const text = textOf(`Work plan 2027\nSchedule\n${first}\n- Quiz night\n${last}\n- Plant sale`)
    expect(shown(added(text, { months: [4], changes: { what: 'Book swap' } }))).toBe(
      `${first} - Quiz night ${heading} - Book swap ${last} - Plant sale`,
    )
  })

  test('a new last month goes above the items without one', () => {
    const text = moved(scheduleOf(SCHEDULE), '座谈', { months: [] })
    expect(itemsIn(moved(text, '慰问', { months: [11] }))).toMatch(/5运动会 11慰问 座谈$/u)
  })
})
