/** A change meets a later text: colleagues' random edits, and an oracle that follows unique words. */
import { expect, test } from 'vitest'
import type * as Y from 'yjs'
import { describeValue } from '#shared/text/merge/merging/conflict.ts'
import { idsOf, type Node, textOf } from '#shared/text/merge/node.ts'
import { readTree } from '#shared/text/merge/tree.ts'
import { type Scenario, scenario } from '../cases.ts'
import { edit } from './editor.ts'
import { randomEdit } from './randomEdits.ts'
import { fork } from './replicas.ts'
import { WORD, Writer } from './words.ts'

type Body = readonly Node[]
export type Edited = { doc: Y.Doc; body: Body; edits: string }

/** How the changes of some cases fared on a later text. */
export type Counts = { applied: number; refused: number }

type Property = Omit<Scenario, 'run'> & {
  run: (seed: number, counts: Counts) => Promise<void> | void
  /** Seeds with rare combinations of edits, which are run every time. */
  regressions: number[]
  /** The fault of each seed that still fails. */
  knownFaults?: Record<number, string>
  /** The share of changes that may be refused. Some must be, because both sides edit one area. */
  maxRefused?: number
}

export function property({
  regressions,
  knownFaults = {},
  maxRefused = 0.15,
  run,
  ...details
}: Property): void {
  const counts = { applied: 0, refused: 0 }
  const runAlone = (seed: number): Promise<void> | void => run(seed, { applied: 0, refused: 0 })
  scenario({
    ...details,
    run: (seed) => run(seed, counts),
    checkTotals() {
      expect(counts.applied).toBeGreaterThan(0)
      expect(counts.refused / (counts.applied + counts.refused)).toBeLessThanOrEqual(maxRefused)
    },
  })
  test.each(regressions)(`${details.title}: seed %i`, runAlone)
  for (const [seed, fault] of Object.entries(knownFaults))
    test.fails(`${fault}: seed ${seed}`, () => runAlone(Number(seed)))
}

/** Lower seeds have no cut and paste, so that those kept as regressions keep their edits. */
const FIRST_WITH_PASTES = 4000

/** A seeded plan. `edited` forks a document and edits, moves, pastes, splits, joins and deletes in it, mostly in one area. */
export function randomPlan(seed: number): {
  writer: Writer
  base: Edited
  edited: (from: Edited, count?: number) => Edited
} {
  const writer = new Writer(seed)
  const focus = writer.between(0, 99) / 100
  const plan = writer.plan(1, true)
  let client = 1
  const edited = (from: Edited, count = writer.between(1, 4)): Edited => {
    const doc = fork(++client, from.doc)
    const session = { writer, slots: new Map(), reshaped: new Set<string>(), focus, isExtended: true }
    const names: string[] = []
    edit(doc, (editor) => {
      while (names.length < count) names.push(randomEdit(editor, session).name)
    })
    if (seed < FIRST_WITH_PASTES && names.some((name) => name.startsWith('cutAndPaste')))
      return edited(from, count)
    return { doc, body: readTree(doc).body, edits: names.join(', ') }
  }
  return { writer, base: { doc: plan, body: readTree(plan).body, edits: '' }, edited }
}

export const shuffled = <T>(list: readonly T[], writer: Writer): T[] =>
  list
    .map((item) => ({ item, rank: writer.between(0, 1000) }))
    .sort((a, b) => a.rank - b.rank)
    .map(({ item }) => item)

/** A line for each block that has text, with what a reader sees of it. */
export const printBody = (body: Body): string[] =>
  body.flatMap((node) =>
    textOf(node) === ''
      ? []
      : `${node.type.slice(0, 4)}${describeValue(node.attrs['months'])} ${textOf(node).replaceAll('\n', '¶')}`,
  )

type Spot = { count: number; block: string; section: string; months: unknown; mates: string[] }

function wordsIn(body: Body): Map<string, Spot> {
  const words = new Map<string, Spot>()
  let section = ''
  for (const node of body) {
    const [block, mates] = [idsOf(node).at(-1) ?? '', textOf(node).match(WORD) ?? []]
    if (node.type === 'heading') section = block
    for (const word of mates)
      words.set(word, {
        count: (words.get(word)?.count ?? 0) + 1,
        block,
        section,
        months: node.attrs['months'],
        mates,
      })
  }
  return words
}

/** The order of the headings, or of the other blocks. */
const outlineOf = (body: Body, headings: boolean): string =>
  body.flatMap((node) => ((node.type === 'heading') === headings ? idsOf(node) : [])).join()

/**
 * What is wrong with `result`, if the change from `base` to `wanted` was applied to `current`. Words that the change
 * did not touch must all be there, once, in their section and month; its own must be there, or gone.
 */
export function changeFaults(texts: Record<'base' | 'wanted' | 'current' | 'result', Body>): string[] {
  const [base, wanted] = [wordsIn(texts.base), wordsIn(texts.wanted)]
  const [current, result] = [wordsIn(texts.current), wordsIn(texts.result)]
  const blocks = texts.base.map((node) => idsOf(node).at(-1))
  const moves =
    (key: 'section' | 'months') =>
    (word: string): boolean =>
      base.has(word) && wanted.has(word) && base.get(word)?.[key] !== wanted.get(word)?.[key]
  // A new, moved or deleted heading takes colleagues' words into another section too.
  const changesSections =
    [...base.keys()].some(moves('section')) &&
    (outlineOf(texts.base, true) !== outlineOf(texts.wanted, true) ||
      outlineOf(texts.base, false) === outlineOf(texts.wanted, false))
  const faults: string[] = []
  for (const word of new Set([...wanted.keys(), ...current.keys(), ...result.keys()])) {
    const [old, own, now, then] = [base, wanted, current, result].map((words) => words.get(word))
    const expected = old
      ? Math.max(0, (now?.count ?? 0) + (own?.count ?? 0) - old.count)
      : ((own ?? now)?.count ?? 0)
    if ((then?.count ?? 0) !== expected)
      faults.push(`${word} is there ${then?.count ?? 0} times, not ${expected}`)
    if (then === undefined || changesSections) continue
    for (const key of ['section', 'months'] as const) {
      const goesAlong = (old ? (now?.mates ?? []) : [...base.keys()]).some(moves(key))
      if (now && (old || !own) && now[key] !== then[key] && !goesAlong) faults.push(`${word} left its ${key}`)
    }
    const isNewBlock =
      own && !now && !blocks.includes(own.block) && own.mates.every((other) => !base.has(other))
    if (
      isNewBlock &&
      own.section !== then.section &&
      [...current.values()].some(({ section }) => section === own.section)
    )
      faults.push(`the new block with ${word} is outside its section`)
  }
  return faults
}

/** The faults, with the lines in which the texts differ; null if there are none. */
export function report(
  faults: readonly string[],
  texts: Record<string, Body>,
  ...edits: Edited[]
): string | null {
  if (faults.length === 0) return null
  const printed = Object.values(texts).map(printBody)
  const short = (line: string): string =>
    printed.every((lines) => lines.includes(line)) ? line.slice(0, 8) : line
  const lines = Object.keys(texts).map((name, index) => `${name}: ${printed[index]?.map(short).join(' | ')}`)
  return [faults.slice(0, 3).join('; '), edits.map((one) => one.edits).join(' / '), ...lines].join('\n')
}
