/** What `gongni check` lists beyond the screen's questions. 检查 folds it away, outside its count. */
import type { Plan } from '#shared/plan/plan.ts'
import { questionsOf, questionText } from '#shared/reading/reader/gaps.ts'
import type { Place, ReadPlan } from './question.ts'
import { inOrder } from './sumPlaces.ts'

export type ReaderNote = Omit<Place, 'row'> & { message: string }

/** 检查 lists these as questions or findings. */
const LISTED: ReadonlySet<string> = new Set(['year', 'doubt', 'months', 'amount'])

/** In text order. `why` gives the sentence for a doubt. */
export function readerNotes(
  text: ReadPlan,
  lang: Plan['lang'],
  why: (reason: string, readings: readonly string[]) => string,
): ReaderNote[] {
  const unlisted = questionsOf(text)
    .filter(({ kind }) => !LISTED.has(kind))
    .map((question): ReaderNote => {
      const { block, start, quote } = question
      // A gap quotes its whole run or table.
      const passages = 'passages' in question ? question.passages.map(({ words }) => words) : []
      return { block, start, quote: passages.join(' / ') || quote, message: questionText(question, lang) }
    })
  const secondDates = [...text.plan.goals, ...text.plan.monthly].flatMap(({ block, start, quote, doubt }) =>
    doubt?.reason === 'two-dates' ? { block, start, quote, message: why(doubt.reason, doubt.readings) } : [],
  )
  return inOrder([...unlisted, ...secondDates], text)
}
