/** Two devices mix edits in the task table with typing, and are sometimes offline. */
import * as Y from 'yjs'
import { expect } from 'vitest'
import { readPlan } from '#shared/reading/reader/read.ts'
import { withoutStruck } from '#shared/reading/reader/text/struck.ts'
import { type TaskRow, taskTableOf } from '#shared/reading/table/table.ts'
import { blocksOfDoc } from '#shared/text/fromDoc.ts'
import type { FormChanges } from '../../client/features/fieldEditor/draft.ts'
import { sampled, scenario } from '../harness/cases.ts'
import {
  entryDraftOf,
  openEntry,
  renamedOwner,
  saveEntries,
  saveFields,
} from '../harness/merge/clientModules.ts'
import { HeadlessEditor } from '../harness/merge/headlessEditor.ts'
import { Writer as Random } from '../harness/merge/words.ts'
import { addRow, docOf, rowsOf, typedOf } from '../harness/taskRows.ts'

const ZH = {
  prose: `# 2027年工会工作计划
## 一、工作目标
1、建成书屋2个，建成驿站3个（负责人：王芳）。
2、发展会员40名。培训骨干25名，经费2000元。
## 二、主要措施
5月举办棋赛，由李红负责。每月检查食堂。`,
  blocks:
    '## 三、月程安排\n三月份：\n1、走访职工（负责人：王芳、李红）\n2、组织春游\n五月份：\n1、职工体检，经费500元',
  table: `## 四、分工表

| 月份 | 工作内容 | 负责人 | 经费（万元） |
| --- | --- | --- | --- |
| 2月 | 慰问劳模 | 王芳 | 0.3 |
| 4月 | 读书活动；插花讲座 | 李红 | |
| | 整理档案 | | 0.1 |
| 9月 | 登山比赛 | 陈静/王芳 | |`,
  names: ['王芳', '李红', '陈静', '罗斌'],
  tasks: ['举办歌会', '慰问新人', '修订制度'],
  typed: ['认真', '全体', '，'],
}
const EN: typeof ZH = {
  prose: `# Work plan 2027
## Goals
1. Recruit 25 volunteers. Train 4 stewards (Owner: Tom).
2. Plant 40 trees.
## Actions
We will hold a quiz in May. We will inspect the canteen every month.`,
  blocks:
    '## Schedule\nMarch:\n1. Visit the depots (Owner: Tom, Anne)\n2. Spring walk\nMay:\n1. Health checks (Budget: £50)',
  table: `## Who does what

| Month | Task | Owner | Cost (£) |
| --- | --- | --- | --- |
| February | Thank the helpers | Tom | 30 |
| April | Run the book club. Hold a flower class. | Anne | |
| | Sort the files | | 10 |
| September | Climb the hill | Raj/Tom | |`,
  names: ['Tom', 'Anne', 'Raj', 'Tom Baker'],
  tasks: ['Hold a concert', 'Welcome new staff', 'Revise the rules'],
  typed: [' soon', ' again', ','],
}

type Step = (author: HeadlessEditor, words: typeof ZH, random: Random) => Promise<void> | void
type Values = { owners: readonly string[]; months: readonly number[]; budget: number | null }

const valuesOf = ({ entry, months }: TaskRow): Values => ({
  owners: entry.owners,
  // A new row can change the month that an undated plan starts in.
  months: months.toSorted((a, b) => a - b),
  budget: entry.amount?.value ?? null,
})
const valuesByKey = (rows: readonly TaskRow[]): Record<string, Values> =>
  Object.fromEntries(rows.map((row) => [row.key, valuesOf(row)]))
const textOf = (author: HeadlessEditor): unknown => author.editor.state.doc.toJSON()

function anyChange(
  names: readonly string[],
  random: Random,
  kinds = 3,
): { changes: FormChanges; values: Partial<Values> } {
  const [name, month, budget] = [random.oneOf(names), random.between(1, 12), random.between(1, 90) * 100]
  return random.oneOf(
    [
      { changes: { owners: name }, values: { owners: [name] } },
      { changes: { due: `${month}` }, values: { months: [month] } },
      { changes: { budget: `${budget}` }, values: { budget } },
    ].slice(0, kinds),
  )
}

/** Written rows have their new values, and all other rows their old ones. */
function expectValues(
  author: HeadlessEditor,
  before: readonly TaskRow[],
  wanted: (row: TaskRow) => Partial<Values> | false,
): void {
  const expected = before.map((row) => [row.key, { ...valuesOf(row), ...wanted(row) }])
  expect(valuesByKey(rowsOf(author))).toEqual(Object.fromEntries(expected))
}

const editCell: Step = async (author, { names }, random) => {
  const before = rowsOf(author)
  const row = random.oneOf(before)
  const { changes, values } = anyChange(names, random)
  const opened = openEntry(typedOf(author), row)
  if (opened === null) throw new Error(`${row.key} does not open`)
  expect(await saveFields(author.editor, entryDraftOf(opened, changes))).toBeNull()
  expectValues(author, before, (one) => one === row && values)
}

const newRow: Step = async (author, { names, tasks }, random) => {
  const before = rowsOf(author)
  const [month, owner] = [random.between(1, 12), random.oneOf(names)]
  const place = random.oneOf([{ months: [month] }, { after: random.oneOf(before).block }])
  const block = await addRow(author, place, {
    what: random.oneOf(tasks),
    owners: owner,
    ...(place.after && { due: `${month}` }),
  })
  expect(valuesByKey(rowsOf(author))).toEqual({
    ...valuesByKey(before),
    [`${block} monthlyItem 0`]: { owners: [owner], months: [month], budget: null },
  })
}

function bulk(
  author: HeadlessEditor,
  refs: readonly TaskRow[],
  changesFor: Parameters<typeof saveEntries>[2],
  values: (row: TaskRow) => Partial<Values>,
): void {
  const [before, text, { blocks }] = [rowsOf(author), textOf(author), typedOf(author)]
  const { written, unwritten } = saveEntries(author.editor, refs, changesFor)
  totals.written += written.length
  totals.unwritten += unwritten.length
  expectValues(
    author,
    before,
    (row) => refs.some((one) => one.key === row.key && written.includes(one)) && values(row),
  )
  for (const { block } of unwritten.filter((one) => written.every((other) => other.block !== one.block)))
    expect(typedOf(author).blocks.find(({ id }) => id === block)?.text).toBe(
      blocks.find(({ id }) => id === block)?.text,
    )
  const after = textOf(author)
  if (JSON.stringify(after) === JSON.stringify(text)) return
  author.editor.commands.undo()
  expect(textOf(author)).toEqual(text)
  author.editor.commands.redo()
  expect(textOf(author)).toEqual(after)
}

const setSeveral: Step = (author, { names }, random) => {
  const { changes, values } = anyChange(names, random, 2)
  bulk(
    author,
    rowsOf(author).filter(() => random.between(0, 1) === 0),
    () => changes,
    () => values,
  )
}

const rename: Step = (author, { names }, random) => {
  const [from, to] = [random.oneOf(names), random.oneOf(names)]
  const renamed = (owners: readonly string[]): readonly string[] =>
    owners.includes(to) && from !== to
      ? owners.filter((name) => name !== from)
      : owners.map((name) => (name === from ? to : name))
  bulk(
    author,
    rowsOf(author).filter(({ entry }) => entry.owners.includes(from)),
    (opened) => renamedOwner(opened, from, to),
    ({ entry }) => ({ owners: renamed(entry.owners) }),
  )
}

const type: Step = (author, { typed }, random) => {
  const ends: number[] = []
  author.editor.state.doc.descendants((node, position) => {
    if (node.isTextblock && node.type.name !== 'heading')
      ends.push(position + 1 + random.oneOf([node.content.size, random.between(0, node.content.size)]))
  })
  author.editor.commands.setTextSelection(random.oneOf(ends))
  author.type(random.oneOf(typed))
}

const STEPS = [editCell, editCell, newRow, setSeveral, setSeveral, rename, type, type]
const totals = { written: 0, unwritten: 0 }

function expectFreshReading(author: HeadlessEditor, doc: Y.Doc): void {
  const { front, blocks } = blocksOfDoc(doc)
  const fresh = readPlan(front, blocks)
  const { plan, text } = typedOf(author)
  expect(taskTableOf(plan, text.blocks)).toEqual(taskTableOf(fresh, withoutStruck(blocks)))
}

scenario({
  title: 'the task table equals a fresh reading, and an edit changes only its rows',
  test: 6,
  soak: 5_000,
  run: async (seed) => {
    const random = new Random(seed)
    const words = seed % 2 === 0 ? ZH : EN
    const parts = [[words.blocks, words.table], [words.table], [words.blocks]][seed % 3] ?? []
    const docs = [docOf([words.prose, ...parts].join('\n')), new Y.Doc()] as const
    const sync = (): void => {
      Y.applyUpdate(docs[1], Y.encodeStateAsUpdate(docs[0]), 'remote')
      Y.applyUpdate(docs[0], Y.encodeStateAsUpdate(docs[1]), 'remote')
    }
    // Concurrent edits are ordered by these.
    for (const [at, doc] of docs.entries()) doc.clientID = at + 1
    sync()
    const devices = docs.map((doc) => ({ doc, author: new HeadlessEditor(doc) }))
    for (let count = 0; count < sampled(8, 16); count++) {
      const step = random.oneOf(STEPS)
      const { author } = random.oneOf(devices)
      const before = author.listing().join('\n')
      try {
        await step(author, words, random)
        const isOnline = random.between(0, 2) > 0
        if (isOnline) sync()
        for (const device of devices)
          if (isOnline || device.author === author) expectFreshReading(device.author, device.doc)
      } catch (cause) {
        throw new Error(`${step.name} made\n${author.listing().join('\n')}\nof\n${before}`, { cause })
      }
    }
    sync()
    expect(devices[0]?.author.listing()).toEqual(devices[1]?.author.listing())
  },
  checkTotals: () => expect(totals.written).toBeGreaterThan(5 * totals.unwritten),
})
