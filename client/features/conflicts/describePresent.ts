import type { Conflict } from '#shared/text/merge/merging/conflict.ts'
import type { Present } from '#shared/writing/merge/present.ts'
import type { Language } from '../../i18n/language.ts'
import { describeConflict } from './describeConflict.ts'

/** Formats a conflict whose passage has changed since. It keeps its subject. */
export function describePresent(
  conflict: Conflict,
  present: Present,
  language: Language,
): ReturnType<typeof describeConflict> {
  const stored = describeConflict(conflict, language)
  if (stored.isField && present.ours === undefined) return { ...stored, theirs: present.theirs }
  const { kind, field, base, before, after } = conflict
  const now = describeConflict(
    { kind, field, base, before, after, ours: conflict.ours, ...present },
    language,
  )
  return { ...now, subject: stored.subject }
}
