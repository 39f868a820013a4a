/**
 * The part of a plan's state that says who erased what, and which files are still attached. What can be erased is in
 * erasable.ts, and remainders.ts keeps the fields that were not erased.
 */
import { z } from 'zod'
import { FileHash } from '#shared/plan/files/file.ts'
import { EventId, type UserId } from '#shared/plan/ids.ts'
import { hasKind } from './entries.ts'
import { filesAt } from './fieldPaths.ts'
import { Audience } from './progress/events.ts'
import { Remainder } from './remainders.ts'
import type { Subject } from './subject.ts'

export const MAX_ERASED_AT_ONCE = 1_000

/** Erases text fields and files from every version of an item (see erasable.ts). */
export const ContentErased = z.object({
  kind: z.literal('content-erased'),
  item: z.string().min(1).max(200),
  fields: z.array(z.string().max(100)).max(20),
  /** The hashes stay in the record, so that devices know which files to drop. */
  files: z.array(FileHash).max(MAX_ERASED_AT_ONCE),
  /** Set by the server: the kind of the item's first event. */
  of: z.string().max(100).optional(),
})

/** Changes who may see the files that these progress reports attach. */
const FilesShared = z.object({
  kind: z.literal('files-shared'),
  reports: z.array(EventId).min(1).max(MAX_ERASED_AT_ONCE),
  audience: Audience,
})

const ErasureEvent = z.discriminatedUnion('kind', [ContentErased, Remainder, FilesShared])

/** One person's act of erasing. `of` is the kind of the event, once the server has named it. */
export type Erasure = {
  id: EventId
  by: UserId
  at: number | null
  of: string | undefined
  /** Null if the whole event was erased. */
  parts: { hasText: boolean; files: readonly FileHash[] } | null
}

export type Erasures = {
  log: readonly Erasure[]
  /** The files that any event attaches, including corrected and withdrawn ones. */
  attached: ReadonlySet<FileHash>
}

/** The files that these events erase. Accepts bodies of unknown kinds. */
export const erasedFiles = (events: readonly { body: unknown }[]): FileHash[] =>
  events.flatMap(({ body }) =>
    hasKind(body, 'content-erased') ? (ContentErased.safeParse(body).data?.files ?? []) : [],
  )

/** Whether a file was erased, and no remaining event attaches it. */
export const wasFileErased = ({ log, attached }: Erasures, hash: FileHash): boolean =>
  !attached.has(hash) && log.some(({ parts }) => parts?.files.includes(hash))

/** Erasing, and changing who sees attachments, are allowed at every stage. */
export const erasures: Subject<Erasures, typeof ErasureEvent> = {
  schema: ErasureEvent,
  initial: { log: [], attached: new Set() },
  kinds: {
    // The state lacks an item's earlier versions, so a server hook checks against the journal who may erase it.
    'content-erased': {
      decide: (_state, { body }) =>
        body.fields.length + body.files.length > 0
          ? null
          : { field: 'body.fields', reason: 'Expected at least one field or file to erase' },
    },
    remainder: { decide: () => null, serverOnly: true, erasable: 'by-server' },
    'files-shared': {
      decide({ progress }, { author, role, body }) {
        const reports = body.reports.map((id) => progress.reports.get(id))
        if (reports.includes(undefined)) return 'not-found'
        // A chair may hide anybody's files, but only their author may show them to more people.
        const isNarrowing = role === 'chair' && body.audience === 'writers'
        return isNarrowing || reports.every((report) => report?.author === author) ? null : 'not-allowed'
      },
    },
  },
  reduce({ erasures: { log, attached }, progress }, { id, author, at, body }, rulesOf) {
    if (body === null) return
    // Any kind of event can attach files, in the fields that its rules name.
    const erasable = rulesOf(body.kind)?.erasable
    if (typeof erasable === 'object') for (const { hash } of filesAt(body, erasable.files)) attached.add(hash)
    switch (body.kind) {
      case 'erase':
        // The server erases other kinds only as a part of another erasure, which is in the log already.
        if (body.of === undefined || rulesOf(body.of)?.erasable === true)
          log.push({ id, by: author, at, of: body.of, parts: null })
        break
      case 'content-erased':
        log.push({
          id,
          by: author,
          at,
          of: body.of,
          parts: { hasText: body.fields.length > 0, files: body.files },
        })
        break
      case 'files-shared':
        for (const report of body.reports.flatMap((key) => progress.reports.get(key) ?? []))
          report.audience = body.audience
    }
  },
}
