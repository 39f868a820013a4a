/** The stored period, in the editor and in every other way that a text is made or changed. */
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest'
import * as Y from 'yjs'
import type { Plan } from '#shared/plan/plan.ts'
import { draftNextYear } from '#shared/plugins/year/nextYear/draft.ts'
import { makeReader, readPlan } from '#shared/reading/reader/read.ts'
import { copyContent } from '#shared/text/copyContent.ts'
import { blocksOfDoc, frontOf } from '#shared/text/fromDoc.ts'
import { readTree } from '#shared/text/merge/tree.ts'
import { writeTree } from '#shared/text/merge/write.ts'
import { writeBlocks } from '#shared/text/toDoc.ts'
import { applyToDoc } from '#shared/writing/doc/applyToDoc.ts'
import { readParts } from '#shared/writing/import/readParts.ts'
import { documentOf } from '#shared/reading/inputs/textToBlocks.ts'
import { mergePlans } from '#shared/writing/merge/mergePlans.ts'
import { listChanges } from '#shared/writing/merge/pending.ts'
import { keepingPeriod } from '#shared/writing/period.ts'
import { CHOSEN } from '../../../client/sync/merge/origins.ts'
import { encodePlan } from '../../../server/features/import/importJobs.ts'
import { testId } from '../../harness/ids.ts'
import { periodStorer, restoreText, setPeriod } from '../../harness/merge/clientModules.ts'
import { HeadlessEditor } from '../../harness/merge/headlessEditor.ts'

const TERM = `云杉小学2026—2027学年第二学期工会工作计划
一、主要工作
1、办好教工食堂。
2、关心青年教师。
二、月度安排
二月份：
1、开学慰问
三月份：
1、健步走
四月份：
1、春游
六月份：
1、期末总结`
const LINE = '4月下旬办一次跳绳比赛。'

beforeEach(() => void vi.useFakeTimers())
afterEach(() => void vi.useRealTimers())

const pause = (): Promise<unknown> => vi.advanceTimersByTimeAsync(2_000)

function planOf(doc: Y.Doc): Plan {
  const { front, blocks } = blocksOfDoc(doc)
  return readPlan(front, blocks)
}
const periodOf = (doc: Y.Doc): string => `${planOf(doc).period.from} ${planOf(doc).period.to}`
const monthOf = (doc: Y.Doc, words: string): string | undefined =>
  planOf(doc)
    .monthly.find(({ quote }) => quote.includes(words))
    ?.from?.slice(0, 7)

async function type(text: HeadlessEditor, after: string, ...lines: string[]): Promise<void> {
  text.selectAfter(after)
  for (const line of lines) {
    text.type('', line)
    await pause()
  }
  text.leave()
  await pause()
}

async function retype(text: HeadlessEditor, prefix: string, old: string, words: string): Promise<void> {
  text.leave()
  text.selectAfter(prefix, old)
  text.type(words)
  await pause()
}

function imported(source: string): Y.Doc {
  const doc = new Y.Doc()
  for (const part of readParts(documentOf(source), testId, false).parts) encodePlan(part, doc)
  return doc
}

describe('[R20] a typed line changes no other row', () => {
  test.each([
    ['an imported plan', () => new HeadlessEditor(imported(TERM))],
    ['a draft without a stored period', () => new HeadlessEditor(TERM)],
  ])('in %s', async (_, open) => {
    const text = open()
    const colleague = text.colleague()
    const rows = planOf(text.doc).monthly
    await type(text, '关心青年教师。', LINE)
    expect(planOf(colleague.doc).monthly.slice(1)).toEqual(rows)
    expect([periodOf(colleague.doc), monthOf(text.doc, '跳绳')]).toEqual(['2027-02 2027-06', '2027-04'])
    const { front, blocks } = blocksOfDoc(text.doc)
    expect(readPlan({ ...front, period: null }, blocks).period.from).toBe('2027-04')
  })

  test('if the page is closed before the pause', async () => {
    const text = new HeadlessEditor(TERM)
    text.selectAfter('关心青年教师。')
    text.type('', LINE, '')
    await Promise.resolve()
    expect(periodOf(text.reopened().doc)).toBe('2027-02 2027-06')
  })

  test('if it comes as an accepted suggestion', async () => {
    const text = new HeadlessEditor(TERM)
    const suggested = text.reopened()
    await type(suggested, '关心青年教师。', LINE)
    const tree = { ...readTree(text.doc), body: readTree(suggested.doc).body }
    text.doc.transact(() => writeTree(text.doc, tree), CHOSEN)
    await pause()
    expect([periodOf(text.doc), monthOf(text.doc, '跳绳')]).toEqual(['2027-02 2027-06', '2027-04'])
  })

  test('if a program adds it', () => {
    const { doc } = new HeadlessEditor(TERM)
    const before = blocksOfDoc(doc).blocks[2]?.id ?? null
    const blocks = [{ id: testId(), kind: 'monthlyItem' as const, months: [4], text: '跳绳比赛' }]
    keepingPeriod(doc, () =>
      applyToDoc(doc, { steps: [{ type: 'insert', before, blocks }], decisions: {} }, testId),
    )
    expect(periodOf(doc)).toBe('2027-02 2027-06')
  })

  test('if it names a year above the line that gave the period', async () => {
    const text = new HeadlessEditor(
      '工会工作计划\n欢迎提意见。\n2027年，工会将做好以下工作。\n三月份：\n1、健步走',
    )
    await type(text, '欢迎提意见。', '2028年将迎来建校五十周年。')
    expect(periodOf(text.doc)).toBe('2027-01 2027-12')
    await retype(text, '', '2027', '2028')
    expect(periodOf(text.doc)).toBe('2028-01 2028-12')
  })
})

const CHOIR = `Choir Plan 2027
Aims
We sing.
Schedule
February:
- Auditions
May:
- Spring concert
Tasks
- Audit the books in Q1.`
const HARBOUR = `Harbour Branch Plan 2027/28
Schedule
September:
- Welcome evening
January:
- Pay survey
Q1: Audit the books`
const AUTUMN =
  '2027年秋季学期工会工作计划\n一、月度安排\n九月份：\n1、教师节表彰\n十二月份：\n1、迎新联欢\n一月份：\n1、春节慰问'
const UNDATED =
  '工会工作计划\n一、指导思想\n服务职工。\n二、月度安排\n二月份：\n1、开学慰问\n五月份：\n1、歌咏比赛'
const OWN_DATES = '本计划自2027年7月起至2028年6月止。'

describe.each([
  ['an imported plan', (source: string) => new HeadlessEditor(imported(source))],
  ['a draft without a stored period', (source: string) => new HeadlessEditor(source)],
])('[R20] in %s', (_, open) => {
  test.each([
    ['Our financial year runs from 1 April 2027 to 31 March 2028.', 'We sing.', CHOIR, '2027-01 2027-12'],
    [OWN_DATES, '工作计划', TERM, '2027-02 2027-06'],
  ])('%s leaves the title’s period and the rows', async (line, after, source, period) => {
    const text = open(source)
    const dates = () => planOf(text.doc).monthly.map(({ quote, from, to }) => [quote, from, to])
    const before = dates()
    await type(text, after, line)
    expect([periodOf(text.doc), dates()]).toEqual([period, before])
  })

  test.each([
    ['Welcome evening', HARBOUR, '2027-09 2028-08'],
    ['教师节表彰', AUTUMN, '2027-09 2028-01'],
  ])('deleting the first task, %s, leaves the period', async (task, source, period) => {
    const text = open(source)
    text.selectAfter('', task)
    text.cut()
    text.press('Backspace')
    await pause()
    expect(periodOf(text.doc)).toBe(period)
  })

  test('another term in the title gives that term’s months', async () => {
    const text = open(TERM)
    await retype(text, '第', '二', '一')
    expect(periodOf(text.doc)).toBe('2026-09 2027-01')
  })

  test.each([
    ['2026年', '我们共举办活动12场。'],
    ['2025—2026学年第一学期', '工作回顾'],
    ['2030年', '前建成职工之家。'],
  ])('%s%s gives no period, even with a pause after its year, but the title does', async (year, rest) => {
    const text = open(UNDATED)
    text.selectAfter('服务职工。')
    for (const keys of [['', year], [rest]]) {
      text.type(...keys)
      await Promise.resolve()
      expect(periodOf(text.doc)).toBe('null null')
      await pause()
    }
    expect(periodOf(text.reopened().doc)).toBe('null null')
    await retype(text, '', '工会', '2027年工会')
    expect(periodOf(text.doc)).toBe('2027-01 2027-12')
  })
})

test.each([
  [[OWN_DATES], '工作计划', '2027-07 2028-06'],
  [['（2027年度）'], '工作计划', '2027-01 2027-12'],
  [['活动时间', '2027年2月—5月'], '服务职工。', '2027-02 2027-05'],
  [['宣传：2027年2月—3月', '评比：2027年4月—5月'], '服务职工。', 'null null'],
])('[R20] a first period comes only from a line that states it as such: %s', async (lines, after, period) => {
  const text = new HeadlessEditor(imported(UNDATED))
  await type(text, '服务职工。', '2026年我们共举办活动12场。')
  await type(text, after, ...lines)
  expect(periodOf(text.doc)).toBe(period)
})

test('[R20] Q1 starts where the import read it, and follows the line that gives the period', async () => {
  const financial = new HeadlessEditor(
    imported(CHOIR.replace('We sing.', 'Our financial year runs from 1 April 2027 to 31 March 2028.')),
  )
  await type(financial, 'Aims', 'We sing.', 'We tour.', 'We teach.', 'We record.')
  const text = new HeadlessEditor(imported(CHOIR))
  await type(text, 'Plan 2027', 'Period: July 2027 to June 2028')
  expect([financial, text].map(({ doc }) => monthOf(doc, 'the books'))).toEqual(['2027-04', '2027-07'])
})

test('[R20] a look back does not take the place of a year that is deleted from the title', async () => {
  const text = new HeadlessEditor(imported(`2027年${UNDATED}`))
  await type(text, '服务职工。', '2026年我们共举办活动12场。')
  await retype(text, '', '2027年', '校')
  expect(periodOf(text.doc)).toBe('null null')
})

test('[T3] opening a draft and watching a colleague store no period', async () => {
  const text = new HeadlessEditor(TERM)
  const watcher = text.colleague()
  await pause()
  expect(frontOf(text.doc).period).toBe(null)
  await type(text, '关心青年教师。', LINE)
  expect(Y.getState(watcher.doc.store, watcher.doc.clientID)).toBe(0)
})

test.each([
  ['2026—2027学年工会工作计划', '九月份：', '五月份：', '2026-09 2027-08', '2027-05'],
  ['2026—2027学年第二学期工会工作计划', '四月份：', '二月份：', '2027-02 2027-07', '2027-02'],
  ['2026年秋季学期工会工作计划', '十月份：', '一月份：', '2026-09 2027-01', '2027-01'],
  ['2026年上学期工会工作计划', '三月份：', '六月份：', '2026-02 2026-07', '2026-06'],
  ['2026/27年度工会工作计划', '四月份：', '三月份：', '2026-04 2027-03', '2027-03'],
  ['2027年工会工作计划', '三月份：', '一月份：', '2027-01 2027-12', '2027-01'],
])(
  '[R20] on a blank page, %s gets all its months from the first task',
  async (title, first, second, period, month) => {
    const text = new HeadlessEditor(title)
    await type(text, title, '一、月度安排', first, '健步走', '')
    expect(frontOf(text.doc).period?.from).toBe(period.slice(0, 7))
    text.type(second, '读书会', '')
    await pause()
    expect([periodOf(text.doc), monthOf(text.doc, '读书会')]).toEqual([period, month])
  },
)

test('[R20] the title’s year and term change the period, undo brings it back, and its other words change nothing', async () => {
  const text = new HeadlessEditor(TERM)
  await type(text, '关心青年教师。', LINE)
  await retype(text, '', '云杉小学', '云杉第2小学')
  expect(periodOf(text.doc)).toBe('2027-02 2027-06')
  await retype(text, '小学', '2026—2027', '2027—2028')
  expect([periodOf(text.doc), monthOf(text.doc, '开学慰问')]).toEqual(['2028-02 2028-06', '2028-02'])
  await retype(text, '第', '二', '一')
  expect(periodOf(text.doc)).toBe('2027-09 2028-01')
  text.editor.commands.undo()
  await pause()
  expect([text.lines()[0], periodOf(text.doc)]).toEqual([
    '云杉第2小学2027—2028学年第二学期工会工作计划',
    '2028-02 2028-06',
  ])
})

test('[R20] a line of dates under the title gives the period', async () => {
  const text = new HeadlessEditor(imported(TERM))
  await type(text, '工会工作计划', '起止时间：2027年1月至2027年8月')
  expect(periodOf(text.doc)).toBe('2027-01 2027-08')
})

test('[R20] a writer’s period is one undo step, outlasts typing, and follows the title’s year', async () => {
  const text = new HeadlessEditor('2026年工会工作计划\n一、月度安排\n一月份：\n1、送温暖')
  setPeriod(text.editor, '2027-03', '2028-02')
  expect(monthOf(text.doc, '送温暖')).toBe('2028-01')
  text.editor.commands.undo()
  expect(periodOf(text.doc)).toBe('2026-01 2026-12')
  text.editor.commands.redo()
  await type(text, '送温暖', '联欢会')
  await retype(text, '202', '6', '7')
  expect(periodOf(text.doc)).toBe('2027-03 2028-02')
  await retype(text, '202', '7', '8')
  expect(periodOf(text.doc)).toBe('2028-03 2029-02')
})

test('[R20] a restored version has the period that it had', async () => {
  const text = new HeadlessEditor(TERM)
  const version = text.reopened().doc
  await retype(text, '第', '二', '一')
  restoreText(text.editor, text.doc, version)
  await pause()
  expect(planOf(text.doc)).toEqual(planOf(version))
})

test('[R20] a plan that is pasted on a blank page has the period of its import', async () => {
  const text = new HeadlessEditor()
  text.paste(TERM)
  await pause()
  expect(frontOf(text.doc).period).toEqual(frontOf(imported(TERM)).period)
})

test('[R20] a copy keeps the period, and the next draft moves it and still follows its title', async () => {
  const text = new HeadlessEditor(TERM)
  await type(text, '关心青年教师。', LINE)
  const copy = copyContent(text.doc, '（副本）')
  const next = draftNextYear({ ...copy, progress: null }, 1, testId)
  const [copied, drafted] = [copy, next].map(({ front, nodes }) => {
    const doc = new Y.Doc()
    writeBlocks(doc, front, [], nodes)
    return new HeadlessEditor(doc)
  }) as [HeadlessEditor, HeadlessEditor]
  expect([periodOf(copied.doc), periodOf(drafted.doc)]).toEqual(['2027-02 2027-06', '2028-02 2028-06'])
  await retype(drafted, '小学', '2027—2028', '2028—2029')
  expect(periodOf(drafted.doc)).toBe('2029-02 2029-06')
})

const merged = async (...edits: ((text: HeadlessEditor) => unknown)[]) => {
  const base = new HeadlessEditor(TERM)
  const [ours, theirs] = [base.reopened(), base.reopened()]
  await edits[0]?.(ours)
  await edits[1]?.(theirs)
  const trees = [readTree(base.doc), readTree(ours.doc), readTree(theirs.doc)] as const
  const { tree, conflicts } = mergePlans(...trees)
  const doc = new Y.Doc()
  writeTree(doc, tree)
  const listed = listChanges(...trees).filter(({ kind }) => kind === 'front').length
  return { period: periodOf(doc), conflicts: conflicts.length, listed }
}
const addLine = (text: HeadlessEditor) => type(text, '关心青年教师。', LINE)
const nextYear = (text: HeadlessEditor) => retype(text, '小学', '2026—2027', '2027—2028')
const choose = (to: string) => (text: HeadlessEditor) => setPeriod(text.editor, '2027-01', to)

describe('[R20] two devices that store a period apart', () => {
  test('have no conflict if at most one of them chose it', async () => {
    const moved = { period: '2028-02 2028-06', conflicts: 0, listed: 0 }
    expect([await merged(addLine, nextYear), await merged(nextYear, addLine)]).toEqual([moved, moved])
    const chosen = { period: '2027-01 2027-08', conflicts: 0 }
    expect(await merged(addLine, choose('2027-08'))).toMatchObject(chosen)
    expect(await merged(choose('2027-08'), addLine)).toMatchObject(chosen)
  })

  test('have one if both chose other months', async () =>
    expect(await merged(choose('2027-08'), choose('2027-09'))).toMatchObject({ conflicts: 1 }))
})

describe('[R20] a title whose schedule has no month headings', () => {
  const TASKS = '\n一、工作安排\n1、迎新（时间：9月）\n2、春游（时间：4月）'

  test.each([
    ['2026—2027学年', '2026-09 2027-08'],
    ['2026学年度', '2026-09 2027-08'],
  ])('gives the usual months once it is retyped as %s', async (year, period) => {
    const text = new HeadlessEditor(`明年工会工作计划${TASKS}`)
    await retype(text, '', '明年', year)
    expect([periodOf(text.doc), monthOf(text.doc, '春游')]).toEqual([period, '2027-04'])
  })

  test.each([
    ['a list', `2026—2027学年工会工作计划${TASKS}`],
    [
      'a table',
      '# 2026-2027学年度工作计划\n## 安排\n| 工作内容 | 时间 |\n|---|---|\n| 迎新 | 9月 |\n| 春游 | 4月 |',
    ],
  ])('gives the usual months to %s that is imported', (_, source) => {
    const doc = imported(source)
    expect([periodOf(doc), monthOf(doc, '春游')]).toEqual(['2026-09 2027-08', '2027-04'])
  })

  test('gives an old draft none when another line is typed', async () => {
    const text = new HeadlessEditor(`2026—2027学年工会工作计划${TASKS}`)
    text.doc.getMap('front').delete('period')
    await type(text, '4月）', '请各组留意。')
    expect(periodOf(text.doc)).toBe('null null')
  })
})

test('an edit that leaves the period alone needs no reading but the one that the page shows', () => {
  const doc = imported(TERM)
  const { front, blocks } = blocksOfDoc(doc)
  const shown = { blocks, ...makeReader()(front, blocks) }
  const read = vi.fn<ReturnType<typeof makeReader>>(makeReader())
  periodStorer(read, () => shown)(doc, shown, shown)
  expect(read).not.toHaveBeenCalled()
  expect(frontOf(doc).period).toEqual(front.period)
})
