/**
 * Notes beside the blocks of next year's draft. They are extra keys of the `front` map, so they sync with the text but
 * are not read as goals, exported, copied or adopted.
 */
import type * as Y from 'yjs'
import { z } from 'zod'
import { BlockId } from '#shared/plan/ids.ts'
import { parseUntrustedJson } from '#shared/plan/lib/parseJson.ts'
import { FRONT } from './roots.ts'

/** Includes the format's version. */
const PREFIX = 'note.1.'

const DraftNote = z.object({
  block: BlockId,
  /** A `reviewed` note is not shown. It stays so that the check does not ask about its words again. */
  kind: z.enum(['result', 'unfinished', 'festival', 'review', 'reviewed']),
  /** In the plan's language. */
  text: z.string(),
  /** The note applies while its block contains this. */
  quote: z.string(),
  replacement: z.string().optional(),
})
export type DraftNote = z.infer<typeof DraftNote>
export type StoredNote = DraftNote & { key: string }

export function writeNotes(doc: Y.Doc, notes: readonly DraftNote[]): void {
  for (const [index, note] of notes.entries())
    doc.getMap(FRONT).set(`${PREFIX}${index}`, JSON.stringify(note))
}

/** The note stays stored, so that the check does not report its year as stale. */
export function dismissNote(doc: Y.Doc, key: string): void {
  const note = readNotes(doc).find((one) => one.key === key)
  if (note) doc.getMap(FRONT).set(key, JSON.stringify(DraftNote.parse({ ...note, kind: 'reviewed' })))
}

/** Skips unreadable notes. */
export const readNotes = (doc: Y.Doc): StoredNote[] =>
  [...doc.getMap(FRONT).entries()].flatMap(([key, value]) => {
    const note = key.startsWith(PREFIX) && parseUntrustedJson(DraftNote, value)
    return note ? { ...note, key } : []
  })
