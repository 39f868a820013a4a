import type { Plan } from '#shared/plan/plan.ts'
import type { SummaryKind } from '#shared/plan/blocks/summaryRef.ts'
import type { Progress } from '../progress/rollUp.ts'
import type { ProgressRow } from '../progress/rows.ts'
import { cutoffOf, progressThrough } from './period.ts'
import { EN } from './words/en.ts'
import { HANS, type SummaryWords } from './words/zh-Hans.ts'
import { HANT } from './words/zh-Hant.ts'

const WORDS = { 'zh-Hans': HANS, 'zh-Hant': HANT, en: EN }

/** What a summary covers, and its vocabulary. */
export type Context = {
  progress: Progress
  lang: Plan['lang']
  words: SummaryWords
  cutoff: string | undefined
  /** Rows that were due in the period or have an outcome. */
  rows: ProgressRow[]
}

export function createContext(latest: Progress, kind: SummaryKind): Context {
  const { lang } = latest.baseline
  const words = WORDS[lang]
  const cutoff = cutoffOf(latest.baseline, kind)
  const progress = cutoff === undefined ? latest : progressThrough(latest, cutoff)
  const isUpcoming = ({ kind, status, span }: ProgressRow): boolean =>
    cutoff !== undefined &&
    (status === 'unreported' || status === 'not-started') &&
    (span === null || (kind === 'standing' ? span.first : span.last) > cutoff)
  const rows = progress.rows.filter(
    ({ origin, status, goal }) => !goal?.removed && (origin !== 'removed' || status === 'done'),
  )
  return { progress, lang, words, cutoff, rows: rows.filter((row) => !isUpcoming(row)) }
}
