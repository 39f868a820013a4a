/** The open questions with their answers, and by the row that has their words. */
import { cacheByInputs, memoizeWeak } from '#shared/plan/lib/memoize.ts'
import type { QuestionAnswer, Question } from '#shared/questions/question.ts'
import { answersTo, openQuestions } from '#shared/questions/questions.ts'
import type { TypedPlanState } from '../../../editor/readings/typedPlan.ts'
import { taskTableOfState } from '../rows.ts'

export type Asked = Question & { key: string; answers: readonly QuestionAnswer[] }

/** An edit of a question's words changes its key, so an answer never reaches words that she has not seen. */
export const questionKey = ({ kind, block, start, quote }: Question): string =>
  `${kind} ${block} ${start} ${quote}`

export const askedIn = memoizeWeak((typed: TypedPlanState): Asked[] =>
  openQuestions(typed, taskTableOfState(typed)).map((question) => ({
    ...question,
    key: questionKey(question),
    answers: answersTo(question, typed),
  })),
)

const cached = cacheByInputs<Asked[]>()

/** Questions that an edit left alone stay the same objects, so that their row is not drawn again. */
function reused(entry: object | undefined, questions: Asked[]): Asked[] {
  if (entry === undefined) return questions
  const signature = JSON.stringify(questions, (name, value: unknown) => (name === 'entry' ? null : value))
  return cached(entry, [signature], () => questions)
}

/** The open questions of each row. */
export const questionNotes = memoizeWeak(
  (typed: TypedPlanState): ReadonlyMap<string, { questions: Asked[] }> => {
    const entries = new Map(taskTableOfState(typed).rows.map(({ key, entry }) => [key, entry]))
    const byRow = Map.groupBy(askedIn(typed), ({ row }) => row)
    return new Map(
      [...byRow].flatMap(([key, questions]) =>
        key === null ? [] : [[key, { questions: reused(entries.get(key), questions) }] as const],
      ),
    )
  },
)
