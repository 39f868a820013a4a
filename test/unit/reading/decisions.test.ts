import { expect, test } from 'vitest'
import * as Y from 'yjs'
import type { Block, Front } from '#shared/plan/blocks/block.ts'
import { decisionsOf } from '#shared/plan/decisions/decisions.ts'
import { rowDecision } from '#shared/plan/decisions/parts.ts'
import { writeDecisions } from '#shared/text/decisions.ts'
import { readPlanJson } from '#shared/reading/inputs/planJson.ts'
import { readPlan } from '#shared/reading/reader/read.ts'
import { readSource } from '#shared/reading/reader/source.ts'
import { copyContent } from '#shared/text/copyContent.ts'
import { blocksOfDoc } from '#shared/text/fromDoc.ts'
import { writeBlocks } from '#shared/text/toDoc.ts'
import { draftNextYear } from '#shared/plugins/year/nextYear/draft.ts'
import { testId } from '../../harness/ids.ts'
import { releasedJson } from '../../harness/released.ts'

const SOURCE = '2026年工作计划\n一、措施\n2026年5月组织一次职工登山，请大家自带饮水，注意安全。'

function judged(is: 'kept' | 'dropped'): Y.Doc {
  const { front, blocks } = readSource(SOURCE, testId)
  const doc = new Y.Doc()
  writeBlocks(doc, front, blocks)
  const { goals, monthly } = readPlan(front, blocks)
  writeDecisions(doc, decisionsOf([...goals, ...monthly].map((one) => rowDecision(one, is))))
  return doc
}

const itemCount = ({ front, blocks }: { front: Front; blocks: Block[] }): number =>
  readPlan(front, blocks).monthly.length

test.each([
  ['kept', 1],
  ['dropped', 0],
] as const)('an item judged %s stays so, also in next year’s copy', (verdict, items) => {
  const doc = judged(verdict)
  expect(itemCount(blocksOfDoc(doc))).toBe(items)
  const draft = draftNextYear({ ...copyContent(doc, ''), progress: null }, 1, testId)
  const copy = new Y.Doc()
  writeBlocks(copy, draft.front, draft.blocks, draft.nodes)
  expect(blocksOfDoc(copy).blocks.at(-1)?.text).toContain('2027年5月')
  expect(itemCount(blocksOfDoc(copy))).toBe(items)
})

test('a decision about a row lapses when its words change, and an unreadable one is ignored', () => {
  const doc = judged('dropped')
  doc.getMap('front').set('verdict.1.a b', 7)
  const { front, blocks } = blocksOfDoc(doc)
  const edited = blocks.map((block) => ({ ...block, text: block.text.replace('登山', '骑行') }))
  expect(itemCount({ front, blocks: edited })).toBe(1)
})

test('[O5] the verdicts of an old JSON export become decisions', () => {
  const file = releasedJson('14b10f7', 'plan.json')
  file.front.verdicts = { 'plan costsIncludeEntries': 'wrong', 'b1 is_goal': 'wrong', 'b1 is_plain': 'right' }
  const result = readPlanJson(JSON.stringify(file))
  expect(result.ok && Object.values(result.content.front.decisions ?? {})).toEqual([
    { about: 'line', block: 'b1', is: 'plain' },
    { about: 'costs', includeEntries: false },
  ])
})
