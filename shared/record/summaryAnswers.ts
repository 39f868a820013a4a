import { z } from 'zod'
import { SummaryKind } from '#shared/plan/blocks/summaryRef.ts'
import { checkWriter } from './progress.ts'
import { Key, MAX_TITLE_LENGTH } from './progress/events.ts'
import type { Subject } from './subject.ts'

export const MAX_HIGHLIGHTS = 3
export const MAX_ANSWER_LENGTH = 2_000
export const MAX_REWORDING_LENGTH = 20_000
export const MAX_THEMES = 500
const MAX_CHOICES = 5_000

const Text = z.string().trim().max(MAX_ANSWER_LENGTH)
// These are never erased, so they must not hold words.
const Hashes = z.array(z.string().regex(/^[0-9a-z]{1,20}$/)).max(MAX_CHOICES)
const ThemeId = z.string().regex(/^[\w-]{1,40}$/)

const RowChoice = z.object({
  key: Key,
  theme: ThemeId.optional(),
  starred: z.boolean().optional(),
  omitted: z.boolean().optional(),
  /** Printed instead of the reported sentences whose hashes are in `replaces`, for as long as those stand. */
  text: z.string().trim().max(MAX_REWORDING_LENGTH).optional(),
  replaces: Hashes.optional(),
})
export type RowChoice = z.infer<typeof RowChoice>

/** How the committee's outline differs from the default one, so that later reports still find their place. */
const OutlineChoices = z.object({
  /** In order. A theme that the plan lacks was added. */
  themes: z
    .array(z.object({ id: ThemeId, name: z.string().trim().max(MAX_TITLE_LENGTH).optional() }))
    .max(MAX_THEMES)
    .optional(),
  rows: z.array(RowChoice).max(MAX_CHOICES).optional(),
  /** The plan's sentences that were ticked. */
  ticked: Hashes.optional(),
})
export type OutlineChoices = z.infer<typeof OutlineChoices>

/** What a summary is drafted with. Its lists have one point a line. */
export const SummaryAnswers = z.object({
  highlights: z.array(Text).max(MAX_HIGHLIGHTS).optional(),
  honours: Text.optional(),
  shortcomings: Text.optional(),
  priorities: Text.optional(),
  outline: OutlineChoices.optional(),
  photos: z.boolean().optional(),
})
export type SummaryAnswers = z.infer<typeof SummaryAnswers>

const SummaryAnswered = z.object({
  kind: z.literal('summary-answered'),
  summary: SummaryKind,
  answers: SummaryAnswers,
})

/** The latest answers for each kind of summary, in the journal that holds the plan's reports. */
export const summaryAnswers: Subject<Record<SummaryKind, SummaryAnswers>, typeof SummaryAnswered> = {
  schema: SummaryAnswered,
  initial: { 'half-year': {}, 'year-end': {} },
  kinds: {
    'summary-answered': {
      erasable: {
        text: [
          'answers.highlights',
          'answers.honours',
          'answers.shortcomings',
          'answers.priorities',
          'answers.outline.rows.*.text',
          'answers.outline.themes.*.name',
        ],
        versionOf: ({ summary }) => `answers ${summary}`,
      },
      decide: (state, event) => checkWriter(state, event),
    },
  },
  reduce(state, { body }) {
    if (body?.kind !== 'summary-answered') return
    // Answers without an outline keep the stored one.
    const outline = body.answers.outline ?? state.summaryAnswers[body.summary].outline
    state.summaryAnswers[body.summary] = { ...body.answers, ...(outline && { outline }) }
  },
}
