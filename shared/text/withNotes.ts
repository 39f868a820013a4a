import type * as Y from 'yjs'
import type { Block } from '#shared/plan/blocks/block.ts'
import type { Finding } from '#shared/plan/check/check.ts'
import type { Plan } from '#shared/plan/plan.ts'
import { staleYearIn } from '#shared/plan/check/staleYears.ts'
import { readNotes } from './draftNotes.ts'

/** Adds the draft's notes to the check's findings. A year that has a note is not also reported as stale. */
export function withNotes(
  findings: readonly Finding[],
  doc: Y.Doc,
  { plan, blocks }: { plan: Plan; blocks: readonly Block[] },
): readonly Finding[] {
  const notes = Map.groupBy(
    readNotes(doc).filter(({ kind }) => kind === 'review' || kind === 'reviewed'),
    ({ block }) => block,
  )
  if (notes.size === 0) return findings
  const open = blocks.flatMap(({ id, text }) =>
    (notes.get(id) ?? []).flatMap((note): Finding[] =>
      note.kind === 'review' && text.includes(note.quote) ? [{ ...note, kind: 'carried-over' }] : [],
    ),
  )
  const unnoted = findings.flatMap((finding): Finding[] => {
    const own = finding.kind === 'stale-year' ? notes.get(finding.block) : undefined
    const block = own && blocks.find(({ id }) => id === finding.block)
    if (own === undefined || block === undefined) return [finding]
    const text = (block.monthHeading ?? '') + block.text
    // A comma in place of the noted words ends the clause, so what is quoted is still in the text.
    const rest = own.reduce(
      (left, { quote }) => (/\d{4}|[〇○零]/u.test(quote) ? left.replaceAll(quote, '，') : left),
      text,
    )
    const quote = staleYearIn(rest, plan.period)
    return quote === null ? [] : [{ ...finding, quote }]
  })
  return [...open, ...unnoted]
}
