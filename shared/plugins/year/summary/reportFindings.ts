/** Where a summary's text should be read against the plan's reports, however it was written. */
import type * as Y from 'yjs'
import type { Block } from '#shared/plan/blocks/block.ts'
import type { Finding } from '#shared/plan/check/check.ts'
import { memoize } from '#shared/plan/lib/memoize.ts'
import { awaitsReport } from '../progress/rows.ts'
import { readDraftedFrom } from '#shared/text/draftedFrom.ts'
import { isIgnored } from '#shared/text/ignoredFindings.ts'
import { type Entered, stampsOf } from './factSheet.ts'
import { doubtFinder } from './doubts.ts'
import { lateLines } from './sources.ts'

export function reportChecker(entered: Entered): (doc: Y.Doc, blocks: readonly Block[]) => Finding[] {
  const { rows, progress, cutoff } = entered.context
  const doubtsIn = memoize(doubtFinder(entered))
  const titles = rows.filter(awaitsReport).map(({ title }) => title)
  const href = `/plan/${progress.baseline.root}/progress`
  return (doc, blocks) => {
    const [first] = blocks
    if (first === undefined) return []
    const top = { block: first.id, quote: first.text }
    const lines = lateLines(entered, readDraftedFrom(doc), blocks.map(({ text }) => text).join('\n'))
    // The title names no work, and the appended table gives each result beside its name.
    const findings = blocks
      .filter(({ level, cell }) => level !== 0 && !cell)
      .flatMap(({ id, text }) =>
        doubtsIn(text).flatMap(({ sentence, ...doubt }): Finding[] =>
          isIgnored(doc, doubt.key) ? [] : [{ kind: 'to-confirm', block: id, quote: sentence, ...doubt }],
        ),
      )
    if (lines.length > 0)
      findings.unshift({ kind: 'reported-later', ...top, lines, stamps: stampsOf(progress) })
    if (titles.length > 0)
      findings.push({ kind: 'unreported', ...top, titles, href, endsReporting: cutoff === undefined })
    return findings
  }
}
