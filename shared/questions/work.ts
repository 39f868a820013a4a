/** Asks whether a row is work, if she had dropped one in its line and the line has since changed beyond recognition. */
import { isMarked } from '#shared/plan/blocks/readAs.ts'
import { readingDecision } from '#shared/plan/decisions/parts.ts'
import type { TaskTable } from '#shared/reading/table/table.ts'
import { type QuestionAnswer, confirming, entryPlace, type QuestionOf } from './question.ts'

export const workQuestions = ({ rows }: TaskTable): QuestionOf<'work'>[] =>
  rows
    .filter(({ entry }) => entry.doubt?.reason === 'reworded' && !isMarked(entry))
    .map((row) => ({ kind: 'work', ...entryPlace(row) }))

export const workAnswers = ({ entry, ref }: QuestionOf<'work'>): QuestionAnswer[] => [
  { name: 'drop', operation: { type: 'drop', entry: ref } },
  { name: 'keepRow', change: confirming(readingDecision(entry)) },
]
