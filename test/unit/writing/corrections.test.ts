import { expect, test } from 'vitest'
import { contradictionsOf } from '#shared/reading/proofreading/contradictions/contradictions.ts'
import { checkReport } from '#shared/questions/report.ts'
import { readSource } from '#shared/reading/reader/source.ts'
import { applyToText } from '#shared/writing/change/change.ts'
import type { ChangedWords } from '#shared/writing/fields/rewrite.ts'
import { writeRequests } from '#shared/writing/requests/request.ts'
import type { ReadText } from '#shared/writing/change/workingCopy.ts'
import { readText } from '#shared/writing/write.ts'
import { testId } from '../../harness/ids.ts'
import { entryWith, linesIn, planOf, rowsIn, tableOf, written } from '../../harness/operations.ts'

const JULY = 'Schedule\nJuly\n- '
const MEASURES = '一、主要措施\n'

const set = (text: ReadText, words: string, changes: ChangedWords): ReadText =>
  written(text, { type: 'set', entry: entryWith(text, words, 'monthlyItem'), changes })

test.each<[string, ChangedWords, string]>([
  ['Book sale (Bristol)', { owners: 'Jo' }, 'Book sale (Bristol) (Owner: Jo)'],
  ['Book sale (Bristol)', { owners: '' }, 'Book sale (Bristol) (Owner: —)'],
  ['Book sale (Bath and Wells)', { owners: 'Jo' }, 'Book sale (Bath and Wells) (Owner: Jo)'],
  ['Book sale [Milton Keynes]', { owners: 'Jo' }, 'Book sale [Milton Keynes] (Owner: Jo)'],
  [
    'Book space in the Weekly Echo',
    { frequency: 'monthly' },
    'Book space in the Weekly Echo (Repeats: monthly)',
  ],
  ['Book sale, led by Sam', { owners: 'Jo' }, 'Book sale, led by Jo'],
])('only words that are surely the value are replaced in %j by %j', (line, changes, expected) => {
  const text = set(planOf(JULY + line), 'Book', changes)
  expect(text.blocks.at(-1)?.text).toBe(expected)
  expect(contradictionsOf(text)).toEqual([])
})

test('a date that is in doubt stays in its sentence', () => {
  const text = planOf(`${MEASURES}7月举办运动会，6月12日。`)
  expect(text.plan.monthly[0]?.doubt?.reason).toBe('two-dates')
  const now = set(text, '运动会', { due: '9月' })
  expect(now.blocks.at(-1)?.text).toContain('7月举办运动会')
  expect(now.plan.monthly.map(({ months }) => months)).toEqual([[9]])
})

test('a program keeps words in brackets too', () => {
  const text = planOf(`${JULY}Book sale (Bristol)`)
  const result = writeRequests(
    text,
    [{ type: 'set', entry: entryWith(text, 'Book'), changes: { owners: 'Jo' } }],
    testId,
  )
  expect('change' in result && applyToText(text, result.change).blocks.at(-1)?.text).toBe(
    'Book sale (Bristol) (Owner: Jo)',
  )
})

test('a label stands beside its task, and not after work that has no row', () => {
  const text = set(planOf(`${MEASURES}每月组织一次晨跑，并举办摄影展。`), '晨跑', { due: '4月' })
  expect(linesIn(text).at(-1)).toBe('每月组织一次晨跑（时间：4月），并举办摄影展。')
})

test('a row whose time had no month stays, and its goal gets the month too', () => {
  const table = tableOf(
    'Action|Target|When',
    'Find helpers|6 helpers|End of term',
    'Raffle||February',
    'Walk||March',
  )
  const text = set(planOf(table), 'Find', { due: 'End of term (July)' })
  expect(linesIn(text)[1]).toBe('Find helpers|6 helpers|End of term (July)')
  expect(text.plan.goals[0]?.deadline?.month).toBe(7)
})

test.each([
  [
    '工作内容 | 时间 | 负责人\n体检 | 学期末 | 王芳\n春游 | 6月 | 李红\n讲座 | 3月 | 李红',
    '学期末（7月）',
    '体检 | 学期末（7月） | 王芳',
  ],
  [
    '工作内容 | 时间 | 负责人\n体检 | 5月 | 王芳\n春游 | 6月 | 李红\n讲座 | 3月 | 李红',
    '7月',
    '体检 | 7月 | 王芳',
  ],
  ['时间 | 工作内容 | 负责人\n5月 | 体检 | 王芳\n6月 | 春游 | 李红\n3月 | 讲座 | 李红', '7月', '体检 | 王芳'],
])('a row of plain text stays in a table that does not go by month: %j', (table, due, row) => {
  const text = set(readText(readSource(`2027年工作计划\n一、工作安排\n${table}`, testId)), '体检', { due })
  expect(text.plan.monthly.map(({ months }) => months)).toEqual([[7], [6], [3]])
  expect(text.blocks.at(-3)?.text).toBe(row)
})

test.each([
  [
    '## Schedule\nIn March we will hold a raffle.\n\nIn June we will hold a walk.\n\nIn December we will hold a party.',
    'Book sale',
  ],
  ['一、主要活动\n3月，组织植树。\n我们将在6月举办运动会。\n年底召开总结会。\n二、要求\n认真落实。', '体检'],
])('new items go among dated paragraphs by their months: %j', (body, what) => {
  const text = [11, 1, 4, 11].reduce(
    (now, month) =>
      written(now, { type: 'add', id: testId(), kind: 'monthlyItem', changes: { what }, months: [month] }),
    planOf(body),
  )
  expect(rowsIn(text).flatMap(({ months }) => months)).toEqual([1, 3, 4, 6, 11, 11, 12])
})

test.each(['within 3 working days', 'within 48 hours', 'under 10 complaints', '12 school weeks'])(
  'the target %j is shown as it was typed',
  (target) => {
    const [row] = rowsIn(planOf(`## Goals\n- Deal with casework (Target: ${target})`))
    expect(row?.cells.target).toBe(target)
  },
)

test.each([
  ['at most 10 complaints', 'up to 10 complaints'],
  ['20 new members', '20 members'],
])('the target %j keeps its short form, which is true', (target, shown) =>
  expect(rowsIn(planOf(`## Goals\n- Deal with casework (Target: ${target})`))[0]?.cells.target).toBe(shown),
)

test.each([
  ['举办红五月歌会。', '举办红五月歌会（时间：6月）。'],
  ['拟于五月办歌会。', '拟于6月办歌会。'],
  ['每季度召开歌会并举办讲座。', '每季度召开歌会（时间：6月）并举办讲座。'],
])('a new time replaces no part of a name, and stands beside the first task: %s', (line, expected) => {
  const text = set(planOf(MEASURES + line), '歌会', { due: '6月' })
  expect([linesIn(text).at(-1), contradictionsOf(text)]).toEqual([expected, []])
  expect(text.plan.monthly.map(({ months }) => months)).toEqual([[6]])
})

test.each(['Quiz (Sam) (Owner: Jo)', 'Meet weekly (Repeats: —)'])(
  'nobody is told of the corrected words in %j',
  (line) => {
    const text = planOf(JULY + line)
    expect(contradictionsOf(text)).toEqual([])
    expect(checkReport(text, 'en').map(({ kind }) => kind)).not.toContain('contradiction')
  },
)
