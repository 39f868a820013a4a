/** The answers to the lines below the rows. One answer to any number of lines is one undo step. */
import type { Editor } from '@tiptap/core'
import { memoizeWeak } from '#shared/plan/memoize.ts'
import type { Sum } from '#shared/plan/plan.ts'
import { showAmount } from '#shared/reading/render/notes.ts'
import { type Decision, decisionsOf } from '#shared/reading/table/decisions.ts'
import { type Leftover, settledSums } from '#shared/reading/table/leftovers.ts'
import type { Change } from '#shared/writing/change.ts'
import { balanceEdit } from '#shared/writing/costs/balance.ts'
import { withValue } from '#shared/writing/costs/costWords.ts'
import type { DecideSum, Operation } from '#shared/writing/operations.ts'
import { applyToEditor, runOperations } from '../../../editor/commands/write.ts'
import { typedPlanOf, type TypedPlanState } from '../../../editor/readings/typedPlan.ts'
import { asOneUndo } from '../../../editor/yjs/undo.ts'
import { messagesNow } from '../../../i18n/messages.ts'
import { Refused, runCommand } from '../commands/runCommand.ts'
import type { GridContext } from '../gridContext.ts'
import { tableOf } from '../rows.ts'
import { reviewWords } from './messages.ts'

export type AnswerName = keyof (typeof reviewWords)['en']['answers']

/** The search goes through the whole plan, so it is made once for each reading. */
export const decisionsIn = memoizeWeak((typed: TypedPlanState) => decisionsOf(typed, tableOf(typed)))
export const settledIn = memoizeWeak((typed: TypedPlanState) => settledSums(typed))

export const isLeftover = (decision: Decision): decision is Leftover => 'key' in decision

/** An answer that no operation covers changes the text or stores a verdict directly. */
type Effect = Operation | Partial<Change>

const DATE_ORDERS = ['monthFirst', 'dayFirst'] as const

const decide = (sum: Sum, as: DecideSum['as']): Operation => ({ type: 'sum', sum, as })

/** What each answer to a line does, in the order in which they are offered. `total` is the sum that was typed. */
function effectsOf(line: Leftover, typed: TypedPlanState, total = ''): [AnswerName, Effect][] {
  const { plan, blocks } = typed
  if (line.kind === 'column') return []
  if (line.kind === 'overall')
    return [
      ['stated', decide(line.sum, 'stated')],
      [line.role, decide(line.sum, line.role)],
    ]
  const { block } = line
  if (line.kind === 'wrong-total') {
    const { sum, parts, role, keptKey } = line
    const [from, to] = [sum.start, sum.start + sum.quote.length]
    const keep: [AnswerName, Effect] = [
      'keep',
      keptKey ? { verdicts: { [keptKey]: 'right' } } : decide(sum, role),
    ]
    // Struck words inside the figure leave no one range to replace.
    if (blocks.find(({ id }) => id === block)?.text.slice(from, to) !== sum.quote) return [keep]
    const text = (parts.valueMax === null && withValue(sum, parts.value)) || showAmount(parts, plan.lang)
    return [
      ['correct', { steps: [balanceEdit(typed, sum) ?? { type: 'edit', block, from, to, text }] }],
      keep,
    ]
  }
  const asEntry: [AnswerName, Operation][] = []
  if (line.passage !== null) {
    const { start, end, months, date } = line.passage
    const of = { block, start, end }
    const work = (own: readonly number[]): Operation => ({
      type: 'kind',
      of,
      kind: 'monthlyItem',
      months: own,
    })
    asEntry.push(['goal', { type: 'kind', of, kind: 'goal' }])
    if (date === undefined) asEntry.push(['work', work(months)])
    for (const [at, month] of date?.entries() ?? [])
      if (month >= 1 && month <= 12) asEntry.push([DATE_ORDERS[at] ?? 'work', work([month])])
  }
  const { sum } = line
  const reason = 'reason' in sum ? sum.reason : ''
  const typing: [AnswerName, Operation] = ['total', { type: 'sum', sum, as: 'cost', total }]
  // The figure that was read is not the amount, so it cannot be counted as it stands.
  if (reason === 'partial' || line.isForeign) return [['dismiss', decide(sum, 'leftOut')], typing, ...asEntry]
  const stated: [AnswerName, Operation] = ['stated', decide(sum, 'stated')]
  const isOverall = reason === 'overall'
  return [
    ...(isOverall ? [stated] : []),
    ['dismiss', decide(sum, 'leftOut')],
    ['cost', decide(sum, 'cost')],
    ...(reason === 'rate' ? [typing] : []),
    ...(isOverall ? [] : [stated]),
    ['subtotal', decide(sum, 'subtotal')],
    ...asEntry,
  ]
}

/** The answers that all these lines have. A suggestion can carry only a corrected figure. */
export function answersFor(lines: readonly Leftover[], typed: TypedPlanState): AnswerName[] {
  const [first = [], ...others] = lines.map((line) => effectsOf(line, typed).map(([name]) => name))
  return first.filter(
    (name) =>
      others.every((names) => name !== 'stated' && name !== 'total' && names.includes(name)) &&
      (!typed.isWordsOnly || name === 'correct'),
  )
}

const isOperation = (effect: Effect): effect is Operation => 'type' in effect

/** A sum that has become a goal's target is no cost, even if its words read like a budget. */
function leaveOutTargets(editor: Editor, lines: readonly Leftover[]): void {
  const isAnswered = ({ block, quote, title }: Sum): boolean =>
    lines.some(
      (line) => 'sum' in line && line.block === block && line.sum.quote === quote && line.sum.title === title,
    )
  const open = typedPlanOf(editor.state)?.plan.budget?.leftOut.filter(
    (sum) => !sum.isDecided && !sum.hasEntry && isAnswered(sum),
  )
  if (open?.length)
    runOperations(
      editor,
      open.map((sum) => ({ type: 'sum', sum, as: 'leftOut' })),
    )
}

/** Answers the lines as the editor has them now. If a colleague has changed one of them, none is answered. */
export function answerLeftovers(
  grid: GridContext,
  lines: readonly Leftover[],
  answer: AnswerName,
  total?: string,
): void {
  const words = messagesNow(reviewWords)
  const { editor } = grid
  if (editor === null) return
  runCommand(
    () => grid,
    ({ typed, commit }) => {
      const all = [...decisionsIn(typed).filter(isLeftover), ...settledIn(typed)]
      const byKey = new Map(all.map((line) => [line.key, line]))
      const effects = lines.map(({ key, quote: title }) => {
        const now = byKey.get(key)
        const effect = now && effectsOf(now, typed, total).find(([name]) => name === answer)?.[1]
        if (effect === undefined) throw new Refused(words.changed(title))
        return { effect, title }
      })
      const changes = effects.flatMap(({ effect }) => (isOperation(effect) ? [] : effect))
      // From the end, so that a corrected figure moves no other.
      const steps = changes.flatMap((change) => change.steps ?? []).toReversed()
      const verdicts = Object.fromEntries(changes.flatMap((change) => Object.entries(change.verdicts ?? {})))
      asOneUndo(editor, () => {
        commit(
          effects.flatMap(({ effect, title }) => (isOperation(effect) ? { operation: effect, title } : [])),
        )
        if (changes.length > 0) applyToEditor(editor, { steps, verdicts })
        if (answer === 'goal') leaveOutTargets(editor, lines)
      })
      return words.answered(lines.length)
    },
  )
}
