/** What a conflict's card lists below each version, when the conflict is about a whole block. */
import { expect, test } from 'vitest'
import { createConflict, describe } from '#shared/text/merge/merging/conflict.ts'
import { readTree } from '#shared/text/merge/tree.ts'
import { patchBetween } from '#shared/writing/merge/patchBetween.ts'
import { planOf, tableOf } from '../../harness/operations.ts'
import { baseOf } from '../../harness/rows/base.ts'
import { cardOf } from '../../harness/rows/cards.ts'
import { mergeOnReturn } from '../../harness/rows/product.ts'
import { type Edit, edited, startOf, type Version } from '../../harness/rows/member.ts'

/** The lines below both versions, if choosing ours makes `edit` in the plan's last block. */
function linesOf(plan: string, edit: Edit): string[][] {
  const base = baseOf(planOf(plan))
  const version = edited(base, startOf(base, 2), edit)
  if (typeof version === 'string') throw new Error(`The edit was ${version}.`)
  const last = readTree(base.doc).body.length - 1
  const [from = [], to = []] = [base, version].map(({ doc }) => readTree(doc).body.slice(last))
  const conflict = createConflict(
    { kind: 'text', base: '', theirs: describe(from), ours: describe(to) },
    from,
    to,
  )
  const [, ...versions] = cardOf(base.doc, conflict).split(' | ')
  return versions.map((words) => words.split('\n').slice(1))
}

const SENTENCE = '## 一、主要措施\n4月组织健步走，7月开展高温慰问。'

test('a change of kind has the same words, so the card names both kinds', () => {
  expect(linesOf(SENTENCE, { type: 'makeGoal', id: '健步走' })).toEqual([
    ['组织健步走，类别：工作'],
    [expect.stringMatching(/组织健步走，类别：目标$/u)],
  ])
})

test('a task that a choice deletes is shown with the month of its heading', () => {
  const plan = '## 一、月度安排\n3月份：\n1、举办读书会\n2、组织健步走'
  expect(linesOf(plan, { type: 'delete', id: '健步走' })).toEqual([['组织健步走，时间：3月'], []])
})

test('a value that the words have is not repeated', () => {
  const edit = { type: 'set', id: '健步走', field: 'budget', words: '1200元', value: '1200' } as const
  expect(linesOf(SENTENCE, edit)).toEqual([[], []])
})

/** The card of the one conflict between two members' edits. */
function cardFor(plan: string, first: Edit | Edit[], second: Edit | Edit[]): string {
  const base = baseOf(planOf(plan))
  const after = (client: number, edits: Edit[]): Version =>
    edits.reduce(
      (version, edit) => {
        const next = edited(base, version, edit)
        if (typeof next === 'string') throw new Error(`An edit was ${next}.`)
        return next
      },
      startOf(base, client),
    )
  const [theirs, ours] = [after(2, [first].flat()), after(3, [second].flat())]
  const { doc, conflicts } = mergeOnReturn(base.doc, ours.doc, theirs.doc)
  expect(conflicts).toHaveLength(1)
  return conflicts.map((conflict) => cardOf(doc, conflict)).join()
}

test('a choice that has a row’s words but no row says so', () => {
  const plan = '## 一、主要措施\n4月组织健步走，6月开展普法宣传，家属也可参加。'
  const card = cardFor(plan, { type: 'drop', id: '普法宣传' }, { type: 'makeGoal', id: '普法宣传' })
  expect(card).toMatch(/不在任务表中.*类别：目标/su)
})

test('a conflict about a line’s place names that line', () => {
  const card = cardFor(
    '## 一、经费预算\n服装：450元\n车费：460元\n奖品：3650元\n饮用水：3750元',
    { type: 'reorder', id: '奖品', other: '服装', place: 'before' },
    { type: 'reorder', id: '车费', other: '奖品', place: 'after' },
  )
  expect(card).toMatch(/^奖品：3650元段落位置/u)
})

test('if each member made another goal of a line a task, each choice names the kinds of both rows', () => {
  const card = cardFor(
    '## 一、工作目标\n慰问一线班组29个（预算：1500元）。举办业务培训16期。',
    [
      { type: 'set', id: '业务培训', field: 'target', words: '61期', value: '61期' },
      { type: 'makeTask', id: '一线班组' },
    ],
    [
      { type: 'makeTask', id: '业务培训' },
      { type: 'set', id: '一线班组', field: 'budget', words: '1140元', value: '1140' },
    ],
  )
  const [, theirs, ours] = card.split(' | ')
  for (const line of ['慰问一线班组29个，类别：工作', '举办业务培训61期，类别：目标'])
    expect(theirs).toContain(line)
  for (const line of ['慰问一线班组29个，类别：目标', '举办业务培训16期，类别：工作'])
    expect(ours).toContain(line)
})

test('a label that no row reads is shown with the choice that keeps it', () => {
  const card = cardFor(
    `## 一、月程安排${tableOf('月份|主要工作', '4月|1.举办拔河赛；2.组织职工体检', '9月|1.举办读书会')}`,
    [
      { type: 'makeGoal', id: '职工体检' },
      { type: 'set', id: '拔河赛', field: 'frequency', words: '每周一次', value: '每周一次' },
      { type: 'makeGoal', id: '拔河赛' },
    ],
    [
      { type: 'makeGoal', id: '拔河赛' },
      { type: 'drop', id: '职工体检' },
    ],
  )
  expect(card).toMatch(/类别：目标\n频次：每周一次 \| .*不在任务表中$/su)
})

test('a choice that also moves its row says where to', () => {
  const base = baseOf(planOf('## 一、经费预算\n奖品：165元\n场地：325元\n茶点：55元'))
  const version = edited(base, startOf(base, 2), {
    type: 'reorder',
    id: '奖品',
    place: 'after',
    other: '茶点',
  })
  const patch =
    typeof version === 'object' && patchBetween(readTree(base.doc).body, readTree(version.doc).body)
  if (!patch) throw new Error('The row did not move.')
  const conflict = createConflict({ kind: 'text', base: '', theirs: '奖品', ours: '奖品', patch })
  expect(cardOf(base.doc, conflict)).toMatch(/\| 奖品 \| 奖品\n奖品，段落位置：在“茶点”之后$/u)
})
