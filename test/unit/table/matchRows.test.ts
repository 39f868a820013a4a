import { describe, expect, test } from 'vitest'
import { matchRowsWithEvidence, type MatchableRow } from '#shared/reading/reader/matchRows.ts'

const EMPTY = { title: '', target: '', time: '', frequency: '', owners: '', budget: '' }

const inBlock = (block: string, title: string, cells: MatchableRow['cells'] = {}): MatchableRow => ({
  block,
  kind: cells.target ? 'goal' : 'monthlyItem',
  cells: { ...EMPTY, title, ...cells },
})
const inSheet = (title: string, cells: MatchableRow['cells'] = {}): MatchableRow => ({
  cells: { title, ...cells },
})

/** For each row of `after`, its position in `before` and the evidence. */
function origins(before: readonly MatchableRow[], after: readonly MatchableRow[]): string[] {
  const matches = matchRowsWithEvidence(before, after)
  return after.map((row) => {
    const match = matches.get(row)
    return match ? `${before.indexOf(match.old)} ${match.by}` : 'new'
  })
}

const at = (start: number, end: number, row: MatchableRow): MatchableRow => ({
  ...row,
  words: { start, end },
})

/** How often the matcher looks at the cells of so many namesakes. */
const readsFor = (count: number): number => {
  let reads = 0
  const rows = (): MatchableRow[] =>
    Array.from({ length: count }, (_, at) => ({
      block: `b${at}`,
      get cells() {
        reads++
        return { ...EMPTY, title: '走访' }
      },
    }))
  expect(matchRowsWithEvidence(rows(), rows()).size).toBe(count)
  return reads
}

describe('two readings', () => {
  const [training, members] = [
    inBlock('a', '举办培训4期', { target: '4期' }),
    inBlock('a', '发展会员20人', { target: '20人' }),
  ]
  const outing = inBlock('a', '春游', { time: '4月', owners: '王芳' })

  test.each<[string, MatchableRow[], MatchableRow[], string[]]>([
    [
      'rows that were reworded and changed places are known by likeness',
      [training, members],
      [
        inBlock('a', '发展新会员30人', { target: '30人' }),
        inBlock('a', '举办业务培训4期', { target: '4期' }),
      ],
      ['1 likeness', '0 likeness'],
    ],
    [
      'a row that moved and had a field changed is known by its title',
      [outing],
      [inBlock('a', '体检'), inBlock('b', '春游', { time: '5月', budget: '900元' })],
      ['new', '0 title'],
    ],
    [
      'a goal that moved is known although its title holds its new target',
      [members],
      [inBlock('b', '发展会员35人', { target: '35人' })],
      ['0 likeness'],
    ],
    [
      'a like title in another block is another row',
      [inBlock('a', '举办春季运动会')],
      [inBlock('b', '举办秋季运动会')],
      ['new'],
    ],
    [
      'a renamed row is known by its other cells',
      [outing],
      [inBlock('a', '体检', { time: '4月' }), inBlock('a', '踏青', { time: '4月', owners: '王芳' })],
      ['new', '0 cells'],
    ],
    [
      'an unrelated row in the place of a deleted one is matched only by elimination',
      [outing],
      [inBlock('a', '体检', { time: '4月' })],
      ['0 elimination'],
    ],
    [
      'a month alone does not show a rename',
      [inBlock('a', '春游', { time: '4月' }), inBlock('a', '慰问', { time: '7月' })],
      [inBlock('a', '送清凉', { time: '7月' })],
      ['1 elimination'],
    ],
    [
      'namesakes keep their blocks when one takes the values of the other',
      [inBlock('a', '走访', { owners: '王芳' }), inBlock('b', '走访', { owners: '李明' })],
      [inBlock('a', '走访', { owners: '李明' }), inBlock('b', '走访', { owners: '赵敏' })],
      ['0 title', '1 title'],
    ],
  ])('%s', (_, before, after, expected) => {
    expect(origins(before, after)).toEqual(expected)
  })

  test('a row whose words are known is found there or nowhere', () => {
    const now = [at(0, 6, training), at(7, 14, members)]
    expect(origins([at(7, 12, training)], now)).toEqual(['new', '0 words'])
    expect(origins([at(6, 6, training)], now)).toEqual(['new', 'new'])
  })

  test('the work for untouched rows grows with their number', () => {
    expect(readsFor(1000)).toBeLessThanOrEqual(10 * readsFor(100))
  })
})

describe('rows from a spreadsheet', () => {
  const table = [
    inBlock('a', '安全检查', { time: '3月', owners: '王芳', budget: '500元' }),
    inBlock('b', 'Summer fair', { time: '6月', owners: '王芳' }),
    inBlock('c', '安全检查', { time: '9月', owners: '李明', budget: '300元' }),
  ]

  test.each<[string, MatchableRow[], string[]]>([
    ['a title is known in any case and spacing', [inSheet('summer  fair ', { budget: '80' })], ['1 title']],
    [
      'namesakes are told apart by month before other cells',
      [inSheet('安全检查', { time: '9月', owners: '王芳', budget: '500元' })],
      ['2 title'],
    ],
    [
      'without months they are told apart by other cells',
      [
        inSheet('安全检查', { owners: '李明', budget: '1' }),
        inSheet('安全检查', { owners: '王芳', budget: '2' }),
      ],
      ['2 title', '0 title'],
    ],
    [
      'namesakes that nothing tells apart go by order',
      [inSheet('安全检查', { budget: '1' }), inSheet('安全检查', { budget: '2' })],
      ['0 order', '2 order'],
    ],
    [
      'an unchanged namesake does not take the place of a changed one',
      [inSheet('安全检查', { frequency: '每周' }), inSheet('安全检查', { frequency: '' })],
      ['0 order', '2 order'],
    ],
    ['an unknown title is new', [inSheet('读书会', { budget: '80' })], ['new']],
  ])('%s', (_, pasted, expected) => {
    expect(origins(table, pasted)).toEqual(expected)
  })
})
