/** Whether a sum counts follows its own row through a merge, and never passes to a neighbour's sum. */
import { expect, test } from 'vitest'
import { fork } from '../../harness/merge/replicas.ts'
import { planOf, tableOf } from '../../harness/operations.ts'
import { baseOf } from '../../harness/rows/base.ts'
import { judgeMerge } from '../../harness/rows/judge.ts'
import { type Edit, edited, startOf, type Version } from '../../harness/rows/member.ts'
import { chooseMine, mergeOnReturn } from '../../harness/rows/product.ts'
import { viewOf } from '../../harness/rows/view.ts'

const budget = (id: string, words: string): Edit => ({
  id,
  type: 'set',
  field: 'budget',
  words,
  value: words.replace(/\D/gu, ''),
})
const rename = (id: string, word: string, isPlain = false): Edit => ({
  id,
  type: 'rename',
  words: word,
  word,
  isPlain,
})
const move = (id: string, month: number): Edit => ({ id, type: 'move', month })
const makeCost = (id: string): Edit => ({ id, type: 'makeCost' })
const drop = (id: string): Edit => ({ id, type: 'drop' })

function apart(text: string, first: Edit[], second: Edit[]) {
  const names = [...new Set([...first, ...second].map(({ id }) => id))].map((id) => ({ id, word: id }))
  const read = baseOf(planOf(text))
  const base = { ...read, names, view: viewOf(read.text, names) }
  const after = (start: Version, edits: Edit[]): Version =>
    edits.reduce((before, edit) => {
      const next = edited(base, before, edit)
      if (typeof next === 'string') throw new Error(`${JSON.stringify(edit)} is ${next}`)
      return next
    }, start)
  return { base, after, theirs: after(startOf(base, 2), first), ours: after(startOf(base, 3), second) }
}

/** The sums that count, by their rows. */
const counted = ({ view }: Version) =>
  Object.fromEntries(
    [...view].flatMap(([id, { values }]) =>
      values.kind === 'cost' || values.counted === 'yes' ? [[id, values.budget]] : [],
    ),
  )

const schedule = (may: string): string =>
  `## 一、月程安排${tableOf('时间|工作安排', `5月|${may}`, '9月|1.看望退休教师')}`

const SENTENCES = [
  '5月举办合唱比赛（经费：700元），6月检查食堂（经费：200元）。',
  '计划于3月检查食堂（经费：200元），并于5月举办合唱比赛（经费：700元）。',
  '5月举办合唱比赛，邀请家属参加，经费700元；6月检查食堂，经费200元。',
]

test.for([
  {
    title: 'a task that became a cost with a new sum still counts in another cell',
    text: schedule('1.举办合唱比赛（预算：700元）'),
    one: [rename('合唱', '举办联欢会'), makeCost('合唱'), budget('合唱', '850元')],
    other: [move('合唱', 9)],
    sums: { 合唱: '850' },
  },
  {
    title: 'such a cost still counts when another task joins its cell',
    text: schedule('1.检查食堂卫生；2.举办合唱比赛（预算：700元）'),
    one: [move('合唱', 3), makeCost('合唱'), budget('合唱', '850元')],
    other: [move('食堂', 3)],
    sums: { 合唱: '850' },
  },
  {
    title: 'a dropped task does not take its neighbour’s equal sum along',
    text: '## Calendar\nHold a cake sale in May and run a raffle in July.',
    one: [budget('raffle', '£45'), drop('raffle')],
    other: [budget('cake', '£45')],
    sums: { cake: '45' },
  },
  {
    title: 'a cost that was a task is followed through a move, a new sum and a new name',
    text: schedule('1.举办合唱比赛（预算：700元）；2.检查食堂卫生'),
    one: [move('合唱', 9), makeCost('合唱'), budget('合唱', '850元'), rename('合唱', '租用服装')],
    other: [{ id: '合唱', type: 'set', field: 'owners', words: '马超', value: '马超' } satisfies Edit],
    sums: { 合唱: '850' },
  },
  ...SENTENCES.flatMap((text) => [
    {
      title: `a cost that was renamed without its month gets a colleague’s sum: ${text}`,
      text: `## 一、主要工作\n${text}`,
      one: [makeCost('合唱'), rename('合唱', '服装费')],
      other: [budget('合唱', '850元'), move('合唱', 9), budget('食堂', '260元')],
      sums: { 合唱: '850', 食堂: '260' },
    },
    {
      title: `a cost that a program renamed gets a colleague’s sum: ${text}`,
      text: `## 一、主要工作\n${text}`,
      one: [makeCost('合唱'), rename('合唱', '服装费', true)],
      other: [budget('合唱', '850元'), budget('食堂', '260元')],
      sums: { 合唱: '850', 食堂: '260' },
    },
    {
      title: `a task that was renamed and then made a cost gets a colleague’s sum: ${text}`,
      text: `## 一、主要工作\n${text}`,
      one: [rename('合唱', '服装费'), makeCost('合唱')],
      other: [budget('合唱', '850元'), budget('食堂', '260元')],
      sums: { 合唱: '850', 食堂: '260' },
    },
  ]),
])('$title', ({ text, one, other, sums }) => {
  for (const { base, ours, theirs } of [apart(text, one, other), apart(text, other, one)]) {
    const { result, questions, faults } = judgeMerge(base, ours, theirs)
    expect({ sums: counted(result), questions, faults }).toEqual({ sums, questions: [], faults: [] })
  }
})

test.for(SENTENCES)('a renamed cost against its deletion is one conflict: %s', (text) => {
  const edits = [makeCost('合唱'), rename('合唱', '服装费')]
  for (const one of [edits, edits.toReversed(), edits.with(1, rename('合唱', '服装费', true))]) {
    const { base, ours, theirs } = apart(`## 一、主要工作\n${text}`, one, [{ id: '合唱', type: 'delete' }])
    const { result, mine = result, questions, faults } = judgeMerge(base, ours, theirs)
    expect([result, mine].map((version) => counted(version)['合唱'])).toEqual(['700', undefined])
    expect({ asked: questions.length, faults }).toEqual({ asked: 1, faults: [] })
  }
})

test('a dropped task leaves an equal sum of another sentence open', () => {
  const text = '## 一、主要工作\n5月举办合唱比赛。上年结余300元。'
  const { base, ours, theirs } = apart(text, [budget('合唱', '300元')], [drop('合唱')])
  const { leftOut = [] } = judgeMerge(base, ours, theirs).result.text.plan.budget ?? {}
  expect(leftOut.map(({ isDecided }) => isDecided)).toEqual([true, false])
})

const TWO_SUMS = schedule('1.举办合唱比赛（预算：700元）；2.检查食堂卫生（预算：200元）')

test('a contested decision finds its sum among others after that sum was chosen too', () => {
  const { base, ours, theirs } = apart(
    TWO_SUMS,
    [makeCost('合唱'), budget('食堂', '260元'), drop('食堂')],
    [budget('食堂', '340元'), makeCost('食堂')],
  )
  const { result, mine = result, faults } = judgeMerge(base, ours, theirs)
  expect(counted(result)).toEqual({ 合唱: '700' })
  expect(counted(mine)).toEqual({ 合唱: '700', 食堂: '340' })
  expect(faults).toEqual([])
})

test('a contested decision about a deleted sum leaves its neighbour alone', () => {
  const { base, after, ours, theirs } = apart(TWO_SUMS, [makeCost('食堂')], [drop('食堂')])
  const { conflicts } = mergeOnReturn(base.doc, ours.doc, theirs.doc)
  const { doc } = after(judgeMerge(base, ours, theirs).result, [{ id: '食堂', type: 'delete' }])
  const chosen = fork(4, doc)
  expect(conflicts.map((conflict) => chooseMine(chosen, conflict))).toEqual(['missing'])
  expect(base.read(chosen).plan.monthly[0]?.amount?.value).toBe(700)
})
