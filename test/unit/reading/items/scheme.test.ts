import { describe, expect, test } from 'vitest'
import type { ChangedWords } from '#shared/writing/fields/rewrite.ts'
import { entryIn } from '#shared/writing/fields/entry.ts'
import { titleWordsOf } from '#shared/writing/fields/event.ts'
import type { ReadText } from '#shared/writing/change/workingCopy.ts'
import { entryWith, rowsIn, textOf, written } from '../../../harness/operations.ts'

const rowsOf = (text: ReadText): string[] =>
  rowsIn(text).map(({ cells }) => Object.values(cells).filter(Boolean).join('|'))

describe('[R18] a scheme for one event gives one item', () => {
  test.each([
    [
      '2027年春季登山活动方案\n一、活动时间：4月17日\n二、活动地点：北山\n三、负责人：周敏',
      '春季登山活动|4月17日|周敏',
    ],
    ['拔河比赛实施方案\n一、比赛时间：6月2日至6月4日\n二、报名时间：5月20日前', '拔河比赛|6月2日至6月4日'],
    [
      '关于举办书法讲座的通知\n一、时间\n9月9日下午3点\n二、地点\n三楼\n三、负责人\n周敏',
      '书法讲座|9月9日下午3点|周敏',
    ],
    ['親子烘焙活動方案\n主辦單位：福利組\n時間：7月3日\n負責人：林美玲', '親子烘焙活動|7月3日|林美玲'],
    ['秋游方案\n一、活动时间及地点：10月16日 西湖\n二、活动要求\n服从安排。', '秋游|10月16日'],
    ['看望退休职工\n第二分会\n一、活动地点：\n职工家中\n二、活动时间：\n11月9日', '看望退休职工|11月9日'],
    ['秋游方案\n一、活动时间：待定\n二、活动地点：西湖', '秋游|待定'],
    [
      'Harvest supper plan\nDate: 9 October 2027\nVenue: The barn\nOwner: Ruth',
      'Harvest supper|9 October 2027|Ruth',
    ],
  ])('%s', (source, row) => expect(rowsOf(textOf(source))).toEqual([row]))

  test('keeps the dated steps that prepare it', () =>
    expect(rowsOf(textOf('秋游方案\n一、活动时间：10月16日\n二、准备工作\n9月30日前收齐报名表。'))).toEqual([
      '秋游|10月16日',
      '收齐报名表|9月30日前',
    ]))

  test.each([
    '2027年工会工作方案\n一、时间：1月至12月\n二、地点：本厂',
    '委员会纪要\n一、会议时间：3月2日\n二、会议地点：三楼',
    'Garden club plan\nDate: 9 January 2027\nWe grow things.',
    '秋游方案\n一、活动内容\n登山。\n日期：2027年1月5日',
  ])('names no item after the title of %j', (source) =>
    expect(
      rowsIn(textOf(source)).filter(({ cells }) => source.split('\n')[0]?.includes(cells.title)),
    ).toEqual([]),
  )

  test('follows an edit of its title or its owner’s line', () => {
    const text = textOf('秋游方案\n一、活动时间：10月16日\n二、负责人：周敏')
    const blocks = text.blocks.map((block) =>
      /秋游|周敏/u.test(block.text)
        ? { ...block, text: block.text.replace('秋游', '登山').replace('周敏', '何平') }
        : block,
    )
    expect(text.reread(text.front, blocks).plan.monthly).toMatchObject([{ title: '登山', owners: ['何平'] }])
  })
})

const set = (text: ReadText, changes: ChangedWords): ReadText =>
  written(text, { type: 'set', entry: entryWith(text, ''), changes })

describe('the table edits the item of a scheme', () => {
  const owned = '2027年登山活动方案\n一、活动时间：4月17日\n二、负责人：周敏'
  const bare = '关于举办书法讲座的通知\n一、时间\n4月17日\n二、地点\n三楼'

  test.each<[string, ChangedWords, string, string]>([
    [owned, { what: '健步走' }, '2027年健步走方案', '健步走|4月17日|周敏'],
    [owned, { due: '5月8日' }, '活动时间：5月8日', '登山活动|5月8日|周敏'],
    [owned, { due: '' }, '活动时间：—', '登山活动|周敏'],
    [owned, { owners: '何平、孙丽' }, '负责人：何平、孙丽', '登山活动|4月17日|何平、孙丽'],
    [owned, { owners: '' }, '负责人：—', '登山活动|4月17日'],
    [owned, { budget: '800元' }, '活动时间：4月17日；经费：800元', '登山活动|4月17日|周敏|800元'],
    [bare, { what: '国画讲座', due: '6月' }, '关于举办国画讲座的通知', '国画讲座|6月'],
    [bare, { owners: '何平' }, '4月17日（负责人：何平）', '书法讲座|4月17日|何平'],
  ])('%j: %j', (source, changes, line, row) => {
    const text = set(textOf(source), changes)
    expect(text.blocks.map((block) => block.text)).toContain(line)
    expect(rowsOf(text)).toEqual([row])
  })

  test('keeps it when its time becomes long', () =>
    expect(rowsOf(set(textOf(owned), { due: '4月至9月' }))).toEqual(['登山活动|4月至9月|周敏']))

  test('moves it to another month', () => {
    const text = textOf(owned)
    const moved = written(text, { type: 'move', entry: entryWith(text, ''), months: [9] })
    expect(rowsOf(moved)).toEqual(['登山活动|9月|周敏'])
  })

  test('opens its title with the event’s name', () => {
    const text = textOf(owned)
    const entry = entryIn(text, entryWith(text, ''))
    expect(entry && titleWordsOf(entry)).toBe('登山活动')
  })
})
