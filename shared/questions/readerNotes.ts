/** What `gongni check` lists beyond the screen's questions. 检查 folds it away, outside its count. */
import type { BlockId } from '#shared/plan/ids.ts'
import type { Plan } from '#shared/plan/plan.ts'
import { questionsOf } from '#shared/reading/reader/questions.ts'
import { questionText } from '#shared/reading/reader/questionText.ts'
import type { ReadPlan } from './question.ts'

export type ReaderNote = { block: BlockId; quote: string; message: string }

/** 检查 lists these as questions or findings. */
const LISTED: ReadonlySet<string> = new Set(['year', 'doubt', 'months', 'amount'])

export function readerNotes(text: ReadPlan, lang: Plan['lang']): ReaderNote[] {
  return questionsOf(text)
    .filter(({ kind }) => !LISTED.has(kind))
    .map((question) => ({
      block: question.block,
      // A gap quotes its whole run or table.
      quote:
        'passages' in question
          ? question.passages.map(({ words }) => words).join(' / ') || question.quote
          : question.quote,
      message: questionText(question, lang),
    }))
}
