/** What 检查 lists, each place once. Its badge, its panel, the last look and programs all get these. */
import type { Finding } from '#shared/plan/check/check.ts'
import type { BlockId } from '#shared/plan/ids.ts'
import { maskedYearIn } from '#shared/plan/check/maskedYear.ts'
import type { Amount } from '#shared/plan/plan.ts'
import { isRightAsRead } from '#shared/plan/decisions/parts.ts'
import type { ProofFinding } from '#shared/reading/proofreading/finding.ts'
import { withoutStruck } from '#shared/reading/reader/text.ts'
import { whatIsLeft } from '#shared/reading/budget/remainder.ts'
import { type TaskTable, taskTableOf } from '#shared/reading/table/table.ts'
import type { Question, ReadPlan } from './question.ts'
import { openQuestions } from './questions.ts'

export type Overspending = {
  kind: 'overspent'
  block: BlockId
  quote: string
  stated: Amount
  excess: Amount
  /** It is undecided whether the costs include the entries, so `excess` is the smaller of two. */
  isAtLeast: boolean
}

export type Places = {
  overspending: Overspending | null
  questions: readonly Question[]
  findings: readonly Finding[]
  proofs: readonly ProofFinding[]
}

/** Equally masked years are one place, because one answer fills them all. */
function withOneYearPerMask(findings: readonly Finding[]): Finding[] {
  const masks = new Set<string | undefined>()
  return findings.filter(({ kind, quote }) => {
    if (kind !== 'masked-year') return true
    const mask = maskedYearIn(quote)?.mask.toLowerCase()
    return !masks.has(mask) && masks.add(mask)
  })
}

const isAboutMonth = ({ kind }: Finding): boolean => kind === 'month-differs' || kind === 'festival-month'

/** Leaves out the findings that a question covers. */
export function placesToCheck(
  text: ReadPlan & { isFrozen?: boolean | undefined },
  findings: readonly Finding[],
  proofs: readonly ProofFinding[],
  table: TaskTable = taskTableOf(text.plan, withoutStruck(text.blocks)),
): Places {
  // A frozen plan's table asks nothing, and has the totals that were voted on.
  if (text.isFrozen) return { overspending: null, questions: [], findings, proofs }
  const questions = openQuestions(text, table)
  const totals = new Set(questions.flatMap(({ kind, block }) => (kind === 'wrong-total' ? block : [])))
  // Words that may be the total budget may have been read as a goal, which then needs no owner or deadline.
  const offered = new Set(
    text.plan.budget?.leftOut.flatMap(({ block, reason, isDecided }) =>
      reason === 'overall' && !isDecided ? block : [],
    ),
  )
  const isMonthKept = (finding: Finding): boolean =>
    isAboutMonth(finding) &&
    text.plan.monthly.some(
      (item) => item.block === finding.block && isRightAsRead(item, text.front?.decisions),
    )
  const isAsked = ({ kind, block }: Finding): boolean =>
    kind === 'doubt' ? !text.front?.summary : kind.startsWith('goal-no-') && offered.has(block)
  const [remainder, sum] = [whatIsLeft(table), text.plan.budget?.stated]
  return {
    overspending:
      sum && remainder && remainder.state !== 'left'
        ? {
            kind: 'overspent',
            block: sum.block,
            quote: sum.quote,
            stated: sum.amount,
            excess: remainder.amount,
            isAtLeast: remainder.state === 'atLeastOver',
          }
        : null,
    questions,
    findings: withOneYearPerMask(findings).filter((finding) => !isAsked(finding) && !isMonthKept(finding)),
    proofs: proofs.filter(({ kind, block }) => kind !== 'total' || !totals.has(block)),
  }
}

export type PlaceToCheck = Overspending | Question | Finding | ProofFinding

export const listPlaces = ({ overspending, questions, findings, proofs }: Places): PlaceToCheck[] => [
  ...(overspending ? [overspending] : []),
  ...questions,
  ...findings,
  ...proofs,
]
