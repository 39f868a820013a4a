/** Whether a sum counts follows its own row through a merge, and never passes to a neighbour's sum. */
import { expect, test } from 'vitest'
import * as Y from 'yjs'
import { shortHashOf } from '#shared/plan/lib/hash.ts'
import { FRONT } from '#shared/text/roots.ts'
import { applyToDoc } from '#shared/writing/doc/applyToDoc.ts'
import type { Operation } from '#shared/writing/operations.ts'
import { write } from '#shared/writing/write.ts'
import { testId } from '../../harness/ids.ts'
import { fork } from '../../harness/merge/replicas.ts'
import { entryWith, planOf, tableOf } from '../../harness/operations.ts'
import { baseOf } from '../../harness/rows/base.ts'
import { judgeMerge } from '../../harness/rows/judge.ts'
import { type Edit, edited, startOf, type Version } from '../../harness/rows/member.ts'
import { chooseMine, mergeOnReturn, mergeUpdate } from '../../harness/rows/product.ts'
import { viewOf } from '../../harness/rows/view.ts'
import { inBothOrders, operation, retype, shared, tableOfText } from './apart.ts'

const budget = (id: string, words: string): Edit => ({
  id,
  type: 'set',
  field: 'budget',
  words,
  value: words.replace(/\D/gu, ''),
})
const rename = (id: string, word: string): Edit => ({
  id,
  type: 'rename',
  words: word,
  word,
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
  ...SENTENCES.slice(0, 2).map((text) => ({
    title: `a cost that was renamed without its month gets a colleague’s sum: ${text}`,
    text: `## 一、主要工作\n${text}`,
    one: [makeCost('合唱'), rename('合唱', '服装费')],
    other: [budget('合唱', '850元'), move('合唱', 9), budget('食堂', '260元')],
    sums: { 合唱: '850', 食堂: '260' },
  })),
  ...SENTENCES.flatMap((text) => [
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

test('a cost’s new name that replaced two clauses is asked about, and both choices have a colleague’s sum', () => {
  const { base, ours, theirs } = apart(
    `## 一、主要工作\n${SENTENCES[2]}`,
    [budget('合唱', '850元'), move('合唱', 9)],
    [makeCost('合唱'), rename('合唱', '服装费')],
  )
  const { result, mine } = judgeMerge(base, ours, theirs)
  expect([result, mine].map((one) => one && counted(one)['合唱'])).toEqual(['850', '850'])
})

test.for(SENTENCES)('a renamed cost against its deletion is one conflict: %s', (text) => {
  const edits = [makeCost('合唱'), rename('合唱', '服装费')]
  for (const one of [edits, edits.toReversed()]) {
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

const work = (text: string): string => `## 一、主要工作\n${text}`
const withCell = (may: string): string =>
  `## 一、月程安排${tableOf('时间|工作|经费', `5月|${may}`, '9月|看望退休教师|')}`
const WITH_PARTS = schedule('举办合唱比赛，共900元（服装600元、伴奏300元）')
const WITH_RESULT = '## Calendar\nMay\n1. Print the choir folders, 30 at $6 each, $180 in all.'

/** These tasks have two sums, at the latest when a new budget overrules the old one in a label. */
const OVERRULED = [
  ...[
    work('5月举办合唱比赛，每人150元。'),
    work('5月举办合唱比赛，每队200元，由各年级组队。'),
    work('5月举办合唱比赛，教师每人60元，家属每人40元，地点另定。'),
    WITH_PARTS,
    withCell('举办合唱比赛，费用900元|900元'),
  ].map((text) => ({
    text,
    id: '合唱',
    names: ['服装费', '联欢会'] as const,
    sums: ['853元', '977元'] as const,
  })),
  ...['## Calendar\nIn May we take the choir on tour, at $15 each for 40 people.', WITH_RESULT].map(
    (text) => ({
      text,
      id: 'choir',
      names: ['Coach hire', 'Sundries'] as const,
      sums: ['$853', '$977'] as const,
    }),
  ),
]

test.for(OVERRULED)(
  'a task that became a cost counts once, with a colleague’s budget: $text',
  ({ text, id, names: [name], sums: [sum] }) => {
    const other = [budget(id, sum)]
    for (const one of [[makeCost(id)], [makeCost(id), rename(id, name)]])
      for (const { base, ours, theirs } of [apart(text, one, other), apart(text, other, one)]) {
        const { result, questions, faults } = judgeMerge(base, ours, theirs)
        expect({ sums: counted(result), questions, faults }).toEqual({
          sums: { [id]: '853' },
          questions: [],
          faults: [],
        })
      }
  },
)

test.for(OVERRULED)(
  'either choice of two names counts the new budget once: $text',
  ({ text, id, names, sums }) => {
    const [one, other] = [
      [makeCost(id), rename(id, names[0])],
      [budget(id, sums[0]), rename(id, names[1])],
    ]
    for (const { base, ours, theirs } of [apart(text, one, other), apart(text, other, one)]) {
      const { result, mine = result, faults } = judgeMerge(base, ours, theirs)
      expect([result, mine].map(counted)).toEqual([{ [id]: '853' }, { [id]: '853' }])
      expect(faults).toEqual([])
    }
  },
)

test.for(OVERRULED.slice(3))(
  'either choice of two budgets counts only that one: $text',
  ({ text, id, sums }) => {
    const [one, other] = [[makeCost(id), budget(id, sums[1])], [budget(id, sums[0])]]
    for (const { base, ours, theirs } of [apart(text, one, other), apart(text, other, one)]) {
      const { result, mine = result, faults } = judgeMerge(base, ours, theirs)
      expect([result, mine].map(counted)).toEqual([theirs, ours].map(counted))
      expect(faults).toEqual([])
    }
  },
)

test.for(OVERRULED)(
  'a task that gets a budget and then becomes a cost counts once: $text',
  ({ text, id, sums }) => {
    expect(counted(apart(text, [budget(id, sums[0]), makeCost(id)], []).theirs)).toEqual({ [id]: '853' })
  },
)

test('a sum that a member counted beside a labelled budget still counts', () => {
  const { doc, text, read } = baseOf(planOf(work('5月举办合唱比赛，另租车300元（经费：700元）。')))
  const after = (client: number, operations: Operation[]) => {
    const own = fork(client, doc)
    applyToDoc(own, write(text, operations, testId).change, testId)
    return own
  }
  const ours = after(
    2,
    (text.plan.budget?.leftOut ?? []).map((sum) => ({ type: 'sum', sum, as: 'cost' })),
  )
  const theirs = after(3, [{ type: 'set', entry: entryWith(text, '合唱'), changes: { budget: '853元' } }])
  const { monthly, costs = [] } = read(mergeOnReturn(doc, ours, theirs).doc).plan
  expect([...monthly, ...costs].map(({ amount }) => amount?.value)).toEqual([853, 300])
})

test('dropping a task clashes with making it a cost, also if its sum was in a later clause', () => {
  const text = work('5月举办合唱比赛，获奖的教职工一人奖励80元。')
  const { base, ours, theirs } = apart(text, [drop('合唱')], [budget('合唱', '853元'), makeCost('合唱')])
  const { result, mine = result, faults } = judgeMerge(base, ours, theirs)
  expect([result, mine].map(counted)).toEqual([{}, { 合唱: '853' }])
  expect(faults).toEqual([])
})

test('a sum that a rename moved to its cell does not count beside a colleague’s label', () => {
  const text = withCell('举办合唱比赛，共900元（服装600元、伴奏300元）|')
  const { base, ours, theirs } = apart(
    text,
    [rename('合唱', '联欢会')],
    [budget('合唱', '853元'), makeCost('合唱')],
  )
  const { result, faults } = judgeMerge(base, ours, theirs)
  expect({ sums: counted(result), faults }).toEqual({ sums: { 合唱: '853' }, faults: [] })
})

test('the parts of a task’s budget do not become costs with it', () => {
  const text = schedule('合唱比赛，共900元（服装费600元，伴奏费300元）')
  expect(counted(apart(text, [makeCost('合唱')], []).theirs)).toEqual({ 合唱: '900' })
})

test('labels at two places of a sentence do not cut a second row from it', () => {
  const { base, ours, theirs } = apart(
    work('10月安排合唱队集训，每人每天最高40元，为期3天。'),
    [makeCost('合唱'), rename('合唱', '伙食补贴')],
    [{ id: '合唱', type: 'set', field: 'owners', words: '马超', value: '马超' }],
  )
  const { result, faults } = judgeMerge(base, ours, theirs)
  expect({ items: result.text.plan.monthly, faults }).toEqual({ items: [], faults: [] })
})

test.each([
  ['another row’s budget', budget('春游', '500元'), budget('慰问', '900元'), true],
  ['a decision alone', budget('春游', '500元'), makeCost('慰问'), true],
  ['the same budget', budget('春游', '500元'), budget('春游', '500元'), false],
  ['a contested budget', budget('春游', '500元'), budget('春游', '900元'), false],
  ['a contested deletion', budget('办公费', '600元'), { id: '办公费', type: 'delete' } as const, false],
])('a device says that it merged only if an edit took effect: %s', (_name, first, second, hasMerged) => {
  const text =
    '计划\n一、月度安排\n四月份：\n1、组织春游\n2、慰问职工，每人80元\n二、经费预算\n1、办公费500元\n2、报刊费800元'
  const { base, ours, theirs } = apart(text, [first], [second])
  expect(mergeUpdate(fork(99, base.doc), ours.doc, Y.encodeStateAsUpdate(theirs.doc)).hasMerged).toBe(
    hasMerged,
  )
})

test.each([
  ['争取企业赞助8000元。', '争取企业赞助'],
  ['筹集帮扶资金8000元。', '筹集帮扶资金'],
])('counting the figure of the goal %s keeps the one that a colleague retyped', (line, title) => {
  const count = operation(({ plan }) => ({
    type: 'sum',
    sum: plan.budget?.leftOut[0] ?? expect.fail(),
    as: 'cost',
  }))
  const base = shared(`一、其他事项\n${line}`)
  for (const { kept, conflicts } of inBothOrders(base, [retype('8000', '9000')], [count]))
    expect([tableOfText(kept), conflicts]).toEqual([[`cost|${title}|9000`], []])
})

test('[O5] a cost stays that a 0.9 laptop counted again and then retyped', () => {
  const base = baseOf(planOf('2027年工作计划\n一、经费预算\n订阅报刊：640元'))
  const { block = '', title = '', quote = '' } = base.read(base.doc).plan.costs?.[0] ?? {}
  const judge = (doc: Y.Doc, chosen: string): void => {
    for (const role of ['counted', 'leftOut']) {
      const key = `verdict.1.${block} sum_${shortHashOf(`${role} ${title} ${quote}`)}`
      doc.getMap(FRONT).set(key, role === chosen ? 'right' : 'wrong')
    }
  }
  judge(base.doc, 'leftOut')
  expect(base.read(base.doc).plan.costs).toBeUndefined()
  const [laptop, colleague] = [fork(2, base.doc), fork(3, base.doc)]
  judge(laptop, 'counted')
  applyToDoc(laptop, retype('640', '720')(base.read(laptop)), testId)
  applyToDoc(colleague, retype('工作计划', '工会工作计划')(base.read(colleague)), testId)
  const { doc } = mergeOnReturn(base.doc, laptop, colleague)
  expect(base.read(doc).plan.costs).toMatchObject([{ amount: { value: 720 } }])
})
