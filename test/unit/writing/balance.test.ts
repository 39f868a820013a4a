/** The lines that make a budget section add up, through edits, merges and a Word file. */
import { describe, expect, test } from 'vitest'
import * as Y from 'yjs'
import { totalBudget, wrongTotals } from '#shared/reading/budget/total.ts'
import { openQuestions } from '#shared/questions/questions.ts'
import { readTree } from '#shared/text/merge/tree.ts'
import { applyToText } from '#shared/writing/change/change.ts'
import { balanceEdit } from '#shared/writing/costs/balance.ts'
import { applyToDoc } from '#shared/writing/doc/applyToDoc.ts'
import { shownText, Versioner } from '#shared/writing/merge/version.ts'
import type { Operation } from '#shared/writing/operations.ts'
import type { ReadText } from '#shared/writing/change/workingCopy.ts'
import { readText, write } from '#shared/writing/write.ts'
import { writeBlocks } from '#shared/text/toDoc.ts'
import { exportDoc, importDoc } from '../../harness/exporting.ts'
import { testId } from '../../harness/ids.ts'
import { fork } from '../../harness/merge/replicas.ts'
import { costWith, entryWith, linesIn, textOf, written } from '../../harness/operations.ts'
import { acceptLate, mergeOnReturn } from '../../harness/rows/product.ts'

type Edit = (text: ReadText) => Operation

const total =
  (words: string): Edit =>
  () => ({ type: 'budget', words, addsUp: true })
const cost =
  (what: string, budget: string): Edit =>
  () => ({ type: 'add', id: testId(), kind: 'cost', changes: { what, budget }, addsUp: true })
const allot =
  (task: string, budget: string): Edit =>
  (text) => ({ type: 'set', entry: entryWith(text, task), changes: { budget } })
const reprice =
  (title: string, budget: string): Edit =>
  (text) => ({ type: 'set', entry: costWith(text, title), changes: { budget } })
const drop =
  (task: string): Edit =>
  (text) => ({ type: 'drop', entry: entryWith(text, task) })
const remove =
  (title: string): Edit =>
  (text) => ({ type: 'delete', entry: costWith(text, title) })

const after = (text: ReadText, ...edits: Edit[]): ReadText =>
  edits.reduce((now, edit) => written(now, edit(now)), text)

function annexed(source: string): ReadText {
  const { front, blocks } = textOf(source)
  return readText({ front: { ...front, fields: 'annex' }, blocks })
}

function sectionOf(text: ReadText): string[] {
  const lines = linesIn(text)
  return lines.slice(lines.findIndex((line) => /(?:经费预算|經費預算|Budget)$/u.test(line)) + 1)
}

function docOf({ front, blocks }: ReadText): Y.Doc {
  const doc = new Y.Doc()
  writeBlocks(doc, front, blocks)
  return doc
}

const SOURCE =
  '2027年工会工作计划\n一、月度安排\n4月：组织春游（经费：3000元）\n9月：举办棋赛（经费：2000元）'
const TASKS = annexed(SOURCE)
const FULL = after(TASKS, total('8000元'), cost('报刊', '600元'))

describe.each([
  [
    SOURCE,
    '报刊',
    ['本计划总预算为8000元。', '各项任务经费（见附件）：5000元', '报刊：600元', '尚未安排的经费：2400元'],
  ],
  [
    '2027年工會工作計劃\n一、月度安排\n4月：組織春遊（經費：5000元）',
    '報刊',
    ['本計劃總預算為8000元。', '各項任務經費（見附件）：5000元', '報刊：600元', '尚未安排的經費：2400元'],
  ],
  [
    'Work plan 2027\nSchedule\nApril: Hold a fair (Budget: £5,000)',
    'Postage',
    [
      'The total budget is £8,000.',
      'Allotted to tasks (see the annex): £5,000',
      'Postage: £600',
      'Not yet allotted: £2,400',
    ],
  ],
])('the section of plan %#', (source, title, lines) => {
  const edits = [total('8000'), cost(title, '600')]
  const expectAddsUp = (text: ReadText): void => {
    expect(sectionOf(text)).toEqual(lines)
    expect(text.plan.costs?.map((one) => one.title)).toEqual([title])
    expect(totalBudget(text.plan).sums[0]?.total.value).toBe(5600)
    expect([text.plan.goals, openQuestions(text)]).toEqual([[], []])
  }

  test('adds up without a question, whichever comes first', () => {
    for (const order of [edits, edits.toReversed()]) expectAddsUp(after(annexed(source), ...order))
  })

  test('says so if the plan overspends, and follows it back', () => {
    const over = after(annexed(source), ...edits, reprice(title, '3200'))
    expect(sectionOf(over).at(-1)).toMatch(/^(?:超出|Allotted in excess)\D+200元?$/u)
    expect([over.plan.goals, openQuestions(over)]).toEqual([[], []])
    expectAddsUp(after(over, reprice(title, '600')))
  })

  test('is read the same from its Word file', async () => {
    const { bytes } = await exportDoc(docOf(after(annexed(source), ...edits)), 'docx')
    expectAddsUp(read(importDoc(bytes)))
  })
})

test('an operation without `addsUp` writes neither the lines nor an answer', () => {
  const text = written(
    TASKS,
    { type: 'budget', words: '8000元' },
    { type: 'add', id: testId(), kind: 'cost', changes: { what: '报刊', budget: '600元' } },
  )
  expect(sectionOf(text)).toEqual(['本计划总预算为8000元。', '报刊：600元'])
  expect(text.plan.budget?.costsIncludeEntries).toBeNull()
})

test('the line for the tasks comes with their first sum, and names no annex that the plan lacks', () => {
  const text = after(
    textOf('2027年工作计划\n一、月度安排\n4月：组织春游'),
    total('900元'),
    cost('报刊', '600元'),
  )
  expect(sectionOf(text).slice(1)).toEqual(['报刊：600元', '尚未安排的经费：300元'])
  expect(sectionOf(after(text, allot('春游', '300元'))).slice(1)).toEqual([
    '各项任务经费（见正文）：300元',
    '报刊：600元',
    '尚未安排的经费：0元',
  ])
})

test('such a line of the author’s own stays in a plan without a total budget', () => {
  const text = textOf(`${SOURCE}\n二、经费预算\n尚未安排的经费：300元`)
  expect(sectionOf(after(text, allot('春游', '100元')))).toEqual(['尚未安排的经费：300元'])
})

test('the lines go with the total budget', () => {
  expect(linesIn(after(TASKS, total('8000元'), total('')))).toEqual(linesIn(TASKS))
})

test('costs that may repeat the tasks are still asked about, and a 合计 needs no more lines', () => {
  const open = after(annexed(`${SOURCE}\n二、经费预算\n文体活动：5000元`), cost('报刊', '600元'))
  expect([sectionOf(open).length, totalBudget(open.plan).combination]).toEqual([2, 'undecided'])
  const list = after(textOf('2027年工作计划\n一、经费预算\n奖品：500元\n合计：500元'), cost('报刊', '600元'))
  expect(sectionOf(list)).toEqual(['奖品：500元', '报刊：600元', '合计：1100元'])
})

test('lines that typing has outdated stay as they are, until the author has them corrected', () => {
  const blocks = FULL.blocks.map((block) => ({ ...block, text: block.text.replace('3000', '6000') }))
  const stale = after(readText({ front: FULL.front, blocks }), allot('棋赛', '2100元'))
  expect(sectionOf(stale)).toEqual(sectionOf(FULL))
  const steps = wrongTotals(stale.plan).flatMap((line) => balanceEdit(stale, line) ?? [])
  expect(sectionOf(readText(applyToText(stale, { steps, decisions: {} }))).slice(1)).toEqual([
    '各项任务经费（见附件）：8100元',
    '报刊：600元',
    '超出预算的经费：700元',
  ])
})

const read = (doc: Y.Doc): ReadText => shownText(new Versioner('').read(readTree(doc)))

function edited(base: Y.Doc, client: number, edit: Edit, isWordsOnly = false): Y.Doc {
  const doc = fork(client, base)
  const text = { ...read(doc), isWordsOnly }
  applyToDoc(doc, write(text, [edit(text)], testId).change, testId)
  return doc
}

const figuresOf = (doc: Y.Doc): number[] | undefined =>
  read(doc).plan.budget?.subtotals.map(({ amount }) => amount.value)

describe.each<[string, ReadText, Edit, Edit, number[]]>([
  ['two tasks', FULL, allot('春游', '3500元'), allot('棋赛', '2200元'), [5700, 1700]],
  ['equal rises', FULL, allot('春游', '3500元'), allot('棋赛', '2500元'), [6000, 1400]],
  ['an excess and a new total', FULL, allot('春游', '6000元'), total('9000元'), [8000, 400]],
  ['two new costs', FULL, cost('茶叶', '2000元'), cost('横幅', '500元'), [5000, 100]],
  ['a deleted cost and a new one', FULL, remove('报刊'), cost('横幅', '500元'), [5000, 2500]],
  ['a cost and a dropped task', FULL, reprice('报刊', '700元'), drop('棋赛'), [3000, 4300]],
  ['a task and a cleared total', FULL, allot('春游', '3500元'), total(''), [5500]],
  ['two first costs', TASKS, cost('茶叶', '200元'), cost('横幅', '500元'), [5000]],
  ['a first cost and a first total', TASKS, cost('茶叶', '200元'), total('8000元'), [5000, 2800]],
  ['a first total and a task', TASKS, total('8000元'), allot('春游', '3500元'), [5500, 2500]],
])('the lines follow %s', (_name, start, one, other, figures) => {
  const base = docOf(start)

  test('through a merge', () => {
    const [a, b] = [edited(base, 2, one), edited(base, 3, other)]
    for (const { doc, conflicts } of [mergeOnReturn(base, a, b), mergeOnReturn(base, b, a)]) {
      expect([figuresOf(doc), conflicts, openQuestions(read(doc))]).toEqual([figures, [], []])
      expect(sectionOf(read(doc)).toSorted()).toEqual(sectionOf(after(start, one, other)).toSorted())
    }
  })

  test('through a suggestion that is accepted late', () => {
    const current = edited(base, 3, other)
    acceptLate(base, edited(base, 2, one, true), current)
    expect([figuresOf(current), openQuestions(read(current))]).toEqual([figures, []])
  })
})

test('the lines go above a closing remark, and give no rest until each sum is decided', () => {
  const source =
    '2027年工作计划\n一、每月安排\n3月：植树（经费：500元）\n二、经费预算\n全年总预算4000元。\n饮水：80元/5桶/周\n以上安排以通知为准。'
  const open = after(annexed(source), cost('报刊', '600'))
  expect(sectionOf(open).slice(2)).toEqual([
    '各项任务经费（见附件）：500元',
    '报刊：600元',
    '以上安排以通知为准。',
  ])
  const answers = (open.plan.budget?.leftOut ?? []).map((sum): Operation => ({
    type: 'sum',
    sum,
    as: 'cost',
    total: '900',
  }))
  expect(sectionOf(written(open, ...answers)).slice(-2)).toEqual([
    '尚未安排的经费：2000元',
    '以上安排以通知为准。',
  ])
})
