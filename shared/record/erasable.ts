import type { Attachment } from '#shared/plan/files/file.ts'
import type { UserId } from '#shared/plan/ids.ts'
import { roundsOf, wasAdopted } from './adoption/rounds.ts'
import { rulesOf } from './decide.ts'
import { filesAt, textsAt } from './fieldPaths.ts'
import type { Role } from './roles.ts'
import type { ErasableFields, EventKind, PlanEvent, SubjectEventBody } from './subject.ts'

export type ErasableVersion = PlanEvent & { body: SubjectEventBody; fields: ErasableFields }

/** Something that a person wrote, with every later version of it. `key` is the first event's id, or its `versionOf`. */
export type ErasableItem = {
  key: string
  kind: EventKind
  /** Erased with an `erase` event; otherwise field by field, with `content-erased`. */
  isWhole: boolean
  versions: ErasableVersion[]
}

const REMARK: ErasableFields = {
  text: ['text', 'suggestion'],
  versionOf: (body) => (body.kind === 'comment-edited' ? body.event : undefined),
}

/** By key, oldest first. `events` are a whole journal, as `knownEvents` gives it. */
export function erasableItems(events: readonly PlanEvent[]): Map<string, ErasableItem> {
  const items = new Map<string, ErasableItem>()
  for (const { id, author, at, body } of events) {
    const erasable = body === null || body.kind === 'remainder' ? undefined : rulesOf(body.kind)?.erasable
    if (body === null || erasable === undefined) continue
    // A seal vouches for the corrections as they were written.
    if (body.kind === 'meeting-corrected' && roundsOf(events).some(wasAdopted)) continue
    const isWhole = typeof erasable !== 'object'
    const fields = isWhole ? REMARK : erasable
    const key = fields.versionOf?.(body) ?? id
    const item = items.get(key) ?? { key, kind: body.kind, isWhole, versions: [] }
    item.versions.push({ id, author, at, body, fields })
    items.set(key, item)
  }
  return items
}

/** The versions that a person may erase: their own, and all of what they began. The chair may erase any (RULES J8). */
export function versionsFor({ key, versions }: ErasableItem, user: UserId, role: Role): ErasableVersion[] {
  const began = versions.some(({ id, author }) => id === key && author === user)
  return role === 'chair' || began ? versions : versions.filter(({ author }) => author === user)
}

export type Content = { texts: { field: string; values: string[] }[]; files: Attachment[] }

/** Stands in for erased text where an event must have some. */
export const ERASED_TEXT = '—'

/** What these versions hold, newest first and without repeats. */
export function erasableContentOf(versions: readonly ErasableVersion[]): Content {
  const texts = new Map<string, Set<string>>()
  const files = new Map<string, Attachment>()
  for (const { body, fields } of versions.toReversed()) {
    for (const field of fields.text ?? [])
      for (const text of textsAt(body, field))
        if (text !== ERASED_TEXT) texts.set(field, (texts.get(field) ?? new Set<string>()).add(text))
    for (const file of filesAt(body, fields.files)) if (!files.has(file.hash)) files.set(file.hash, file)
  }
  return {
    texts: [...texts].map(([field, values]) => ({ field, values: [...values] })),
    files: [...files.values()],
  }
}

/** A report's sentence repeats its other texts, so it is erased with any of them. */
export const withRepeats = (fields: readonly string[]): string[] =>
  fields.some((field) => field.startsWith('content.')) ? [...fields, 'content.sentence'] : [...fields]

export const isErasure = (kind: EventKind): boolean => kind === 'erase' || kind === 'content-erased'
