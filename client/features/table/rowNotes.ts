/** The open comments, conflicts and questions of each row. */
import { useMemo } from 'react'
import type * as Y from 'yjs'
import type { EventId } from '#shared/plan/ids.ts'
import type { Cells } from '#shared/reading/table/cells.ts'
import { anchorOn, type ResolvedAnchor } from '#shared/text/anchors.ts'
import type { Anchor } from '#shared/text/anchorSchema.ts'
import { passagesOfDoc } from '#shared/text/passages.ts'
import type { Commenting } from '../../editor/comments/commenting.ts'
import type { TypedPlanState } from '../../editor/readings/typedPlan.ts'
import { createObservable } from '../../lib/observable.ts'
import { useObservable } from '../../lib/useObservable.ts'
import type { Journal } from '../../sync/record/journal.ts'
import type { Asked } from './review/asked.ts'
import { rowsByBlock, type ShownRow } from './rows.ts'

/** A row renders again when a field changes. Arrays are compared by their items, and all else by identity. */
export type RowNotes = {
  /** The value that the owner cell offers. */
  offeredOwner?: string
  threads?: readonly EventId[]
  hasConflict?: boolean
  /** In 建议模式, the cells of a changed row as the plan has them. Those of a new row are empty. */
  before?: Cells
  questions?: readonly Asked[]
}

/** By row key. */
export type NotesByRow = ReadonlyMap<string, RowNotes>

export function mergeNotes(...sources: readonly NotesByRow[]): NotesByRow {
  const merged = new Map<string, RowNotes>()
  for (const source of sources)
    for (const [key, notes] of source) merged.set(key, { ...merged.get(key), ...notes })
  return merged
}

const NO_PLACES = createObservable<ReadonlyMap<string, ResolvedAnchor>>(new Map())

export type OpenComment = { id: EventId; place: ResolvedAnchor }

/** The unresolved threads that have a place in the text. A private copy has none. */
export function useOpenComments(journal: Journal, commenting: Commenting | undefined): OpenComment[] {
  const places = useObservable(commenting?.places ?? NO_PLACES)
  const threads = useObservable(journal.threads)
  return useMemo(
    () =>
      threads.flatMap(({ id, resolved }) => {
        const place = places.get(id)
        return resolved || place === undefined ? [] : { id, place }
      }),
    [places, threads],
  )
}

/** Where a quote stands in its block, or -1. A frozen plan's offsets are those of the whole text. */
const startIn = (text: string, quote: string, start = 0): number =>
  text.startsWith(quote, start) ? start : text.indexOf(quote)

/** The open comments on each row. */
export function useRowNotes(typed: TypedPlanState, comments: readonly OpenComment[]): NotesByRow {
  return useMemo(() => {
    const notes = new Map<string, RowNotes>()
    if (comments.length === 0) return notes
    const texts = new Map(typed.blocks.map(({ id, text }) => [id, text]))
    const rowsAt = rowsByBlock(typed)
    for (const { id, place } of comments) {
      if (place.kind !== 'range') continue
      const rows = rowsAt(place.block)
      const { from, to } = place
      const touched = rows.filter((row) => {
        const { block } = row
        const entry = row.kind === 'cost' ? row.sum : row.entry
        const start = block === place.block ? startIn(texts.get(block) ?? '', entry.quote, entry.start) : -1
        const end = start + entry.quote.length
        return start >= 0 && from.offset < end && (start < to.offset || to.passage > from.passage)
      })
      // A comment on a tail, or on another cell, touches no entry's own words.
      const isOfAll = rows.length === 1 || rows.every(({ block }) => block !== place.block)
      for (const { key } of isOfAll ? rows : touched)
        notes.set(key, { threads: [...(notes.get(key)?.threads ?? []), id] })
    }
    return notes
  }, [typed, comments])
}

/** An anchor on a row's words, or on its block if those run over several paragraphs. */
export function anchorOnRow(doc: Y.Doc, { block, entry, sum }: ShownRow): Anchor | null {
  const text = passagesOfDoc(doc)
  const own = [...text.passages.entries()].filter(([, one]) => one.block === block && one.text !== '')
  const quote = (entry ?? sum)?.quote ?? ''
  const [passage, { text: words } = { text: '' }] =
    own.find(([, one]) => one.text.includes(quote)) ?? own[0] ?? []
  if (passage === undefined) return null
  const start = startIn(words, quote, (entry ?? sum)?.start)
  const [from, to] = start < 0 ? [0, words.length] : [start, start + quote.length]
  return anchorOn(text, { from: { passage, offset: from }, to: { passage, offset: to } })
}
