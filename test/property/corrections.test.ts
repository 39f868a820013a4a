import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import * as Y from 'yjs'
import { presentState } from '../../server/relay/replica/presentState.ts'
import { exportedBody } from '#shared/documents/export/exportedText.ts'
import { check } from '#shared/plan/check/check.ts'
import { unpackCorrections } from '#shared/plan/decisions/correction.ts'
import { makeReader, readPlan } from '#shared/reading/reader/read.ts'
import { readSource } from '#shared/reading/reader/source.ts'
import { COMPARED, comparableContent } from '#shared/text/digest.ts'
import { blocksOfDoc } from '#shared/text/fromDoc.ts'
import { writeBlocks } from '#shared/text/toDoc.ts'
import { storedFigures } from '#shared/upgrade/text/corrections/stored.ts'
import { FIRST_SEED, sampled } from '../harness/cases.ts'
import { correctable, correctIn, type FixFields, mergedDoc } from '../harness/correcting.ts'
import { testId } from '../harness/ids.ts'

const SOURCE =
  '2026年工作计划\n一、工作目标\n1、6月底前由王芳负责慰问12人次，新建小家3个。\n2、奖励600010000元。\n二、月程安排\n四月份：\n1、5月中旬召开座谈会（待定）\n2、春游'

const words = fc.constantFrom('12', '18', '3月', '5月', '中旬', '（待定）', '由李红负责', '，新建2个', '的')
const fields = fc.constantFrom<FixFields>(
  { value: 15 },
  { comparator: 'range', value: 6000, valueMax: 10_000 },
  { deadline: { month: 9, part: null } },
  { owners: ['赵敏'] },
  { months: [7], part: 'late' },
  { pending: false },
  { recurrence: { every: 'week', text: '每周' }, amount: null },
)
type Edit = { at: number; from: number; length: number; words: string; fields: FixFields | null }
const edit: fc.Arbitrary<Edit> = fc.record({
  at: fc.nat(20),
  from: fc.nat(30),
  length: fc.nat(6),
  words,
  fields: fc.option(fields),
})

/** One member's edit: types in a block, or corrects its current reading. */
function apply(doc: Y.Doc, { at, from, length, words: typed, fields: fixed }: Edit): void {
  const own = correctable(doc)
  const node = own[at % own.length]
  const text = node?.get(0)
  if (node === undefined || !(text instanceof Y.XmlText)) return
  if (fixed !== null) {
    correctIn(doc, node, fixed, from)
    return
  }
  const start = Math.min(from, text.length)
  text.delete(start, Math.min(length, text.length - start))
  text.insert(start, typed)
}

function readingOf(doc: Y.Doc) {
  const { front, blocks } = blocksOfDoc(doc)
  const plan = readPlan(front, blocks)
  return { plan, findings: check(plan, front, blocks), front, blocks }
}

test('[P4][R9] concurrent corrections and edits give the same reading in any merge order', async () => {
  await fc.assert(
    fc.property(fc.array(edit, { maxLength: 8 }), fc.array(edit, { maxLength: 8 }), (ours, theirs) => {
      const seed = new Y.Doc()
      const { front, blocks } = readSource(SOURCE, testId)
      writeBlocks(seed, front, blocks)
      const [a, b] = [mergedDoc(seed), mergedDoc(seed)]
      for (const one of ours) apply(a, one)
      for (const one of theirs) apply(b, one)
      const one = readingOf(mergedDoc(a, b))
      const other = readingOf(mergedDoc(b, a))
      expect(other.plan).toEqual(one.plan)
      expect(other.findings).toEqual(one.findings)
      const read = makeReader()
      read(front, blocks)
      expect(read(one.front, one.blocks).plan).toEqual(one.plan)
      // A lapsed correction stays on its block, so that it can be reapplied.
      for (const { kind, block } of one.findings)
        if (kind === 'fix-lapsed') expect(one.blocks.find(({ id }) => id === block)?.fix).toBeTruthy()
    }),
    { numRuns: sampled(50, 150) },
  )
})

test('[R9][W20] a reader’s copy and an exported file read the same, and have no correction that lapsed', async () => {
  const history = fc.property(fc.array(edit, { minLength: 2, maxLength: 10 }), async (edits) => {
    const doc = new Y.Doc()
    const source = readSource(SOURCE, testId)
    writeBlocks(doc, source.front, source.blocks)
    for (const one of edits) apply(doc, one)
    const [sent, exported] = [new Y.Doc(), new Y.Doc()]
    Y.applyUpdate(sent, await presentState(doc, Y.encodeStateVector(sent)))
    writeBlocks(exported, source.front, [], exportedBody(doc))
    const { plan } = readingOf(doc)
    expect(comparableContent(sent, COMPARED, 'present')).toBe(comparableContent(doc, COMPARED, 'present'))
    for (const copy of [sent, exported].map(readingOf)) {
      expect(copy.plan).toEqual(plan)
      expect(copy.findings.filter(({ kind }) => kind === 'fix-lapsed')).toEqual([])
      const metrics = copy.blocks
        .flatMap(({ fix }) => storedFigures(unpackCorrections(fix)))
        .map(({ figure }) => figure.was?.metric)
      const present = [undefined, ...plan.goals.map(({ metric }) => metric)]
      expect(metrics.filter((metric) => !present.includes(metric))).toEqual([])
    }
  })
  await fc.assert(history, { seed: FIRST_SEED, numRuns: sampled(60, 500) })
})
