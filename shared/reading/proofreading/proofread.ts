/** Proofreading (校对) by rule. A false alarm costs more than a miss, so each rule reports only what it is sure of. */
import { memoizeWeak } from '#shared/plan/lib/memoize.ts'
import { days } from './days.ts'
import type { ProofFinding } from './finding.ts'
import { forms } from './forms.ts'
import { outdated } from './outdated.ts'
import { unpairedMarks } from './pairs.ts'
import { placeholders } from './placeholders.ts'
import { proseTotals } from './proseTotals.ts'
import { repeatedSentences } from './repeatedSentences.ts'
import { findingsOfHits, type ProofText, type ProofRule } from './rule.ts'
import { numberedSeries } from './series.ts'
import { splitSentences } from './splitSentences.ts'
import { tableTotals } from './tableTotals.ts'
import { webClutter } from './webClutter.ts'
import { doubledWords, wrongWords } from './wording.ts'

const RULES: readonly ProofRule[] = [
  placeholders,
  tableTotals,
  proseTotals,
  days,
  numberedSeries,
  wrongWords,
  doubledWords,
  unpairedMarks,
  splitSentences,
  repeatedSentences,
  outdated,
  forms,
]

export const proofread = memoizeWeak((text: ProofText): ProofFinding[] => {
  const clutter = webClutter(text)
  const removed = new Set(clutter.map(({ block }) => block))
  const hits = RULES.flatMap((rule) => rule(text)).filter(({ block }) => !removed.has(block))
  return findingsOfHits([...clutter, ...hits])
})
