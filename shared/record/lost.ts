/** Events that a device holds and the server has lost, after a restore or a recovery (RULES J13). */
import { z } from 'zod'
import type { FileHash } from '#shared/plan/files/file.ts'
import { EventId, UserId } from '#shared/plan/ids.ts'
import { rulesOf } from './decide.ts'
import { erasureIn } from './entries.ts'
import { erasableItems } from './erasable.ts'
import { knownEvents, parsedEvents, PlanEventBody, type RawEvent } from './events.ts'
import { filesAt } from './fieldPaths.ts'
import { ErasedVersions, LostFacts } from './lostSummary.ts'
import { RowEvent } from './progress/events.ts'
import type { EventKind } from './subjects.ts'

/** The latest time that a `Date` can hold. */
const MAX_TIME = 8.64e15

export const LostEvent = z.object({
  id: EventId,
  author: UserId,
  at: z.number().min(0).max(MAX_TIME),
  body: PlanEventBody,
  versions: ErasedVersions.optional(),
  /** Proves the body to a recovered record that has only the event's stamp. */
  salt: z.string().max(100).optional(),
})
export type LostEvent = z.infer<typeof LostEvent>

/** Changes to the tracking list, which say what reports refer to and how they add up. Every writer may make them. */
const TRACKING: ReadonlySet<string> = new Set(RowEvent.options.map(({ shape }) => shape.kind.value))

export const isTrackingChange = (kind: string): boolean => TRACKING.has(kind)

/** A person's own words and reports. Anything else may be a decision, which only people repeat. */
const RESENT: ReadonlySet<EventKind> = new Set([
  'comment',
  'reply',
  'comment-edited',
  'thread-opened',
  'progress-reported',
  'work-ticked',
  'report-corrected',
  'report-withdrawn',
  'files-shared',
] as const)

/** These come by themselves, with a visit or with another event. */
const AUTOMATIC: ReadonlySet<EventKind> = new Set([
  'consultation-read',
  'consultation-joined',
  'year-started',
  'remainder',
] as const)

export const isResentBy = (user: UserId, { author, body }: LostEvent): boolean =>
  author === user && (RESENT.has(body.kind) || isTrackingChange(body.kind))

function rowsOf(body: PlanEventBody): string[] {
  if ('content' in body) return [body.content.work ?? [], body.content.goal ?? []].flat()
  if (body.kind === 'work-ticked') return body.done.map(({ work }) => work)
  return 'row' in body ? [body.row] : []
}

export function lostFactsOf(body: PlanEventBody): LostFacts {
  const rows = rowsOf(body)
  const fields = 'content' in body ? body.content : body.kind === 'row-added' ? body.goal : body
  return { ...LostFacts.safeParse(fields).data, ...(rows.length > 0 && { rows }) }
}

export function attachedFiles({ body }: Pick<LostEvent, 'body'>): FileHash[] {
  const erasable = rulesOf(body.kind)?.erasable
  return typeof erasable === 'object' ? filesAt(body, erasable.files).map(({ hash }) => hash) : []
}

/** The server also appends an `erase` for a comment's edits, and for the originals of a remainder. */
const isAutomatic = (body: PlanEventBody): boolean =>
  AUTOMATIC.has(body.kind) ||
  (body.kind === 'erase' && body.of !== undefined && rulesOf(body.of)?.erasable !== true)

/** The authors of the events that a journal has or has erased. A recovered one may have a stamp whose body no file held. */
export function presentAuthors(journal: readonly RawEvent[]): Map<EventId, UserId> {
  const erased = new Set(journal.map((event) => erasureIn(event)?.event))
  return new Map(
    journal
      .filter(({ id, body, withheld }) => body !== null || withheld || erased.has(id))
      .map(({ id, author }) => [id, author]),
  )
}

/** Tells whether a journal has an event. A change to the tracking list may have returned under a colleague's name. */
export function presenceIn(
  journal: readonly RawEvent[],
): (event: { id: EventId; author: UserId | null; kind: string }) => boolean {
  const authors = presentAuthors(journal)
  const kinds = new Map<EventId, string | undefined>(
    knownEvents(journal).map(({ id, body }) => [id, body?.kind]),
  )
  return ({ id, author, kind }) =>
    authors.get(id) === author || (isTrackingChange(kind) && kinds.get(id) === kind)
}

/**
 * The events of a device's journal that the server's lacks, in order. An erased or withheld body leaves nothing to
 * keep, and only an erasure's own event counts as one.
 */
export function findLost(held: readonly RawEvent[], current: readonly RawEvent[]): LostEvent[] {
  const isPresent = presenceIn(current)
  const events = parsedEvents(held.map(({ standIn: _standIn, ...event }) => event))
  const items = erasableItems(events)
  const seqs = new Map(events.map(({ id, seq }) => [id, seq]))
  const narrowed = new Set(
    events.flatMap(({ body }) =>
      body?.kind === 'files-shared' && body.audience === 'writers' ? body.reports : [],
    ),
  )
  return events.flatMap(({ seq, id, author, at, body, salt }): LostEvent[] => {
    // Anybody can post under a lost event's id.
    if (body === null || isPresent({ id, author, kind: body.kind }) || isAutomatic(body)) return []
    // The chair's narrowing is not sent again with the report, whose files must not reach more people.
    if ('content' in body && narrowed.has('report' in body ? body.report : id))
      return [{ id, author, at, body: { ...body, content: { ...body.content, audience: 'writers' } } }]
    if (body.kind !== 'content-erased') return [{ id, author, at, body, salt: salt ?? undefined }]
    const ids = items.get(body.item)?.versions.map((version) => version.id) ?? []
    return [{ id, author, at, body, versions: ids.filter((one) => (seqs.get(one) ?? 0) < seq) }]
  })
}
