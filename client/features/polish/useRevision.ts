import * as Y from 'yjs'
import { useEffect, useEffectEvent, useState } from 'react'
import {
  type NewVersion,
  readRevision,
  type PasteScope,
  type PastedSuggestions,
  writeVersion,
} from '#shared/documents/polish/paste.ts'
import type { Sources } from '#shared/documents/polish/sources.ts'
import type { ReviewItem } from '#shared/documents/review/review.ts'
import { type BlockDifference, difference } from '#shared/plan/compare/difference.ts'
import { readPlan } from '#shared/reading/reader/read.ts'
import { blocksWithImages } from '#shared/text/blocksWithImages.ts'
import { frontOf } from '#shared/text/fromDoc.ts'
import { collectInSlices } from '../../lib/collectInSlices.ts'
import type { PlanSession } from '../../sync/planSession.ts'
import { fieldChanges } from '../fieldChanges/fieldChanges.ts'

export type PartRevision = Omit<PastedSuggestions, 'items'> & { items: ReviewItem[] }
export type WholeRevision = NewVersion & {
  changes: BlockDifference[]
  fieldsOf: ReturnType<typeof fieldChanges>
}
type Revision = PartRevision | WholeRevision | null
type Result = { key: string; revision: Revision; error?: unknown }

/** Raise `attempt` to compare again. */
type Request = {
  text: string
  people: readonly string[]
  sources: Sources | null | undefined
  scope: PasteScope | undefined
  attempt: number
}

const PAUSE_MS = 200

async function compare(session: PlanSession, request: Request, signal: AbortSignal): Promise<Revision> {
  const snapshot = new Y.Doc()
  Y.applyUpdate(snapshot, Y.encodeStateAsUpdate(session.doc))
  const options = { ...request, sources: request.sources ?? null }
  const read = readRevision(request.text, snapshot, session.journal.state.get(), options)
  if (read === null) return null
  if (read.scope === 'part') return { ...read, items: (await collectInSlices(read.items, signal)) ?? [] }
  const before = blocksWithImages(snapshot)
  const earlier = readPlan(frontOf(snapshot), before)
  writeVersion(snapshot, read)
  const after = blocksWithImages(snapshot)
  const fieldsOf = fieldChanges(earlier, readPlan(frontOf(snapshot), after))
  return { ...read, changes: difference(before, after), fieldsOf }
}

/** Compares pasted text with the plan. Undefined while that runs, and for blank text. */
export function useRevision(session: PlanSession, request: Request): Result | undefined {
  const [result, setResult] = useState<Result>()
  const { text, sources } = request
  const key =
    text.trim() === '' || sources === undefined
      ? null
      : JSON.stringify({ ...request, sources: sources?.sheet() })
  const run = useEffectEvent((signal: AbortSignal) => compare(session, request, signal))
  useEffect(() => {
    if (key === null) return undefined
    const abort = new AbortController()
    const timer = setTimeout(() => {
      run(abort.signal).then(
        (revision) => abort.signal.aborted || setResult({ key, revision }),
        (error: unknown) => setResult({ key, revision: null, error }),
      )
    }, PAUSE_MS)
    return () => {
      clearTimeout(timer)
      abort.abort()
    }
  }, [key])
  return result?.key === key ? result : undefined
}
