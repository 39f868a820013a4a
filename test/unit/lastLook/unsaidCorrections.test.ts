import { expect, test } from 'vitest'
import * as Y from 'yjs'
import { reviewText } from '#shared/documents/lastLook/lastLook.ts'
import { readSource } from '#shared/reading/reader/source.ts'
import { writeBlocks } from '#shared/text/toDoc.ts'
import { type FixFields, fixOf } from '../../harness/correcting.ts'
import { testId } from '../../harness/ids.ts'
import { planOf } from '../../harness/reading.ts'

const PLAN =
  '2027年工作计划\n一、工作目标\n1、6月底前慰问职工12人次，9月份复查十五户。\n二、月程安排\n三月份：\n检查食堂'

test.each<['goal' | 'monthlyItem', FixFields, boolean]>([
  ['goal', { value: 18 }, true],
  ['goal', { value: 15 }, false],
  ['goal', { deadline: { month: 10, part: null } }, true],
  ['goal', { deadline: { month: 9, part: null } }, false],
  ['goal', { owners: ['王芳'] }, false],
  ['monthlyItem', { recurrence: { every: 'week', text: '每周' } }, true],
  ['monthlyItem', { part: 'mid' }, true],
  ['monthlyItem', { pending: true }, true],
])('the last look lists a correction only if the paper does not say it: %s %o', (kind, fields, isListed) => {
  const { front, blocks } = readSource(PLAN, testId)
  const { goals, monthly } = planOf(PLAN)
  const fix = fixOf(fields, kind === 'goal' ? goals : monthly)
  const doc = new Y.Doc()
  writeBlocks(
    doc,
    front,
    blocks.map((block) => (block.kind === kind ? { ...block, fix } : block)),
  )
  const { facts } = reviewText(doc, '2027-01-09')
  expect(facts.filter((fact) => fact.kind === 'fix-unsaid')).toHaveLength(Number(isListed))
})

test.each([
  ['组织职工篮球赛', 1],
  ['4月组织职工篮球赛', 0],
])('the last look lists a month given to marked words, unless they say it: %s', (text, count) => {
  const mark = { name: 'readAs', as: 'item', months: '4', key: 0, from: 0, to: text.length } as const
  const { front, blocks } = readSource(PLAN, testId)
  const doc = new Y.Doc()
  writeBlocks(doc, front, [...blocks, { id: testId(), kind: 'paragraph', text, marks: [mark] }])
  expect(reviewText(doc, '2027-01-09').facts.filter(({ kind }) => kind === 'fix-unsaid')).toHaveLength(count)
})

test('with the annex, a correction is printed, so the last look lists the sentence that contradicts it', () => {
  const { front, blocks } = readSource(PLAN, testId)
  const fix = fixOf({ value: 18 }, planOf(PLAN).goals)
  const doc = new Y.Doc()
  writeBlocks(
    doc,
    { ...front, fields: 'annex' },
    blocks.map((block) => (block.kind === 'goal' ? { ...block, fix } : block)),
  )
  const { facts, contradictions } = reviewText(doc, '2027-01-09')
  expect(facts).toEqual([])
  expect(contradictions).toMatchObject([{ stated: ['12人次'], value: '18人次' }])
})
