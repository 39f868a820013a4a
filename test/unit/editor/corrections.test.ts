import { describe, expect, test } from 'vitest'
import type * as Y from 'yjs'
import { check } from '#shared/plan/check/check.ts'
import { readPlan } from '#shared/reading/reader/read.ts'
import { blocksOfDoc } from '#shared/text/fromDoc.ts'
import { asOneUndo } from '../../../client/editor/yjs/undo.ts'
import { correctable, correctIn, type FixFields } from '../../harness/correcting.ts'
import { formatCorrection, removeCorrection, writeCorrection } from '../../harness/merge/clientModules.ts'
import { HeadlessEditor } from '../../harness/merge/headlessEditor.ts'
import { docOf, setCell } from '../../harness/taskRows.ts'
import { correctedRows } from '../../harness/upgrade/facts.ts'
import { correctedDrafts } from '../../harness/upgrade/samples/text/corrections.ts'

function readingOf(doc: Y.Doc) {
  const { front, blocks } = blocksOfDoc(doc)
  const plan = readPlan(front, blocks)
  const lapsed = check(plan, front, blocks).filter((one) => one.kind === 'fix-lapsed')
  return { plan, blocks, lapsed }
}

test('[R9][O5] the corrections that c2f5698 stored give its rows, and lapse where they did there', () => {
  for (const { doc, ...expected } of correctedDrafts()) {
    const { plan, lapsed } = readingOf(doc)
    expect({ rows: correctedRows(plan), lapsed: [...new Set(lapsed.map(({ block }) => block))] }).toEqual(
      expected,
    )
  }
})

const PLAN =
  '2027年工作计划\n一、工作目标\n1、6月底前由王芳负责举办培训4期，参训人数达到120人次。\n二、月程安排\n四月份：\n1、5月中旬春游，经费2000元（待定）\n2、每周检查食堂'

/** An editor in which one of the goal and item blocks has these corrections, the first of its first entry. */
function corrected(block: number, ...corrections: FixFields[]): HeadlessEditor {
  const doc = docOf(PLAN)
  for (const [at, fields] of corrections.entries()) correctIn(doc, correctable(doc)[block], fields, at)
  return new HeadlessEditor(doc)
}

describe('[R4][R9] a stored correction', () => {
  test('stays while its line is typed in, moved and given other values', async () => {
    const author = corrected(1, { owners: ['李红'], amount: { value: 2500, unit: '元' } })
    author.selectAfter('春游')
    author.type('踏青')
    author.press('Alt+ArrowDown')
    await setCell(author, '春游', { due: '9月' })
    expect(readingOf(author.doc).plan.monthly.at(-1)).toMatchObject({
      months: [9],
      owners: ['李红'],
      amount: { value: 2500 },
    })
  })

  test('of one figure goes with a new target, and the other figure keeps its own', async () => {
    const author = corrected(0, { value: 5 }, { value: 150 })
    await setCell(author, '参训', { target: '160人次' })
    expect(readingOf(author.doc)).toMatchObject({
      plan: {
        goals: [
          { value: 5, fixed: ['value'] },
          { value: 160, fixed: [] },
        ],
      },
      lapsed: [],
    })
  })
})

describe.each<[number, FixFields, string, string, string, object]>([
  [0, { value: 5 }, '4期', '6期', '目标值 5期', { value: 5, unit: '期' }],
  [0, { deadline: { month: 9, part: null } }, '6月', '7月', '期限 9月', { deadline: { month: 9 } }],
  [0, { owners: ['李红'] }, '王芳', '赵敏', '负责人 李红', { owners: ['李红'] }],
  [1, { months: [7], part: 'late' }, '5月中旬', '6月上旬', '月份 7月下旬', { months: [7], part: 'late' }],
  [1, { amount: { value: 2500, unit: '元' } }, '2000', '300', '经费 2500元', { amount: { value: 2500 } }],
  [1, { amount: null }, '2000', '300', '经费 未写', { amount: null }],
  [
    2,
    { recurrence: { every: 'month', text: '每月' } },
    '每周',
    '每天',
    '多久一次 每月',
    { recurrence: { every: 'month' } },
  ],
])('[R9] in block %i, the lapsed correction %j', (index, fields, words, typed, described, row) => {
  function lapse() {
    const author = corrected(index, fields)
    author.selectAfter('', words)
    author.type(typed)
    author.leave()
    const { block, correction } = readingOf(author.doc).lapsed[0] ?? expect.fail('nothing has lapsed')
    return { author, block, correction, lines: author.lines() }
  }

  test('is written into the words as one undo step', () => {
    const { author, block, correction, lines } = lapse()
    expect(formatCorrection(correction, 'zh-Hans')).toBe(described)
    asOneUndo(author.editor, () => writeCorrection(author.editor, block, correction))
    const { plan, blocks } = readingOf(author.doc)
    expect([...plan.goals, ...plan.monthly].find((one) => one.block === block)).toMatchObject(row)
    expect(blocks.filter(({ fix }) => fix)).toEqual([])
    author.editor.commands.undo()
    expect([author.lines(), readingOf(author.doc).lapsed.length]).toEqual([lines, 1])
  })

  test('is removed without a change of the words', () => {
    const { author, block, correction, lines } = lapse()
    removeCorrection(author.editor, block, correction)
    expect([author.lines(), readingOf(author.doc).blocks.filter(({ fix }) => fix)]).toEqual([lines, []])
  })
})
