/** Random cases of members who edit one plan's table apart. A case depends only on its mode, layout and seed. */
import { Writer as Random } from '../merge/words.ts'
import { anyBase, type Base, LAYOUTS } from './base.ts'
import { type Counted, type Fault, type Judged, judgeMerge, judgeSuggestions, kindsOf } from './judge.ts'
import { type Edit, edited, startOf, type Version } from './member.ts'
import { shuffled } from './plans.ts'
import { type Draw, randomEdit } from './randomEdit.ts'
import { EN, ZH } from './words.ts'

/** Two members; three, of whom two return in turn; or a member, and a suggestion that is accepted after her edits. */
export const MODES = ['pair', 'triple', 'late'] as const
export type Mode = (typeof MODES)[number]

export type Case = {
  mode: Mode
  layout: string
  seed: number
  base: Base
  /** In the order in which they reach the server. */
  members: Version[]
  steps: Judged[]
  faults: Fault[]
  /** Edits that were left out because the writer did not do what was meant. */
  miswritten: number
}

const TRIES_PER_EDIT = 4
const isSuggesting = (mode: Mode, member: number): boolean => mode === 'late' && member === 1

/** One row, the rows of its block, its neighbours, or none. */
function anyFocus(random: Random, { view, names }: Base): string[] {
  const ids = [...view.keys()].filter((id) => names.some((name) => name.id === id))
  const at = random.between(0, ids.length - 1)
  const blockOf = (id = ''): string | undefined => view.get(id)?.ref?.block
  const block = ids.filter((id) => blockOf(id) === blockOf(ids[at]))
  const near = ids.slice(Math.max(0, at - 1), at + 2)
  return random.oneOf([ids.slice(at, at + 1), block.length > 1 ? block : near, near, []])
}

function judged(
  mode: Mode,
  base: Base,
  [first, ...others]: readonly Version[],
): Pick<Case, 'steps' | 'faults'> {
  const steps: Judged[] = []
  for (const member of others) {
    const theirs = steps.at(-1)?.result ?? first
    // After a wrong result, nothing says what the next merge should give.
    if (theirs === undefined || steps.some(({ faults }) => faults.some(({ kind }) => kind === 'wrong'))) break
    steps.push((mode === 'late' ? judgeSuggestions : judgeMerge)(base, member, theirs, steps.at(-1)?.cards))
  }
  return { steps, faults: steps.flatMap(({ faults }) => faults) }
}

/** Each makes one to five random edits. Without a `focus`, most cases get one, so that the edits meet. */
export function membersOf(
  mode: Mode,
  base: Base,
  random: Random,
  focus?: string[],
): Pick<Case, 'members' | 'miswritten'> {
  const words = base.text.plan.lang === 'en' ? EN : ZH
  const unused = words.newNames.filter((name) => !base.text.blocks.some(({ text }) => text.includes(name)))
  const draw: Draw = {
    random,
    words,
    newNames: shuffled(random, unused),
    remarks: shuffled(random, words.remarks),
    focus: focus ?? anyFocus(random, base),
  }
  let miswritten = 0
  // Yjs orders concurrent insertions by client id, so each order occurs.
  const members = shuffled(random, mode === 'triple' ? [2, 3, 4] : [2, 3]).map((client, at) => {
    let version = startOf(base, client)
    const count = random.between(1, 5)
    for (let tries = count * TRIES_PER_EDIT + 4; tries > 0 && version.edits.length < count; tries--) {
      const edit = randomEdit(draw, version)
      const next = edit ? edited(base, version, edit, isSuggesting(mode, at)) : 'refused'
      if (typeof next !== 'string') version = next
      else if (next === 'miswritten') miswritten++
    }
    return version
  })
  return { members, miswritten }
}

export function runCase(mode: Mode, seed: number, layout = LAYOUTS[seed % LAYOUTS.length] ?? ''): Case {
  const random = new Random(seed)
  const base = anyBase(layout, random)
  const { members, miswritten } = membersOf(mode, base, random)
  return { mode, layout, seed, base, members, miswritten, ...judged(mode, base, members) }
}

function replayed(
  { base, mode }: Case,
  member: number,
  client: number,
  edits: readonly Edit[],
): Version | null {
  let version = startOf(base, client)
  for (const edit of edits) {
    const next = edited(base, version, edit, isSuggesting(mode, member))
    if (typeof next === 'string') return null
    version = next
  }
  return version
}

/** The case without the edits that this kind of fault does not need. */
export function cutDown(whole: Case, kind: Counted): Case {
  for (const [at, { doc, edits }] of whole.members.entries())
    for (const index of edits.keys()) {
      const version = replayed(whole, at, doc.clientID, edits.toSpliced(index, 1))
      if (version === null) continue
      const members = whole.members.with(at, version)
      const smaller = { ...whole, members, ...judged(whole.mode, whole.base, members) }
      if (smaller.faults.flatMap(kindsOf).includes(kind)) return cutDown(smaller, kind)
    }
  return whole
}
