/** Worker jobs that edit for a program. Operations are written to the text as it was read, and from there to today's. */
import * as Y from 'yjs'
import { CurrentText } from '#shared/documents/review/currentText.ts'
import { isOversized } from '#shared/documents/review/draft.ts'
import { hashId } from '#shared/documents/review/stamp.ts'
import { exceedsEventSize, suggestionsFor } from '#shared/documents/review/suggest.ts'
import { hashOf } from '#shared/plan/lib/hash.ts'
import { BlockId, type EventId } from '#shared/plan/ids.ts'
import { PlanEventBody } from '#shared/record/events.ts'
import type { BodyOf } from '#shared/record/subject.ts'
import { takeBackAll } from '#shared/record/takingBack.ts'
import { keepingPositions } from '#shared/text/carryPositions.ts'
import { blocksOfDoc } from '#shared/text/fromDoc.ts'
import { readTree } from '#shared/text/merge/tree.ts'
import { FRONT } from '#shared/text/schema.ts'
import { applyToDoc } from '#shared/writing/doc/applyToDoc.ts'
import type { StoredSuggestion } from '#shared/writing/merge/accept.ts'
import { type ChangeClash, mergeChange } from '#shared/writing/merge/mergeChange.ts'
import { takeBackSuggestion } from '#shared/writing/merge/takeBack.ts'
import { blocksNamedBy, type OperationRequest } from '#shared/writing/requests/operationSchema.ts'
import { type OperationFault, writeRequests } from '#shared/writing/requests/request.ts'
import { keepingPeriod } from '#shared/writing/period.ts'
import { decode, type EncodedText } from '../../store/text/textJobs.ts'

export type Request = {
  /** Identifies the request, so that a repeat makes the same ids. */
  key: string
  operations: readonly OperationRequest[]
  /** The text that the caller read. */
  base: EncodedText
  /** Null if that is still the current one. */
  current: EncodedText | null
}

export type Wrong = { kind: 'wrong'; faults: OperationFault[] }

/** Block ids that are the same for a repeat. */
function idsFor({ key }: Request): () => BlockId {
  let count = 0
  return () => BlockId.parse(`p${hashId(key, count++).slice(0, 11)}`)
}

const hasClient = (doc: Y.Doc, client: number): boolean => Y.getState(doc.store, client) > 0

/** The request's own Yjs client id. A later text has that client only if the request was applied. */
function clientOf(key: string, base: Y.Doc): number {
  for (let attempt = 0; ; attempt++) {
    const client = hashOf(hashId(key, 'client', attempt))
    if (!hasClient(base, client)) return client
  }
}

/** `vector` is the text's state vector with the update. */
export type Edit = { update: Uint8Array; vector: Uint8Array }

/** What `write` does to `doc`, under this client id, with the period and the comments' positions. Null if nothing. */
function editOf(doc: Y.Doc, client: number, write: () => void): Edit | null {
  let update = null as Uint8Array | null
  doc.clientID = client
  doc.once('update', (made: Uint8Array) => (update = made))
  doc.transact(({ deleteSet }) => {
    keepingPositions(doc, () => keepingPeriod(doc, write))
    if (deleteSet.clients.size === 0 || hasClient(doc, client)) return
    // Deletions carry no client id, so a key that is set and deleted at once leaves it in the text.
    doc.getMap(FRONT).set('request', true)
    doc.getMap(FRONT).delete('request')
  })
  return update && { update, vector: Y.encodeStateVector(doc) }
}

export type Edited = Wrong | { kind: 'clash'; clashes: ChangeClash[] } | { kind: 'edited'; edit: Edit | null }

export function edit(request: Request): Edited {
  const base = decode(request.base)
  const current = request.current === null ? base : decode(request.current)
  const client = clientOf(request.key, base)
  if (hasClient(current, client)) return { kind: 'edited', edit: null }
  const newId = idsFor(request)
  const written = writeRequests(blocksOfDoc(base), request.operations, newId)
  if ('faults' in written) return { kind: 'wrong', ...written }
  let clashes: ChangeClash[] = []
  const made = editOf(current, client, () => {
    if (current === base) applyToDoc(current, written.change, newId)
    else clashes = mergeChange(base, current, written.change, newId)
  })
  return clashes.length > 0 ? { kind: 'clash', clashes } : { kind: 'edited', edit: made }
}

type TakingBack = { text: EncodedText; wordings: (StoredSuggestion & { id: EventId })[] }

/** `taken` are the wordings that the text is without after the edit. */
export function takeBack({ text, wordings }: TakingBack): { taken: EventId[]; edit: Edit | null } {
  const doc = decode(text)
  let taken: EventId[] = []
  const made = editOf(doc, doc.clientID, () => {
    taken = takeBackAll(wordings, (one) => takeBackSuggestion(doc, one)).map(({ id }) => id)
  })
  return { taken, edit: made }
}

/** The named blocks that differ between two texts. */
function changedBlocks(base: Y.Doc, current: Y.Doc, { operations }: Request): BlockId[] {
  const [before, after] = [base, current].map(
    (doc) =>
      new Map(blocksOfDoc(doc).blocks.map(({ id, text, months }) => [id, JSON.stringify([text, months])])),
  )
  return [...new Set(operations.flatMap(blocksNamedBy))].filter((id) => before?.get(id) !== after?.get(id))
}

export type Suggestions =
  | Wrong
  | { kind: 'clash'; clashes: ChangeClash[] }
  | { kind: 'moved-on'; blocks: BlockId[] }
  | { kind: 'too-large' }
  | { kind: 'comments'; bodies: BodyOf<'comment'>[] }

type Suggesting = Request & {
  seesHistory: boolean
  /** The other fields of each comment. */
  fields: Pick<BodyOf<'comment'>, 'text' | 'internal' | 'guests'>
}

export function suggest(request: Suggesting): Suggestions {
  const today = request.current ?? request.base
  const current = decode(today)
  // A suggestion quotes its base, so for somebody who may not read earlier texts it is made on today's.
  if (request.current !== null && !request.seesHistory) {
    const blocks = changedBlocks(decode(request.base), current, request)
    if (blocks.length > 0) return { kind: 'moved-on', blocks }
  }
  const doc = decode(request.seesHistory ? request.base : today)
  const base = readTree(doc).body
  const newId = idsFor(request)
  const written = writeRequests(blocksOfDoc(doc), request.operations, newId, { isWordsOnly: true })
  if ('faults' in written) return { kind: 'wrong', ...written }
  applyToDoc(doc, written.change, newId)
  if (isOversized({ id: request.key, base, doc })) return { kind: 'too-large' }
  const bodies = suggestionsFor(
    new CurrentText(current),
    base,
    readTree(doc).body,
    written.change.decisions,
  ).map(
    ({ content, contested }) =>
      PlanEventBody.parse({
        kind: 'comment',
        ...request.fields,
        ...content,
        fromDraft: contested ? { contested } : {},
      }) as BodyOf<'comment'>,
  )
  if (request.current !== null && request.seesHistory) {
    // A card marks a clash of words. One that shows only in the rows would pass for a sound suggestion.
    const clashes = mergeChange(decode(request.base), current, written.change, newId)
    const isMarked = bodies.some(({ fromDraft }) => fromDraft?.contested)
    if (clashes.length > 0 && !isMarked) return { kind: 'clash', clashes }
  }
  return bodies.some(exceedsEventSize) ? { kind: 'too-large' } : { kind: 'comments', bodies }
}
