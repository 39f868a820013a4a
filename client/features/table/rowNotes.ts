/** The open comments, conflicts and contradictions of each row. */
import { useDeferredValue, useMemo, useSyncExternalStore } from 'react'
import type * as Y from 'yjs'
import type { BlockId, EventId } from '#shared/plan/ids.ts'
import type { Contradiction } from '#shared/reading/proofreading/contradictions/contradictions.ts'
import { anchorOn, type ResolvedAnchor } from '#shared/text/anchors.ts'
import type { Anchor } from '#shared/text/anchorSchema.ts'
import { passagesOfDoc } from '#shared/text/passages.ts'
import type { Commenting } from '../../editor/comments/commenting.ts'
import type { TypedPlanState } from '../../editor/readings/typedPlan.ts'
import { createObservable } from '../../lib/observable.ts'
import type { PlanSession } from '../../sync/planSession.ts'
import { contradictionsIn } from '../check/contradictions.ts'
import { type ShownRow, tableOf } from './rows.ts'

export type RowNotes = { threads: EventId[]; hasConflict: boolean }

const NO_PLACES = createObservable<ReadonlyMap<string, ResolvedAnchor>>(new Map())

/** Where a quote stands in its block, or -1. A frozen plan's offsets are those of the whole text. */
const startIn = (text: string, quote: string, start = 0): number =>
  text.startsWith(quote, start) ? start : text.indexOf(quote)

/** By row key. In a table of the text, an entry has the notes of the other cells of its row too. */
export function useRowNotes(
  typed: TypedPlanState,
  { journal, conflicts: conflictStore }: PlanSession,
  commenting: Commenting | undefined,
): ReadonlyMap<string, RowNotes> {
  const { subscribe, get } = commenting?.places ?? NO_PLACES
  const places = useSyncExternalStore(subscribe, get)
  const threads = useSyncExternalStore(journal.threads.subscribe, journal.threads.get)
  const conflicts = useSyncExternalStore(conflictStore.subscribe, conflictStore.get)
  return useMemo(() => {
    const notes = new Map<string, RowNotes>()
    if (commenting === undefined || places.size + conflicts.length === 0) return notes
    const lines = new Map(typed.blocks.map(({ id, cell }) => [id, cell ? `${cell.table} ${cell.row}` : id]))
    const texts = new Map(typed.blocks.map(({ id, text }) => [id, text]))
    const byLine = Map.groupBy(tableOf(typed).rows, ({ block }) => lines.get(block))
    const rowsAt = (block: BlockId | null) => (block === null ? [] : (byLine.get(lines.get(block)) ?? []))
    const notesOf = ({ key }: ShownRow): RowNotes => {
      const own = notes.get(key) ?? { threads: [], hasConflict: false }
      notes.set(key, own)
      return own
    }
    for (const { block } of conflicts) for (const row of rowsAt(block)) notesOf(row).hasConflict = true
    for (const { id, resolved } of threads) {
      const place = places.get(id)
      if (resolved || place?.kind !== 'range') continue
      const rows = rowsAt(place.block)
      const { from, to } = place
      const touched = rows.filter(({ block, entry }) => {
        const start = block === place.block ? startIn(texts.get(block) ?? '', entry.quote, entry.start) : -1
        const end = start + entry.quote.length
        return start >= 0 && from.offset < end && (start < to.offset || to.passage > from.passage)
      })
      // A comment on a tail, or on another cell, touches no entry's own words.
      const isOfAll = rows.length === 1 || rows.every(({ block }) => block !== place.block)
      for (const row of isOfAll ? rows : touched) notesOf(row).threads.push(id)
    }
    return notes
  }, [typed, places, threads, conflicts, commenting])
}

/** By row key, for those who can edit. The search goes through the whole plan, so it waits until an edit is drawn. */
export function useContradictions(
  current: TypedPlanState,
  members: readonly string[],
  editable: boolean,
): ReadonlyMap<string | undefined, readonly Contradiction[]> {
  const typed = useDeferredValue<TypedPlanState | null>(current, null)
  return useMemo(() => {
    if (typed === null || !editable) return new Map()
    const keys = new Map(tableOf(typed).rows.map(({ entry, key }) => [entry, key]))
    return Map.groupBy(contradictionsIn(typed, members), ({ entry }) => keys.get(entry))
  }, [typed, members, editable])
}

/** An anchor on a row's words, or on its block if those run over several paragraphs. */
export function anchorOnRow(doc: Y.Doc, { block, entry, span }: ShownRow): Anchor | null {
  const text = passagesOfDoc(doc)
  const own = [...text.passages.entries()].filter(([, one]) => one.block === block && one.text !== '')
  const quote = entry?.quote ?? own[0]?.[1].text.slice(span?.start, span?.end) ?? ''
  const [passage, { text: words } = { text: '' }] =
    own.find(([, one]) => one.text.includes(quote)) ?? own[0] ?? []
  if (passage === undefined) return null
  const start = startIn(words, quote, entry?.start)
  const [from, to] = start < 0 ? [0, words.length] : [start, start + quote.length]
  return anchorOn(text, { from: { passage, offset: from }, to: { passage, offset: to } })
}
