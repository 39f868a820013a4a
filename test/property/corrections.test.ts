import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import * as Y from 'yjs'
import { presentState } from '../../server/relay/replica/presentState.ts'
import { exportedBody } from '#shared/documents/export/exportedText.ts'
import { check } from '#shared/plan/check/check.ts'
import { type FixFields, parseFix } from '#shared/plan/decisions/fix.ts'
import { makeReader, readPlan } from '#shared/reading/reader/read.ts'
import { readSource } from '#shared/reading/reader/source.ts'
import { COMPARED, contentOf } from '#shared/text/digest.ts'
import { blocksOfDoc } from '#shared/text/fromDoc.ts'
import { writeBlocks } from '#shared/text/toDoc.ts'
import { FIRST_SEED, sampled } from '../harness/cases.ts'
import { correctable, correctIn, mergedDoc } from '../harness/correcting.ts'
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

test('[P4][R9] concurrent corrections and edits give the same reading in any merge order', () => {
  fc.assert(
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
        if (kind === 'fix-lapsed')
          expect(parseFix(one.blocks.find(({ id }) => id === block)?.fix)).not.toEqual({})
    }),
    { numRuns: sampled(50, 150) },
  )
})

test('[R9][W20] a reader’s copy and an exported file read the same, and have no correction that lapsed', async () => {
  const history = fc.asyncProperty(fc.array(edit, { minLength: 2, maxLength: 10 }), async (edits) => {
    const doc = new Y.Doc()
    const source = readSource(SOURCE, testId)
    writeBlocks(doc, source.front, source.blocks)
    for (const one of edits) apply(doc, one)
    const [sent, exported] = [new Y.Doc(), new Y.Doc()]
    Y.applyUpdate(sent, await presentState(doc, Y.encodeStateVector(sent)))
    writeBlocks(exported, source.front, [], exportedBody(doc))
    const { plan } = readingOf(doc)
    expect(contentOf(sent, COMPARED, 'present')).toBe(contentOf(doc, COMPARED, 'present'))
    for (const copy of [sent, exported].map(readingOf)) {
      expect(copy.plan).toEqual(plan)
      expect(copy.findings.filter(({ kind }) => kind === 'fix-lapsed')).toEqual([])
      const metrics = copy.blocks
        .flatMap(({ fix }) => parseFix(fix).figures ?? [])
        .map(({ was }) => was?.metric)
      const present = [undefined, ...plan.goals.map(({ metric }) => metric)]
      expect(metrics.filter((metric) => !present.includes(metric))).toEqual([])
    }
  })
  await fc.assert(history, { seed: FIRST_SEED, numRuns: sampled(60, 500) })
})

test('[R9][W20] the oldest form of corrections loses what lapsed or was replaced, and keeps the rest', () => {
  const doc = new Y.Doc()
  const { front, blocks } = readSource(SOURCE, testId)
  writeBlocks(doc, front, blocks)
  const item = correctable(doc).at(-1) ?? expect.fail()
  item.setAttribute(
    'fix',
    JSON.stringify({ owners: ['赵敏'], was: { owners: ['钱进'] }, months: [7], pending: true }),
  )
  item.setAttribute('fixMonths', JSON.stringify({ months: [8] }))
  expect(exportedBody(doc).at(-1)?.attrs).toMatchObject({
    fix: '{"pending":true}',
    fixMonths: '{"months":[8]}',
  })
})

const MANY_FIGURES =
  '2026年工作计划\n一、工作目标\n1、举办培训4期，参训人数达到120人次，编印简报4期，新建小家3个，慰问职工12人次。\n二、月程安排\n四月份：\n1、每周检查食堂，约2万元'
const FIGURES = 5
/** The fields to correct: each figure, the deadline and the owners of the goal, and four of the item. */
const targets = [
  ...Array.from({ length: FIGURES }, (_, at) => ({ node: 0, at, field: 'value' as const })),
  { node: 0, at: 0, field: 'deadline' as const },
  { node: 0, at: 0, field: 'owners' as const },
  { node: 1, at: 0, field: 'owners' as const },
  { node: 1, at: 0, field: 'recurrence' as const },
  { node: 1, at: 0, field: 'amount' as const },
  { node: 1, at: 0, field: 'part' as const },
]
type Target = (typeof targets)[number]
/** Derives a field's value from a random number. */
const VALUES: Record<Target['field'], (number: number) => FixFields> = {
  value: (number) => ({ value: 1_000 + number }),
  deadline: (number) => ({ deadline: { month: 1 + (number % 12), part: null } }),
  owners: (number) => ({ owners: [`赵${number}`] }),
  recurrence: (number) => ({ recurrence: { every: 'month', text: `每月${number}日` } }),
  amount: (number) => ({ amount: { value: 1_000 + number, unit: '元' } }),
  part: (number) => ({ part: number % 2 === 0 ? 'late' : 'mid' }),
}

/** A corrected amount keeps the text's comparator (约). */
const expectedReading = ({ amount, ...fields }: FixFields): object =>
  amount == null ? fields : { ...fields, amount: { comparator: 'about', valueMax: null, ...amount } }

test('[R9] concurrent corrections of different fields all apply', () => {
  const one = fc.record({ target: fc.constantFrom(...targets), number: fc.nat(99) })
  fc.assert(
    fc.property(fc.array(fc.array(one, { maxLength: 6 }), { minLength: 2, maxLength: 4 }), (members) => {
      const seed = new Y.Doc()
      const { front, blocks } = readSource(MANY_FIGURES, testId)
      writeBlocks(seed, front, blocks)
      const docs = members.map((corrections) => {
        const doc = mergedDoc(seed)
        for (const { target, number } of corrections)
          correctIn(doc, correctable(doc)[target.node], VALUES[target.field](number), target.at)
        return doc
      })
      const { plan, findings } = readingOf(mergedDoc(...docs))
      expect(plan.goals.length).toBe(FIGURES)
      expect(findings.filter(({ kind }) => kind === 'fix-lapsed')).toEqual([])
      for (const target of targets) {
        const last = members.flatMap(
          (corrections) => corrections.findLast((own) => own.target === target) ?? [],
        )
        const actual = target.node === 0 ? plan.goals[target.at] : plan.monthly[0]
        const wanted = last.map(
          ({ number }) => expect.objectContaining(expectedReading(VALUES[target.field](number))) as unknown,
        )
        if (wanted.length === 0) expect(actual?.fixed).not.toContain(target.field)
        else expect(wanted).toContainEqual(actual)
      }
    }),
    { numRuns: sampled(40, 100) },
  )
})
