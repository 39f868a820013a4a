/** Conflicts whose passage was edited after the merge. */
import { describe, expect, test } from 'vitest'
import { difference } from '#shared/plan/compare/difference.ts'
import { blockLabels } from '#shared/plan/numbering/numbering.ts'
import { restoringChanges } from '#shared/text/merge/applying/restore.ts'
import { at } from '#shared/text/merge/node.ts'
import { readTree } from '#shared/text/merge/tree.ts'
import { writeTree } from '#shared/text/merge/write.ts'
import { applyToDoc } from '#shared/writing/doc/applyToDoc.ts'
import { applyToPlan } from '#shared/writing/merge/applyToPlan.ts'
import { presentVersions } from '#shared/writing/merge/present.ts'
import { testId } from '../../harness/ids.ts'
import { fork } from '../../harness/merge/replicas.ts'
import { chooseMine, mergeOnReturn } from '../../harness/rows/product.ts'
import { addTask, type Edit, remove, retype, set, shared } from './apart.ts'

/** `theirs` and `ours` are merged into one conflict, and then the text gets the `later` edits. */
function editedAfterMerge(text: string, theirs: Edit, ours: Edit, ...later: Edit[]) {
  const base = shared(text)
  const [first, second] = [fork(2, base.doc), fork(3, base.doc)]
  applyToDoc(first, theirs(base.read(first)), testId)
  applyToDoc(second, ours(base.read(second)), testId)
  const { doc, conflicts } = mergeOnReturn(base.doc, second, first)
  for (const edit of later) applyToDoc(doc, edit(base.read(doc)), testId)
  const conflict = at(conflicts, 0)
  const present = presentVersions(readTree(doc), conflict)
  return { base, doc, conflict, present, card: { ...conflict, ...present } }
}

const budget = (value: string): Edit => set('春游', { budget: value })

describe.each([
  ['a month', '## 月度安排\n三月份：\n1、春游（经费：500元）\n2、棋赛'],
  ['a sentence', '## 主要措施\n4月组织春游（经费：500元），7月开展高温慰问。'],
  ['a cell', '## 安排\n| 月份 | 工作内容 |\n|---|---|\n| 三月 | 1.春游（经费：500元）¶2.棋赛 |'],
  [
    'a row',
    '## 安排\n| 工作内容 | 时间 | 经费 |\n|---|---|---|\n| 春游 | 5月 | 500元 |\n| 棋赛 | 6月 | 600元 |\n| 合计 | | 1100元 |',
  ],
  ['the costs', '## 经费预算\n1、春游：500元\n2、办公费：800元\n合计：1300元'],
])('[L7] two budgets in %s', (_, text) => {
  const after = (...later: Edit[]) => editedAfterMerge(text, budget('1000元'), budget('3000元'), ...later)

  test('keep their card while the figure stands', () => {
    expect([after().present, after(retype('春游', '春游踏青')).present]).toEqual([null, null])
  })

  test.each(['2000元', '3000元'])('show a later %s as the text’s version', (later) => {
    expect(after(budget(later)).card).toMatchObject({ base: '500元', theirs: later, ours: '3000元' })
  })

  test('do not show the figure of a row that was deleted', () => {
    expect(after(remove('春游')).card.theirs).not.toContain('1000')
  })
})

const wording = (old: string, words: string): Edit => retype(`活动${old}次`, `活动${words}次`)

test('[L7] a card shows reworded prose as it stands', () => {
  const { card } = editedAfterMerge(
    '## 总体要求\n坚持服务职工，去年共有活动5次。',
    wording('5', '6'),
    wording('5', '7'),
    wording('6', '18'),
  )
  expect([card.theirs, card.ours]).toEqual([expect.stringContaining('18'), expect.stringContaining('7')])
})

test('[L7] a card does not call a task deleted that is back', () => {
  const text = '## 月度安排\n三月份：\n1、春游\n2、棋赛'
  const { doc, conflict } = editedAfterMerge(text, remove('春游'), budget('3000元'))
  chooseMine(doc, conflict)
  expect(presentVersions(readTree(doc), conflict)?.theirs).toContain('春游')
})

describe.each([
  ['beside a task that was alone', '1、春游', [addTask('合唱', 3)], ['1、', '2、']],
  ['with another style of number', '（1）春游', [addTask('合唱', 3)], ['1、', '2、']],
  ['after the line above it is gone', '（1）棋赛\n（2）春游', [remove('棋赛')], ['（1）']],
])('[T2] a task is counted again when it is restored %s', (_, march, later, wanted) => {
  const text = `## 月度安排\n三月份：\n${march}\n四月份：\n1、体检\n2、植树\n五月份：\n1、跳绳\n2、拔河`
  const deleted = () => editedAfterMerge(text, remove('春游'), budget('900元'), ...later)
  function numbers({ base, doc }: ReturnType<typeof deleted>): string[] {
    const { front, blocks } = base.read(doc)
    return blockLabels(front, blocks).flatMap(({ number }, index) =>
      blocks[index]?.months?.[0] === 3 ? number : [],
    )
  }

  test('from a card', () => {
    const plan = deleted()
    expect([chooseMine(plan.doc, plan.conflict), numbers(plan)]).toEqual(['applied', wanted])
  })

  test('from History', () => {
    const plan = deleted()
    const { base, doc } = plan
    const chosen = difference(base.read(base.doc).blocks, base.read(doc).blocks).filter(
      (one) => one.kind === 'removed' && one.before.text === '春游',
    )
    const result = applyToPlan(
      restoringChanges(readTree(base.doc).body, readTree(doc).body, chosen),
      readTree(doc),
    )
    if ('tree' in result) writeTree(doc, result.tree)
    expect(numbers(plan)).toEqual(wanted)
  })
})
