/** The processor time of a returning device's merge, beside that of merging only the words. */
import * as Y from 'yjs'
import { blocksOfDoc } from '#shared/text/fromDoc.ts'
import { mergeTrees } from '#shared/text/merge/merging/merge.ts'
import { readTree } from '#shared/text/merge/tree.ts'
import { writeTree } from '#shared/text/merge/write.ts'
import { writeBlocks } from '#shared/text/toDoc.ts'
import { applyToDoc } from '#shared/writing/doc/applyToDoc.ts'
import type { ChangedWords } from '#shared/writing/fields/rewrite.ts'
import type { Operation } from '#shared/writing/operations.ts'
import { taskAndCostRows } from '#shared/writing/change/rowValues.ts'
import type { ReadText } from '#shared/writing/change/workingCopy.ts'
import { readText, write } from '#shared/writing/write.ts'
import { lastReading } from '../../client/sync/merge/lastReading.ts'
import { testId } from '../harness/ids.ts'
import { fork } from '../harness/merge/replicas.ts'
import { textOf } from '../harness/operations.ts'
import { mergeUpdate } from '../harness/rows/product.ts'
import { quantile, threadTime } from './figures.ts'
import { hasCosts, type Layout, planOf } from './page/tablePlans.ts'
import { breaksLimit, sized } from './quick.ts'

/** Every block of these plans is a row, which is the worst case. `releaseMergeCost.ts` has the limit for real plans. */
const MAX_RATIO = 5
const MAX_GROWTH = 12
/** A short merge's time varies twofold from run to run, so it needs more of them. */
const [WARM_UP, SHORT_RUNS, LONG_RUNS] = [sized(8, 0), sized(41, 1), sized(9, 1)]

/** The rows that make about 100 blocks, and about 1,000. */
const PLANS: [Layout, small: number, large: number][] = [
  ['months', 95, 995],
  ['table', 20, 220],
  ['costLines', 95, 995],
]

type Edits = [row: number, changes: ChangedWords | 'delete'][]

/** Each member edits three rows, and one of them is the other's too. A clash is two budgets for that row. */
function editsOf(layout: Layout, isClash: boolean): [ours: Edits, theirs: Edits] {
  const other: ChangedWords = hasCosts(layout) ? { what: '讲课费' } : { owners: '孙丽' }
  return [
    [
      [1, { budget: '930元' }],
      [5, isClash ? { budget: '770元' } : other],
      [11, { what: '添置棋牌' }],
    ],
    [
      [3, 'delete'],
      [5, { budget: '1240元' }],
      [8, { budget: '360元' }],
    ],
  ]
}

function edited(client: number, base: Y.Doc, edits: Edits): Y.Doc {
  const [doc, text] = [fork(client, base), readText(blocksOfDoc(base))]
  const rows = taskAndCostRows(text).filter(({ kind }) => kind !== 'goal')
  const operations = edits.flatMap(([at, changes]) =>
    rows.slice(at, at + 1).map(({ block, kind, index }): Operation => {
      const entry = { block, kind, index }
      return changes === 'delete' ? { type: 'delete', entry } : { type: 'set', entry, changes }
    }),
  )
  const { change, refused } = write(text, operations, testId)
  if (refused.size > 0 || operations.length < edits.length) throw new Error('An edit was refused.')
  applyToDoc(doc, change, testId)
  return doc
}

/** What `mergeBacklog` does, without reading the rows. */
function mergeWords(base: Y.Doc, ours: Y.Doc, update: Uint8Array): void {
  const tree = readTree(base)
  Y.applyUpdate(base, update)
  const merged = mergeTrees(tree, readTree(ours), readTree(base))
  Y.applyUpdate(base, Y.encodeStateAsUpdate(ours, Y.encodeStateVector(base)))
  base.on('update', () => undefined)
  base.transact(() => writeTree(base, merged.tree))
}

/** `full` is on an open page, which has read its own text before and after its edits. Before a `cold` merge, nothing was read. */
type Cost = { blocks: number; words: number; full: number; cold: number }

/** As a page does that has shown the base, and then her edits. It keeps the blocks that they left alone. */
function readInTurn(base: Y.Doc, ours: Y.Doc): ReadText {
  const [before, { front, blocks: now }] = [readText(blocksOfDoc(base)), blocksOfDoc(ours)]
  const old = new Map(before.blocks.map((block) => [JSON.stringify(block), block]))
  const blocks = now.map((block) => old.get(JSON.stringify(block)) ?? block)
  return { blocks, ...before.reread(front, blocks) }
}

/** Runs `merge` on copies of the documents. */
export function timeMerge(
  base: Y.Doc,
  ours: Y.Doc,
  merge: (base: Y.Doc, ours: Y.Doc) => unknown,
  { isOpen = false } = {},
): number {
  const [start, own] = [fork(8, base), fork(ours.clientID, ours)]
  const read = isOpen ? readInTurn(start, own) : undefined
  lastReading.set(own, () => read)
  const before = threadTime()
  merge(start, own)
  return threadTime() - before
}

/** Each run has new block ids, so that no reading of an earlier run can serve it. */
function runOnce(layout: Layout, rows: number, isClash: boolean): Cost {
  const [{ front, blocks }, base] = [textOf(planOf(layout, rows)), fork(1)]
  writeBlocks(base, front, blocks)
  const [mine, others] = editsOf(layout, isClash)
  const [ours, theirs] = [edited(2, base, mine), edited(3, base, others)]
  const update = Y.encodeStateAsUpdate(theirs, Y.encodeStateVector(base))
  const time = (merge: typeof mergeWords, options?: { isOpen: boolean }): number =>
    timeMerge(base, ours, (start, own) => merge(start, own, update), options)
  return {
    blocks: blocks.length,
    words: time(mergeWords),
    full: time(mergeUpdate, { isOpen: true }),
    cold: time(mergeUpdate),
  }
}

function measure(layout: Layout, rows: number, isClash: boolean, warmUp: number, count: number): Cost {
  const runs = Array.from({ length: warmUp + count }, () => runOnce(layout, rows, isClash)).slice(warmUp)
  const median = (name: keyof Cost): number =>
    quantile(
      runs.map((run) => run[name]),
      0.5,
    )
  return { blocks: median('blocks'), words: median('words'), full: median('full'), cold: median('cold') }
}

const ratio = (first: number, second: number): number => first / Math.max(second, 0.001)

export function mergeCost(): string[] {
  console.log(
    `Three table edits on each side, on a page that has read its own text; the main thread's processor time, medians of ${SHORT_RUNS} and ${LONG_RUNS}:`,
  )
  return PLANS.flatMap(([layout, few, many]) =>
    [false, true].flatMap((isClash) => {
      const name = `${layout}${isClash ? ', with a clash' : ''}`
      const [small, large] = [
        measure(layout, few, isClash, WARM_UP, SHORT_RUNS),
        measure(layout, sized(many, few), isClash, 0, LONG_RUNS),
      ]
      const [cost, growth] = [ratio(small.full, small.words), ratio(large.full, small.full)]
      console.log(
        `  ${name}: ${small.blocks} blocks ${small.full.toFixed(1)} ms, ${cost.toFixed(1)}× the words alone ` +
          `(${small.words.toFixed(1)} ms; unread ${small.cold.toFixed(1)} ms); ${large.blocks} blocks ${large.full.toFixed(0)} ms, ${growth.toFixed(1)}× that ` +
          `(the words alone ${large.words.toFixed(0)} ms; unread ${large.cold.toFixed(0)} ms)`,
      )
      return [
        ...(breaksLimit(cost > MAX_RATIO) ? [`${name}: over ${MAX_RATIO} times the words alone`] : []),
        ...(breaksLimit(growth > MAX_GROWTH) ? [`${name}: grows over ${MAX_GROWTH} times`] : []),
      ]
    }),
  )
}
