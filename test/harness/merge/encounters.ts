/**
 * Generated plans whose words and figures repeat, as real ones do. No word can be followed there, so each section is
 * the scene of one encounter between two edits, which says what its result must be.
 */
import type * as Y from 'yjs'
import type { Conflict } from '#shared/text/merge/merging/conflict.ts'
import { keepingBoth } from '#shared/text/merge/applying/keepBoth.ts'
import { applyChoice } from '#shared/writing/merge/resolve.ts'
import { linesOf, typed } from './prose.ts'
import { fork, type Merge } from './replicas.ts'
import { Writer } from './words.ts'

const VERBS = ['组织', '开展', '举办']
const PEOPLE = ['女职工', '青年教师', '退休人员', '全体会员']
const EVENTS = [
  '篮球比赛',
  '排球比赛',
  '合唱比赛',
  '健康讲座',
  '春季踏青',
  '读书分享',
  '技能培训',
  '趣味运动',
]
const SUMS = ['500元', '2000元', '3000元', '5000元', '1万元']
const OWNERS = ['文体部', '女工委', '各分会']
const LABELS = [
  (n: number) => `${n}、`,
  (n: number) => `（${n}）`,
  (n: number) => `${n}.`,
  (n: number) => '①②③'.charAt(n - 1),
]
const QUOTES = ['《》', '“”', '「」']

/** Without `merged`, the two edits are one question. `both` is the result of 都保留. */
type Encounter = Record<'base' | 'ours' | 'theirs', string[]> & { merged?: string[]; both?: string[] }

function two<T>(writer: Writer, list: readonly T[]): [T, T] {
  const first = writer.oneOf(list)
  return [first, writer.oneOf(list.filter((other) => other !== first))]
}

const work = (writer: Writer, event = writer.oneOf(EVENTS)): string =>
  `${writer.oneOf(VERBS)}${writer.oneOf(PEOPLE)}参加${event}`
const item = (writer: Writer, event?: string): string => `${work(writer, event)}，预算${writer.oneOf(SUMS)}。`
const list = (writer: Writer): string[] => Array.from({ length: writer.between(1, 3) }, () => work(writer))

/** Both sides do one thing to the same lines, each in its own way. */
function rivals<T>(
  base: string[],
  [own, other]: [T, T],
  edit: (line: string, way: T, index: number) => string,
): Encounter {
  const [ours = [], theirs = []] = [own, other].map((way) =>
    base.map((line, index) => edit(line, way, index)),
  )
  return { base, ours, theirs }
}

const ENCOUNTERS: Record<string, (writer: Writer) => Encounter> = {
  untouched: (writer) => {
    const base = [item(writer), item(writer)]
    return { base, ours: base, theirs: base, merged: base }
  },
  numbers: (writer) =>
    rivals(list(writer), two(writer, LABELS), (line, label, index) => label(index + 1) + line),
  stops: (writer) => rivals(list(writer), two(writer, ['。', '；', '！']), (line, stop) => line + stop),
  quotes: (writer) =>
    rivals([item(writer)], two(writer, QUOTES), (line, [open, close]) =>
      line.replace(/(?<=参加).{4}/u, `${open}$&${close}`),
    ),
  notes: (writer) =>
    rivals(
      [`${work(writer)}，由${writer.oneOf(OWNERS)}牵头。`],
      two(writer, ['王', '组长：李', '3人']),
      (line, note) => line.replace('牵头', `（${note}）牵头`),
    ),
  commas: (writer) =>
    rivals(
      [`${writer.oneOf(VERBS)}“${writer.oneOf(EVENTS)}”活动。`],
      two(writer, ['，”', '”，']),
      (line, ending) => line.replace('”', ending),
    ),
  clauses: (writer) => {
    const [line, own, other] = [
      work(writer),
      `，预算${writer.oneOf(SUMS)}`,
      `，由${writer.oneOf(OWNERS)}负责`,
    ]
    const [base, ours, theirs] = [[`${line}。`], [`${line}${own}。`], [`${line}${other}。`]]
    return { base, ours, theirs, merged: [`${line}${other}${own}。`] }
  },
  sameItem: (writer) => {
    const [old, proposal, [own, other]] = [item(writer), work(writer), two(writer, SUMS)]
    const ours = `${proposal.replace('参加', writer.oneOf(['参加', '参加全校', '分批参加']))}，预算${own}。`
    const theirs = `${writer.oneOf(VERBS)}${proposal.slice(2)}，${writer.oneOf(['预算', '经费'])}${other}。`
    return { base: [old], ours: [old, ours], theirs: [old, theirs], both: [old, theirs, ours] }
  },
  twoItems: (writer) => {
    const [old, [own, other]] = [item(writer), two(writer, EVENTS)]
    const ours = item(writer, own)
    const theirs = ours.replace(own, other)
    return { base: [old], ours: [old, ours], theirs: [old, theirs], merged: [old, theirs, ours] }
  },
  quotation: (writer) => {
    const [before, after] = two(writer, writer.oneOf([SUMS, EVENTS, OWNERS]))
    const ending = writer.oneOf(['。', '，请各位委员知悉。'])
    const [old, fresh] = [`本年度的安排是${before}${ending}`, `本年度的安排是${after}${ending}`]
    const quote = writer.oneOf([`去年的安排是${before}，已经落实。`, `上一年曾经定为${before}。`])
    const [one, other] = two(writer, [[fresh], [fresh, quote]])
    return { base: [old], ours: one, theirs: other, merged: [fresh, quote] }
  },
}

const SECTIONS = '一二三四五六'
const heading = (index: number): string => `\f第${SECTIONS.charAt(index)}部分`

const sectionsOf = (doc: Y.Doc): string[] =>
  linesOf(doc)
    .join('\n')
    .split(/\f.*/u)
    .slice(1)
    .map((text) => text.trim())

export type EncounterOutcome = {
  /** Sections with a wrong result, or with other questions than the one that is due. */
  faults: string[]
  /** Sections that have a question although both edits can hold. */
  needless: string[]
}

export function runEncounters(seed: number, merge: Merge): EncounterOutcome {
  const writer = new Writer(seed)
  const scenes = Array.from(SECTIONS, () => writer.oneOf(Object.values(ENCOUNTERS))(writer))
  const text = (side: 'ours' | 'theirs', edited: number): string[] =>
    scenes.flatMap((scene, index) => [heading(index), ...scene[index < edited ? side : 'base']])
  const base = typed(1, fork(1), text('ours', 0))
  // One section at a time, so that no line is taken for an equal one of another section.
  const replica = (clientID: number, side: 'ours' | 'theirs'): Y.Doc =>
    scenes.reduce((own, _, index) => typed(clientID, own, text(side, index + 1)), base)
  const { doc, conflicts } = merge(base, replica(3, 'ours'), replica(2, 'theirs'))
  const result = sectionsOf(doc)
  const choose = (conflict: Conflict | null): string[] => {
    const copy = fork(9, doc)
    if (conflict !== null) applyChoice(copy, conflict, 'ours')
    return sectionsOf(copy)
  }
  const choices = conflicts.map((conflict) => ({
    ours: choose(conflict),
    both: choose(keepingBoth(conflict)),
  }))
  const outcome: EncounterOutcome = { faults: [], needless: [] }
  for (const [index, scene] of scenes.entries()) {
    const asked = choices.filter(({ ours }) => ours[index] !== result[index])
    const seen = [result[index], ...asked.map(({ ours }) => ours[index])]
    if (scene.both !== undefined) seen.push(asked[0]?.both[index])
    const due = scene.merged
      ? [scene.merged]
      : [scene.theirs, scene.ours, ...(scene.both ? [scene.both] : [])]
    if (seen.join('|') === due.map((lines) => lines.join('\n')).join('|')) continue
    outcome[scene.merged && asked.length > 0 ? 'needless' : 'faults'].push(JSON.stringify({ ...scene, seen }))
  }
  return outcome
}
