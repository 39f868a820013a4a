/** Compares what a merge or a late suggestion gave with what was expected. */
import type * as Y from 'yjs'
import type { Conflict } from '#shared/text/merge/merging/conflict.ts'
import { fork } from '../merge/replicas.ts'
import { budgetSections, staleTotals, wrongNumbers } from './arithmetic.ts'
import type { Base } from './base.ts'
import { cardOf, isOnCards } from './cards.ts'
import { differences, type Expected, expectedOf } from './expected.ts'
import type { Version } from './member.ts'
import { acceptLate, chooseMine, mergeOnReturn } from './product.ts'
import { FIELDS, viewOf } from './view.ts'

/**
 * - `wrong`: a row is silently wrong: no card offers the right value, or asks whether the row is to stay.
 * - `stale`: a 小计 or 合计 is not the sum of its lines. `askedTotal`: the same, but a card asks about that total.
 * - `numbers`: rows are misnumbered.
 * - `needless`: more conflicts, or refused suggestions, than the edits call for.
 * - `lossy`: a choice loses another value, or neither gives its row the right ones. `joined`: one conflict stands for the clashes of several rows.
 * - `stuck`: Use mine does not apply without force.
 */
export const FAULTS = [
  'wrong',
  'stale',
  'askedTotal',
  'numbers',
  'needless',
  'lossy',
  'joined',
  'stuck',
] as const
export type Fault = { kind: (typeof FAULTS)[number]; detail: string; isHidden?: true }

/** A lossy choice also counts as `hidden` if no card shows the value that it loses. */
export const COUNTED = [...FAULTS, 'hidden'] as const
export type Counted = (typeof COUNTED)[number]

export const kindsOf = ({ kind, isHidden }: Fault): Counted[] => (isHidden ? [kind, 'hidden'] : [kind])

export type Judged = {
  result: Version
  faults: Fault[]
  clashes: number
  /** The conflicts or refusals, and the text after Use mine. */
  questions: string[]
  /** The cards that are open in `result`, those of earlier merges included. */
  cards: string[]
  mine?: Version
}

const faultsOf = (kind: Fault['kind'], details: Iterable<string>, when = ''): Fault[] =>
  Array.from(details, (detail) => ({ kind, detail: when + detail }))

function versionOf(base: Base, doc: Y.Doc, ours: Version, theirs: Version): Version {
  const [text, names] = [base.read(doc), [...new Set([...theirs.names, ...ours.names])]]
  return { doc, text, names, view: viewOf(text, names), edits: [...theirs.edits, ...ours.edits] }
}

/** Only what was right for both members is charged to the merge. */
function arithmeticFaults(
  result: Version,
  sides: readonly Version[],
  conflicts: readonly Conflict[] = [],
  when = '',
): Fault[] {
  const ifNew = (check: (version: Version) => string[]): string[] => {
    const found = check(result)
    return found.length > 0 && sides.some((side) => check(side).length > 0) ? [] : found
  }
  const stale = ifNew(({ text, view }) => staleTotals(text.blocks, view))
  const asked = conflicts.flatMap(({ block, theirs }) => (block && theirs !== '' ? block : []))
  const silent = staleTotals(result.text.blocks, result.view, asked)
  const doubled = ifNew(({ text }) => (budgetSections(text.blocks) > 1 ? ['two budget sections'] : []))
  return [
    ...faultsOf('wrong', doubled, when),
    ...faultsOf(
      'stale',
      stale.filter((total) => silent.includes(total)),
      when,
    ),
    ...faultsOf(
      'askedTotal',
      stale.filter((total) => !silent.includes(total)),
      when,
    ),
    ...faultsOf(
      'numbers',
      ifNew(({ text }) => wrongNumbers(text.blocks)),
      when,
    ),
  ]
}

const clashKeys = ({ clashes }: Expected): string[] =>
  clashes.map(({ id, field }) => (field === null ? id : `${id}: ${field}`))

const unasked = (expected: Expected): Fault[] =>
  faultsOf('wrong', clashKeys(expected), 'nobody is asked about ')

/** What a key of `differences` names: a row's field, or whether the row is there. */
function valueAt({ view }: Version, key: string): string | boolean | undefined {
  const [id = '', part] = key.split(': ')
  const field = FIELDS.find((one) => one === part)
  return field ? view.get(id)?.values[field] : view.has(id)
}

/** `openCards` are those of the merges that gave `theirs`. A value that waits in one of them is not hidden. */
export function judgeMerge(base: Base, ours: Version, theirs: Version, openCards: string[] = []): Judged {
  const { doc, conflicts } = mergeOnReturn(base.doc, ours.doc, theirs.doc)
  const askedSums = new Set(conflicts.flatMap(({ sums, block }) => (sums ? [block] : [])))
  const expected = expectedOf(base.view, ours, theirs, askedSums)
  const result = versionOf(base, doc, ours, theirs)
  const kept = differences(expected, 'theirs', result)
  const faults = arithmeticFaults(result, [ours, theirs], conflicts)
  const judged = {
    result,
    faults,
    clashes: expected.clashes.length,
    cards: [...openCards, ...conflicts.map((conflict) => cardOf(doc, conflict))],
    questions: conflicts.map(
      (one) => `${one.kind} ${one.field ?? ''}: “${one.base}” → theirs “${one.theirs}”, ours “${one.ours}”`,
    ),
  }
  if (conflicts.length === 0) {
    faults.push(...faultsOf('wrong', kept.values()), ...unasked(expected))
    return judged
  }

  const chosen = fork(300, doc)
  for (const conflict of conflicts) {
    const outcome = chooseMine(chosen, conflict)
    if (outcome === 'applied' || outcome === 'unchanged') continue
    faults.push({ kind: 'stuck', detail: `Use mine answers ${outcome}` })
    chooseMine(chosen, conflict, true)
  }
  const mine = versionOf(base, chosen, ours, theirs)
  const after = differences(expected, 'ours', mine)
  // A fair question about a move may bring its row back, or put it elsewhere.
  for (const id of expected.doubts)
    for (const found of [kept, after]) {
      if (expected.ours.get(id) === null && !clashKeys(expected).includes(id)) found.delete(id)
      found.delete(`${id}: order`)
    }
  // These cards show a whole row, which one side lacks.
  const cards = conflicts
    .flatMap((one) => (one.ours === '' || one.theirs === '' ? [one.base, one.ours, one.theirs] : []))
    .join('\n')
  const isNamed = (key: string): boolean =>
    result.names.some(({ id, word }) => key.split(/: | #/u)[0] === id && cards.includes(word))
  const shown = judged.cards
  const addLoss = (key: string, detail: string, isInNeither: boolean, isShown: boolean): void => {
    const kind = isInNeither && !isNamed(key) ? 'wrong' : 'lossy'
    faults.push({ kind, detail, ...(kind === 'lossy' && !isShown && { isHidden: true }) })
  }
  for (const [key, detail] of kept) {
    const isShown = isOnCards(shown, key, expected.theirs, result)
    // A clash that was settled in silence is no choice's loss, although another row has a conflict.
    const isUnasked =
      !isShown && clashKeys(expected).includes(key) && valueAt(result, key) === valueAt(mine, key)
    addLoss(key, isUnasked ? `nobody is asked, ${detail}` : detail, after.has(key) || isUnasked, isShown)
  }
  for (const [key, detail] of after)
    if (!kept.has(key))
      addLoss(
        key,
        `after Use mine, ${detail}`,
        clashKeys(expected).includes(key),
        isOnCards(shown, key, expected.ours, mine),
      )
  faults.push(...arithmeticFaults(mine, [ours, theirs, result], conflicts, 'after Use mine, '))
  const count = `${conflicts.length} conflicts for ${expected.clashes.length} clashes`
  if (conflicts.length > expected.clashes.length + expected.doubts.size)
    faults.push({ kind: 'needless', detail: count })
  if (conflicts.length < new Set(expected.clashes.map(({ id }) => id)).size)
    faults.push({ kind: 'joined', detail: count })
  return { ...judged, mine }
}

/** The words of a row's block and its months. */
function lineOf({ text, view }: Version, id: string): string {
  const block = text.blocks.find((one) => one.id === view.get(id)?.ref?.block)
  return block?.cell ? JSON.stringify(view.get(id)) : `${block?.months?.join()} ${block?.text}`
}

/** A refused suggestion leaves its values as the text had them. The accepted ones must still be right. */
export function judgeSuggestions(base: Base, draft: Version, theirs: Version): Judged {
  const expected = expectedOf(base.view, draft, theirs)
  const doc = fork(300, theirs.doc)
  const refusals = acceptLate(base.doc, draft.doc, doc).filter(
    ({ outcome }) => outcome !== 'applied' && outcome !== 'unchanged',
  )
  const result = versionOf(base, doc, draft, theirs)
  const found = differences(expected, 'theirs', result)
  const faults = arithmeticFaults(result, [draft, theirs])
  if (refusals.length === 0) faults.push(...faultsOf('wrong', found.values()), ...unasked(expected))
  else {
    const rows = new Map([...theirs.view].map(([id, { values }]) => [id, values]))
    const changed = differences(
      { ...expected, theirs: rows, order: [], unseen: [], cut: [] },
      'theirs',
      result,
    )
    // Some of a row's suggestions may be accepted and others not, which gives a title that nobody saw.
    // A row whose deletion is refused may take its time from a sentence above, which an accepted one has changed.
    const isInherited = (key: string): boolean => {
      const [id = '', field] = key.split(': ')
      return field === 'time' && !draft.view.has(id) && lineOf(theirs, id) === lineOf(result, id)
    }
    const isWrong = (key: string): boolean =>
      changed.has(key) && !key.endsWith(': title') && !isInherited(key)
    faults.push(
      ...faultsOf(
        'wrong',
        [...found].flatMap(([key, detail]) => (isWrong(key) ? detail : [])),
      ),
    )
    // A suggestion to delete a row may fairly answer that the row is gone.
    const isGone = draft.edits.some(
      ({ type, id }) => type === 'delete' && base.view.has(id) && !theirs.view.has(id),
    )
    if (expected.clashes.length + expected.doubts.size === 0 && !isGone)
      faults.push({ kind: 'needless', detail: `${refusals.length} refused without a clash` })
  }
  return {
    result,
    faults,
    clashes: expected.clashes.length,
    cards: [],
    questions: refusals.map((one) => JSON.stringify(one)),
  }
}
