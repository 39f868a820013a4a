/** Random changes of a row's kind and decisions about sums in an editor, against a model of what the author means. */
import * as Y from 'yjs'
import { expect } from 'vitest'
import { sum } from '#shared/plan/lib/sum.ts'
import { totalBudget } from '#shared/reading/budget/total.ts'
import { blocksOfDoc } from '#shared/text/fromDoc.ts'
import { writeBlocks } from '#shared/text/toDoc.ts'
import { applyToText } from '#shared/writing/change/change.ts'
import type { Operation, OperationRefusal, RowRef } from '#shared/writing/operations.ts'
import type { ReadText } from '#shared/writing/change/workingCopy.ts'
import { readText, write } from '#shared/writing/write.ts'
import { sampled, scenario } from '../harness/cases.ts'
import { testId } from '../harness/ids.ts'
import { applyToEditor } from '../harness/merge/clientModules.ts'
import { HeadlessEditor } from '../harness/merge/headlessEditor.ts'
import { Writer as Random } from '../harness/merge/words.ts'
import { costsIn, linesIn, planOf, rowsIn, tableOf } from '../harness/operations.ts'

/** Each sum of a plan has its own value, by which the model knows it. */
const GOALS = [
  '1、发展新会员30人（经费：510元）\n2、建成职工书屋2个',
  '1、发展新会员30人，经费510元。\n2、建成职工书屋2个（负责人：陈静）。',
]
const SCHEDULES = [
  '三月份：\n1、走访职工\n2、组织春游（负责人：王芳；经费：820元）\n五月份：\n1、职工体检，经费1330元',
  tableOf(
    '序号|月份|工作内容|负责人|经费（元）',
    '1|3月|走访职工|李红|',
    '2|3月|组织春游|王芳|820',
    '3|5月|职工体检||1330',
  ),
  tableOf('月份|主要工作', '三月|1.走访职工¶2.组织春游（经费：820元）', '五月|职工体检（经费：1330元）'),
  '3月组织春游，经费820元。5月举办棋赛，经费1330元。',
]
const BUDGETS = [
  '1、奖品：3000元\n2、场地：1500元\n3、饮用水：240元\n合计：4740元',
  '全年总预算20000元。\n\n- 奖品：3000元\n- 场地：1500元\n- 饮用水：240元',
  tableOf('序号|项目|金额（元）', '1|奖品|3000', '2|场地|1500', '3|饮用水|240', '|合计|4740'),
  '奖品3000元，场地1500元，饮用水240元。',
]
const OTHER_SUMS = '另有上级补助5150元。\n去年结余670元。'
const KINDS = ['goal', 'monthlyItem', 'cost'] as const

type Row = { kind: RowRef['kind']; title: string; value: number | undefined }
/** What the author sees. `budget` leaves out a 合计, which follows the costs. */
type Seen = { rows: Row[]; budget: number | undefined; includesEntries: boolean | null }
type Move = { operations: Operation[]; meant: Seen; refused?: OperationRefusal }

/** The words stay as they are, so the kinds differ in whether a title shows the month and the sum among them. */
const bare = (title: string): string => title.replace(/^\d+月|(?:，经费|：)?\d+元$/gu, '')

const listedIn = (text: ReadText): { ref: RowRef; row: Row }[] => [
  ...rowsIn(text).map(({ block, kind, index, cells, cost }) => ({
    ref: { block, kind, index },
    row: { kind, title: bare(cells.title), value: cost?.value },
  })),
  ...costsIn(text).map(({ block, kind, index, title, amount }) => ({
    ref: { block, kind, index },
    row: { kind, title: bare(title), value: amount.value },
  })),
]

function seenIn(text: ReadText): Seen {
  const { stated, costsIncludeEntries = null } = text.plan.budget ?? {}
  return {
    rows: listedIn(text).map(({ row }) => row),
    budget: stated?.title === '合计' ? undefined : stated?.amount.value,
    includesEntries: costsIncludeEntries,
  }
}

const inOrder = (seen: Seen): Seen => ({
  ...seen,
  rows: seen.rows.toSorted((a, b) => a.title.localeCompare(b.title)),
})

/** The costs are added only if the author says so, and replace the entries' budgets only if they can hold them. */
function totalOf({ rows, includesEntries }: Seen): number {
  const [costs = 0, entries = 0] = [true, false].map((isCost) =>
    sum(rows.flatMap(({ kind, value = 0 }) => ((kind === 'cost') === isCost ? value : []))),
  )
  if (entries === 0 || includesEntries === false) return costs + entries
  return includesEntries && costs >= entries ? costs : entries
}

type Step = (text: ReadText, seen: Seen, random: Random) => Move | null

/** One row or two, as when they are ticked. */
const changeKind: Step = (text, seen, random) => {
  const kind = random.oneOf(KINDS)
  const others = listedIn(text).filter(({ row }) => row.kind !== kind)
  if (others.length === 0) return null
  const first = random.oneOf(others)
  if (kind === 'cost' && first.row.value === undefined)
    return { operations: [{ type: 'kind', of: first.ref, kind }], meant: seen, refused: 'needsAmount' }
  const second = random.oneOf([first, random.oneOf(others)])
  const chosen = others.filter((one) => one === first || (one === second && one.row.value !== undefined))
  const rows = seen.rows.map((row) =>
    chosen.some((one) => one.row.title === row.title) ? { ...row, kind } : row,
  )
  return { operations: chosen.map(({ ref }) => ({ type: 'kind', of: ref, kind })), meant: { ...seen, rows } }
}

const leaveOut: Step = (text, seen, random) => {
  const priced = listedIn(text).filter(({ row }) => row.value !== undefined)
  if (priced.length <= 2) return null
  const { ref, row } = random.oneOf(priced)
  const rows = seen.rows.filter(({ title }) => title !== row.title)
  return { operations: [{ type: 'drop', entry: ref }], meant: { ...seen, rows } }
}

/** An answer to a sum below the rows, whether or not it had one before. */
const decideSum: Step = ({ plan }, seen, random) => {
  const open = plan.budget?.leftOut ?? []
  if (open.length === 0) return null
  const { block, start, title, amount } = random.oneOf(open)
  const as = random.oneOf(['cost', 'cost', 'stated', 'subtotal', 'leftOut'] as const)
  const rows: Row[] =
    as === 'cost' ? [...seen.rows, { kind: 'cost', title: bare(title), value: amount.value }] : seen.rows
  return {
    operations: [{ type: 'sum', sum: { block, start }, as }],
    meant: { ...seen, rows, ...(as === 'stated' && { budget: amount.value }) },
  }
}

const setBudget: Step = (_text, seen, random) => {
  const budget = random.oneOf([undefined, random.between(21, 90) * 1_001, random.between(21, 90) * 1_003])
  return { operations: [{ type: 'budget', words: `${budget ?? ''}` }], meant: { ...seen, budget } }
}

const answerInclusion: Step = (_text, seen, random) => {
  const entries = random.oneOf([true, false])
  return { operations: [{ type: 'costsInclude', entries }], meant: { ...seen, includesEntries: entries } }
}

const STEPS = [changeKind, changeKind, changeKind, leaveOut, decideSum, decideSum, setBudget, answerInclusion]

/** A decision changes no word, and a new kind loses none and repeats no sum. */
function expectWordsKept(before: ReadText, [operation]: Operation[], after: ReadText, story: string): void {
  if (operation?.type === 'budget') return
  const [old, now] = [linesIn(before).join('\n'), linesIn(after).join('\n')]
  expect(now, story).not.toMatch(/(?<!\d)(\d+)元.*\D\1元/u)
  if (operation?.type === 'sum' || operation?.type === 'costsInclude') expect(now, story).toBe(old)
  const lost = old.match(/\p{Script=Han}{2,}/gu)?.filter((words) => !now.includes(words))
  expect(lost, story).toEqual([])
}

function docFor(random: Random): Y.Doc {
  const { front, blocks } = planOf(
    [
      '## 一、工作目标',
      random.oneOf(GOALS),
      '## 二、月程安排',
      random.oneOf(SCHEDULES),
      '## 三、经费预算',
      random.oneOf(BUDGETS),
      '',
      OTHER_SUMS,
    ].join('\n'),
  )
  const doc = new Y.Doc()
  writeBlocks(doc, front, blocks)
  return doc
}

scenario({
  title:
    '[R14] a new kind or a decision about a sum changes only that row and its share of the total, in one undo step',
  test: 12,
  soak: 3_000,
  run: (seed) => {
    const random = new Random(seed)
    const doc = docFor(random)
    const { editor } = new HeadlessEditor(doc)
    const history: string[] = []
    for (let count = 0; count < sampled(5, 8); count++) {
      const before = blocksOfDoc(doc)
      const text = readText(before)
      const move = random.oneOf(STEPS)(text, seenIn(text), random)
      if (move === null) continue
      const { operations, meant } = move
      const { change, refused } = write(text, operations, testId)
      applyToEditor(editor, change)
      const stored = blocksOfDoc(doc)
      const after = readText(stored)
      history.push(JSON.stringify(operations))
      const story = [...linesIn(text), ...history, ...linesIn(after)].join('\n')
      expect([[...refused.values()], inOrder(seenIn(after))], story).toEqual([
        move.refused ? [move.refused] : [],
        inOrder(meant),
      ])
      expect(totalBudget(after.plan).sums[0]?.total.value ?? 0, story).toBe(totalOf(meant))
      expect(seenIn(readText(applyToText(text, change))), story).toEqual(seenIn(after))
      expectWordsKept(text, operations, after, story)

      if (change.steps.length === 0 && Object.keys(change.decisions).length === 0) continue
      editor.commands.undo()
      expect(blocksOfDoc(doc), story).toEqual(before)
      editor.commands.redo()
      expect(blocksOfDoc(doc), story).toEqual(stored)
    }
  },
})
