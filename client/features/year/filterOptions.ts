import type { Section } from '../../../shared/plan/plan.ts'
import type { RosterEntry } from '../../../shared/progress/owners.ts'
import { type Entry, ownerKey, sectionPaths } from '../../../shared/year/entries.ts'

const MAX_HEADING = 40

/** Labels by filter value. A linked owner has their name from the roster. */
export function ownerOptions(
  entries: readonly Entry[],
  roster: readonly RosterEntry[],
): Record<string, string> {
  const names = new Map<string | null, string>(roster.map(({ id, name }) => [id, name]))
  const options = new Map<string, string>()
  for (const { owners } of entries)
    for (const owner of owners) options.set(ownerKey(owner), names.get(owner.user) ?? owner.name)
  return Object.fromEntries([...options].sort(([, a], [, b]) => a.localeCompare(b, 'zh')))
}

/** The sections that contain an entry, indented by level. */
export function sectionOptions(
  entries: readonly Entry[],
  sections: readonly Section[],
): Record<string, string> {
  const paths = sectionPaths(sections)
  const used = new Set(entries.flatMap(({ section }) => paths.get(section) ?? []))
  return Object.fromEntries(
    sections
      .filter((section) => used.has(section))
      .map(({ block, level, heading }) => [
        block,
        '\u3000'.repeat(level - 1) + heading.slice(0, MAX_HEADING),
      ]),
  )
}
