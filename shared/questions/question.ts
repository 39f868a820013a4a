/** What Gongni asks the author. The table, 检查, the last look and programs get the same list (questions.ts). */
import type { Block, Front } from '#shared/plan/blocks/block.ts'
import type { BlockId } from '#shared/plan/ids.ts'
import type { Amount, LeftOutSum, Plan, Sum } from '#shared/plan/plan.ts'
import type { BudgetEntry } from '#shared/reading/budget/total.ts'
import type { TaskRow } from '#shared/reading/table/table.ts'
import type { Change } from '#shared/writing/change/change.ts'
import type { EntryRef, Operation } from '#shared/writing/operations.ts'
import type { Decision } from '#shared/plan/decisions/decision.ts'
import { decisionsOf } from '#shared/plan/decisions/decisions.ts'
import type { EntryQuestion } from './choices.ts'

export type ReadPlan = { plan: Plan; blocks: readonly Block[]; front?: Front | undefined }

export type QuestionPlace = {
  block: BlockId
  start: number
  /** The words to show. */
  quote: string
  /** The key of the table's row that shows these words. Null if no row does. */
  row: string | null
}

export type SumPlace = QuestionPlace & { sum: Sum }
export type EntryPlace = QuestionPlace & { entry: BudgetEntry; ref: EntryRef }

export const entryPlace = ({ key, entry, block, kind, index }: TaskRow): EntryPlace => ({
  block,
  start: entry.start,
  quote: entry.quote,
  row: key,
  entry,
  ref: { block, kind, index },
})

export type Question =
  /** Whether a sum counts. */
  | (SumPlace & {
      kind: 'sum'
      sum: LeftOutSum
      /** The row that would have it as its budget, and the reader's doubt about that budget. */
      budgetOf: EntryRef | null
      doubt: BudgetEntry['doubt']
      /** The words beside it may name a currency that the reader does not know. */
      isForeign: boolean
    })
  /** A total whose `parts` come to another sum. `kept` says that it is right: by a role, or for a working by a decision. */
  | (SumPlace & {
      kind: 'wrong-total'
      parts: Amount
      kept: { as: 'stated' | 'subtotal' } | { decision: Decision }
    })
  /** Whether the costs include the budgets of the goals and items. */
  | (QuestionPlace & { kind: 'combination' })
  /** Whether a row is the one that she had dropped. */
  | (EntryPlace & { kind: 'work' })
  /** Which reading of a row's words holds. Without `choices`, she confirms the row or corrects it. */
  | (EntryPlace & { kind: 'doubt'; choices: EntryQuestion | null })

export type QuestionOf<Kind extends Question['kind']> = Extract<Question, { kind: Kind }>

/** A sum that no row shows is asked about only by its chip in the text. */
export const isAskedInTable = ({ kind, row }: Question): boolean => kind !== 'sum' || row !== null

/** Check and the last look lead to the text for these: each sum has its chip there, and the budget its switch. */
export const isAnsweredInText = ({ kind }: Question): boolean => kind === 'sum' || kind === 'combination'

/** One undo step. It is a `change` where no operation covers it. `words` are those that it writes, or the reading that it chooses. */
export type QuestionAnswer = {
  name: 'drop' | 'keepRow' | 'asShown' | 'keepTotal' | 'correctTotal' | 'rewrite' | 'dateOrder'
  words?: string
} & ({ operation: Operation } | { change: Change })

export const confirming = (...decisions: Decision[]): Change => ({
  steps: [],
  decisions: decisionsOf(decisions),
})
