/** Random reorderings, deletions and changes of costs in an editor: alone, beside a colleague, and as suggestions. */
import * as Y from 'yjs'
import { expect } from 'vitest'
import { sum } from '#shared/plan/lib/sum.ts'
import { blocksOfDoc } from '#shared/text/fromDoc.ts'
import { writeBlocks } from '#shared/text/toDoc.ts'
import { applyToText } from '#shared/writing/change/change.ts'
import { applyToDoc } from '#shared/writing/doc/applyToDoc.ts'
import type { Operation, RowRef } from '#shared/writing/operations.ts'
import type { ReadText } from '#shared/writing/change/workingCopy.ts'
import { readText, write } from '#shared/writing/write.ts'
import { sampled, scenario } from '../harness/cases.ts'
import { testId } from '../harness/ids.ts'
import { applyToEditor } from '../harness/merge/clientModules.ts'
import { HeadlessEditor } from '../harness/merge/headlessEditor.ts'
import { Writer as Random } from '../harness/merge/words.ts'
import { costsIn, linesIn, planOf, rowsIn, tableOf } from '../harness/operations.ts'
import { SuggestedPlan } from '../harness/suggesting.ts'

const HEADER = '序号|月份|工作内容|负责人'
const SCHEDULES = [
  '三月份：\n1、走访职工\n2、组织春游（负责人：王芳）\n3、整理档案\n五月份：\n1、职工体检\n2、读书活动',
  tableOf(
    HEADER,
    '1|3月|走访职工|李红',
    '2|3月|组织春游|王芳',
    '3||整理档案|',
    '4|5月|职工体检|',
    '5|5月|读书活动|陈静',
  ),
  tableOf(
    HEADER,
    '1|3月|走访职工|李红',
    '2|^|组织春游|王芳',
    '3|^|整理档案|',
    '4|5月|职工体检|',
    '5|^|读书活动|陈静',
  ),
  tableOf(
    '月份|主要工作',
    '三月|1.走访职工¶2.组织春游（负责人：王芳）¶3.整理档案',
    '五月|职工体检；读书活动',
  ),
]
const BUDGETS = [
  '1、奖品：3000元\n2、场地：1500元\n3、饮用水：200元\n合计：4700元',
  '\n- 奖品：3000元\n- 场地：1500元\n- 饮用水：200元\n- 合计：4700元',
  tableOf('序号|项目|金额（元）', '1|奖品|3000', '2|场地|1500', '3|饮用水|200', '|合计|4700'),
]
const TITLES = ['茶点', '车费', '横幅', '讲课费', '保险', '证书', '摄影', '服装']

type Row = { name: string; month?: number | undefined; owners?: string; value?: number }
/** What the author sees: the items by month, the costs, and the budget that she typed. */
type Seen = { items: Row[]; costs: Row[]; budget: number | undefined }
type Listed = { ref: RowRef; row: Row }

const byMonth = (a: Row, b: Row): number => (a.month ?? 0) - (b.month ?? 0)
const itemsOf = (text: ReadText): Listed[] =>
  rowsIn(text)
    .map(({ block, kind, index, entry, months }) => ({
      ref: { block, kind, index },
      row: { name: entry.title ?? '', month: months[0], owners: entry.owners.join() },
    }))
    .toSorted((a, b) => byMonth(a.row, b.row))
const costsOf = (text: ReadText): Listed[] =>
  costsIn(text).map(({ block, kind, index, title, amount }) => ({
    ref: { block, kind, index },
    row: { name: title, value: amount.value },
  }))

function seenIn(text: ReadText): Seen {
  const { stated } = text.plan.budget ?? {}
  return {
    items: itemsOf(text).map(({ row }) => row),
    costs: costsOf(text).map(({ row }) => row),
    budget: stated?.title === '合计' ? undefined : stated?.amount.value,
  }
}

/** A few operations on different rows, and what the author means to see after them. */
function anyOperations(text: ReadText, random: Random, titles: string[]): [Operation[], Seen] {
  const meant = seenIn(text)
  const operations: Operation[] = []
  for (const key of ['items', 'costs'] as const) {
    const all = key === 'items' ? itemsOf(text) : costsOf(text)
    const { ref: entry, row } = random.oneOf(all)
    const at = all.findIndex((one) => one.row === row)
    const rest = meant[key].toSpliced(at, 1)
    const alike = all.filter((one) => one.row !== row && one.row.month === row.month)
    const value = random.between(1, 90) * 101
    const choice = random.between(0, 4)
    if (choice <= 1 && alike.length > 0) {
      const [other, place] = [random.oneOf(alike), random.oneOf(['before', 'after'] as const)]
      operations.push({ type: 'reorder', entry, place, other: other.ref })
      const anchor = rest.findIndex(({ name }) => name === other.row.name)
      meant[key] = rest.toSpliced(anchor + (place === 'after' ? 1 : 0), 0, row)
    } else if (choice === 2 && all.length > 2) {
      operations.push({ type: random.oneOf(['delete', 'delete', 'drop'] as const), entry })
      meant[key] = rest
    } else if (entry.kind !== 'cost') {
      const month = random.oneOf([3, 4, 5].filter((one) => one !== row.month))
      operations.push({ type: 'move', entry, months: [month] })
      meant.items = [...rest, { ...row, month }].toSorted(byMonth)
    } else {
      const name = random.oneOf([row.name, titles.pop() ?? row.name])
      operations.push({ type: 'set', entry, changes: { what: name, budget: `${value}` } })
      meant.costs[at] = { name, value }
    }
  }
  const [name, value] = [titles.pop(), random.between(1, 90) * 103]
  const isLastInPlace = operations.every(({ type }) => type !== 'reorder')
  if (name !== undefined && isLastInPlace && random.between(0, 1) === 0) {
    operations.push({
      type: 'add',
      id: testId(),
      kind: 'cost',
      changes: { what: name, budget: `${value}元` },
    })
    meant.costs.push({ name, value })
  } else if (random.between(0, 2) === 0) {
    operations.push({ type: 'budget', words: `${value * 10}` })
    meant.budget = value * 10
  }
  return [operations, meant]
}

/** The 合计 is the sum of the lines above it, and each table's rows are numbered in sequence. */
function expectTidy(text: ReadText, story: string): void {
  const lines = linesIn(text)
  const listed = lines
    .slice(lines.findIndex((line) => line.includes('经费预算')))
    .filter((line) => !line.includes('预算'))
  const figures = listed.flatMap((line) => /(\d+)元?$/u.exec(line)?.[1] ?? []).map(Number)
  expect(figures.at(-1), story).toBe(sum(figures.slice(0, -1)))
  const serials = text.blocks.filter(({ cell, text: words }) => cell?.column === 0 && /^\d+$/u.test(words))
  expect(
    serials.map((one) => Number(one.text)),
    story,
  ).toEqual(serials.map(({ cell }) => cell?.row))
}

function docFor(random: Random): Y.Doc {
  const body = [
    '## 一、指导思想\n服务职工。\n## 二、月程安排',
    random.oneOf(SCHEDULES),
    '## 三、经费预算',
    random.oneOf(BUDGETS),
  ]
  const { front, blocks } = planOf(body.join('\n'))
  const doc = new Y.Doc()
  writeBlocks(doc, front, blocks)
  return doc
}

const textOfDoc = (doc: Y.Doc): ReadText => readText(blocksOfDoc(doc))
const storyOf = (before: ReadText, operations: readonly Operation[], after: ReadText): string =>
  [...linesIn(before), ...operations.map((one) => JSON.stringify(one)), ...linesIn(after)].join('\n')

scenario({
  title:
    'operations on rows and costs give what the author meant in one undo step, and keep a colleague’s typing',
  test: 12,
  soak: 3_000,
  run: (seed) => {
    const [random, titles] = [new Random(seed), [...TITLES]]
    const [doc, theirs] = [docFor(random), new Y.Doc()]
    const sync = (): void => {
      Y.applyUpdate(theirs, Y.encodeStateAsUpdate(doc), 'remote')
      Y.applyUpdate(doc, Y.encodeStateAsUpdate(theirs), 'remote')
    }
    sync()
    const [{ editor }, colleague] = [new HeadlessEditor(doc), new HeadlessEditor(theirs)]
    for (let count = 1; count <= sampled(3, 4); count++) {
      const [text, stored] = [textOfDoc(doc), blocksOfDoc(doc)]
      const [operations, meant] = anyOperations(text, random, titles)
      const { change, refused } = write(text, operations, testId)
      const after = readText(applyToText(text, change))
      const story = storyOf(text, operations, after)
      expect([[...refused], seenIn(after)], story).toEqual([[], meant])
      expectTidy(after, story)

      const plain = new Y.Doc()
      Y.applyUpdate(plain, Y.encodeStateAsUpdate(doc))
      applyToDoc(plain, change, testId)
      applyToEditor(editor, change)
      expect(blocksOfDoc(plain), story).toEqual(blocksOfDoc(doc))
      expect([linesIn(textOfDoc(doc)), seenIn(textOfDoc(doc))], story).toEqual([linesIn(after), meant])
      editor.commands.undo()
      expect(blocksOfDoc(doc), story).toEqual(stored)
      editor.commands.redo()
      colleague.selectAfter('服务')
      colleague.type('好')
      sync()
      expect(seenIn(textOfDoc(theirs)), story).toEqual(meant)
      expect(linesIn(textOfDoc(doc))[1]).toBe(`服务${'好'.repeat(count)}职工。`)
    }
  },
})

scenario({
  title: 'as suggestions they give the same rows once they are accepted, or are refused with a reason',
  test: 16,
  soak: 3_000,
  run: (seed) => {
    const random = new Random(seed)
    const plan = new SuggestedPlan(docFor(random))
    const { editor } = new HeadlessEditor(plan.draft.doc, { isWordsOnly: true })
    const text = { ...textOfDoc(plan.draft.doc), isWordsOnly: true }
    const [operations, meant] = anyOperations(text, random, [...TITLES])
    const { change, refused } = write(text, operations, testId)
    applyToEditor(editor, change)
    plan.submit()
    const outcomes = plan.acceptAll()
    const [draft, accepted] = [textOfDoc(plan.draft.doc), textOfDoc(plan.doc)]
    const story = storyOf(text, operations, accepted)
    const drops = operations.flatMap(({ type }, at) => (type === 'drop' ? [[at, 'notSuggestible']] : []))
    expect(
      [...refused].toSorted(([a], [b]) => a - b),
      story,
    ).toEqual(drops)
    expect(
      outcomes.filter((one) => one !== 'applied' && one !== 'unchanged'),
      story,
    ).toEqual([])
    expect([linesIn(accepted), seenIn(accepted)], story).toEqual([
      linesIn(draft),
      drops.length > 0 ? seenIn(draft) : meant,
    ])
  },
})
