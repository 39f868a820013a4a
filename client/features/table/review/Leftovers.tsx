/** The list below the rows: what the reader saw and did not take, and the sums that are in no total. */
import { Fragment, type ReactNode, type RefObject, useId, useLayoutEffect, useRef, useState } from 'react'
import type { BlockId } from '#shared/plan/ids.ts'
import type { Leftover, SumLine } from '#shared/reading/table/leftovers.ts'
import type { TypedPlanState } from '../../../editor/readings/typedPlan.ts'
import { useMessages } from '../../../i18n/messages.ts'
import { Button } from '../../../ui/Button.tsx'
import { usePaged } from '../../../ui/usePaged.tsx'
import type { GridContext } from '../gridContext.ts'
import { tableWords } from '../messages.ts'
import { sumText } from '../../fieldEditor/readingText.ts'
import { ColumnQuestion } from './ColumnQuestion.tsx'
import {
  type AnswerName,
  answerLeftovers,
  answersFor,
  decisionsIn,
  isLeftover,
  settledIn,
} from './leftoverAnswers.ts'
import { LineWords } from './LineWords.tsx'
import { reviewWords } from './messages.ts'
import { TypedSumForm } from '../../answers/TypedSumForm.tsx'
import './review.css'

type Props = {
  grid: GridContext
  /** It may lag behind the grid's reading. */
  typed: TypedPlanState
  root: RefObject<HTMLDivElement | null>
  onGo: (block: BlockId) => void
}

/** Focuses a line's first answer, or its words if it has none. False if the line is not drawn. */
export function focusLine(root: HTMLElement | null, index: number): boolean {
  const line = root?.querySelectorAll('.leftovers > ul > li')[index]
  const button = line?.querySelector<HTMLElement>('.leftover-answers button') ?? line?.querySelector('button')
  button?.focus()
  return button != null
}

/** The index of the line that has the focus; -1 if none has. */
export const focusedLine = (root: HTMLElement | null): number =>
  [...(root?.querySelectorAll('.leftovers > ul > li') ?? [])].findIndex((line) =>
    line.contains(document.activeElement),
  )

const reasonOf = (line: Leftover): string =>
  line.isForeign ? 'foreign' : line.kind === 'sum' && 'reason' in line.sum ? line.sum.reason : line.kind

type SettledProps = Pick<Props, 'onGo' | 'typed'> & {
  /** Null for those who cannot decide. */
  onAnswer: ((line: SumLine, answer: AnswerName, anchor: HTMLElement) => void) | null
}

function SettledSums({ typed, onGo, onAnswer }: SettledProps) {
  const lines = settledIn(typed)
  const words = useMessages(reviewWords)
  const id = useId()
  const { shown, moreButton } = usePaged(lines)
  if (lines.length === 0) return null
  return (
    <details className="settled-sums">
      <summary>{words.settled(lines.length)}</summary>
      <ul className="list">
        {shown.map((line, index) => {
          const note = words.settledAs['reason' in line.sum ? 'leftOut' : 'subtotal']
          const answers = answersFor([line], typed)
          const button = (answer: AnswerName, label: string): ReactNode =>
            answers.includes(answer) && (
              <Button
                small
                variant="quiet"
                aria-describedby={id + index}
                aria-haspopup={answer === 'total' ? 'dialog' : undefined}
                onClick={({ currentTarget }) => onAnswer?.(line, answer, currentTarget)}
              >
                {label}
              </Button>
            )
          return (
            <li key={line.key} className="leftover">
              <LineWords {...{ line, note, onGo }} id={id + index} />
              {onAnswer && (
                <div className="leftover-answers">
                  {button('cost', words.count)}
                  {button('total', words.answers.total)}
                  {button('stated', words.answers.stated)}
                </div>
              )}
            </li>
          )
        })}
      </ul>
      {moreButton}
    </details>
  )
}

export function Leftovers({ grid, typed, root, onGo }: Props) {
  const { editor, selection } = grid
  const words = useMessages(reviewWords)
  const { select, selected } = useMessages(tableWords)
  const id = useId()
  const lines = decisionsIn(typed).filter(isLeftover)
  const { shown, moreButton } = usePaged(lines)
  const [ticks, setTicks] = useState<ReadonlySet<string>>(new Set())
  const [typing, setTyping] = useState<{
    line: Leftover & { kind: 'sum' }
    anchor: HTMLElement
  } | null>(null)
  const lastTicked = useRef('')
  const canDecide = editor !== null && !typed.isWordsOnly
  const tickable = canDecide ? lines.filter(({ kind }) => kind !== 'column') : []
  const ticked = tickable.filter(({ key }) => ticks.has(key))

  // An answer removes its own button, so the line that takes its place gets the focus.
  const answered = useRef<{ index: number; typed: TypedPlanState } | null>(null)
  useLayoutEffect(() => {
    const pending = answered.current
    if (pending === null || document.activeElement !== document.body) return
    // The answered lines go only with the next reading.
    if (pending.typed !== typed) answered.current = null
    if (focusLine(root.current, Math.min(pending.index, shown.length - 1))) return
    const summary = root.current?.querySelector<HTMLElement>('.settled-sums summary')
    if (summary) summary.focus()
    else if (selection.cursor) selection.moveTo(selection.cursor, false)
  })
  const answer = (own: readonly Leftover[], name: AnswerName, total?: string): void => {
    const index = lines.findIndex(({ key }) => key === own[0]?.key)
    answered.current = { index: index < 0 ? lines.length : index, typed }
    answerLeftovers(grid, own, name, total)
  }
  const tick = (line: Leftover, isOn: boolean, isRange: boolean): void => {
    const own = tickable.indexOf(line)
    const last = isRange ? tickable.findIndex(({ key }) => key === lastTicked.current) : -1
    const range = last < 0 ? [line] : tickable.slice(Math.min(own, last), Math.max(own, last) + 1)
    const next = new Set(ticked.map(({ key }) => key))
    for (const { key } of range) next[isOn ? 'add' : 'delete'](key)
    lastTicked.current = line.key
    setTicks(next)
  }
  const labelOf = (name: AnswerName, [line, other]: readonly Leftover[]): string => {
    if (line === undefined || other !== undefined) return words.answers[name]
    // A balance line at 0 may turn from a rest into an excess, whose sum is another.
    if (name === 'correct' && line.kind === 'wrong-total' && line.parts.value > 0)
      return words.correctTo(sumText(line.parts))
    return name === 'dismiss' && reasonOf(line) === 'target' ? words.onlyTarget : words.answers[name]
  }
  const buttons = (own: readonly Leftover[], describedBy: string, onDone?: () => void): ReactNode => (
    <div className="leftover-answers">
      {answersFor(own, typed).map((name, index) => (
        <Button
          key={name}
          small
          variant={index === 0 ? 'secondary' : 'quiet'}
          aria-describedby={describedBy}
          aria-haspopup={name === 'total' ? 'dialog' : undefined}
          onClick={({ currentTarget: anchor }) => {
            const [line] = own
            if (name === 'total' && line?.kind === 'sum') return setTyping({ line, anchor })
            answer(own, name)
            onDone?.()
          }}
        >
          {labelOf(name, own)}
        </Button>
      ))}
    </div>
  )
  const reasons: Partial<Record<string, string>> = words.reasons
  const noteOf = (line: Leftover): string | undefined => {
    if (line.kind === 'wrong-total') return words.wrongTotal(sumText(line.sum.amount), sumText(line.parts))
    return reasons[reasonOf(line)]
  }
  return (
    <div ref={root} className="task-review">
      {lines.length > 0 && (
        <section className="leftovers" aria-labelledby={id}>
          <div className="leftover leftovers-head">
            {tickable.length > 0 && (
              <label className="leftover-tick">
                <input
                  type="checkbox"
                  aria-label={words.selectAll}
                  checked={ticked.length === tickable.length}
                  onChange={({ target }) =>
                    setTicks(new Set(target.checked ? tickable.map(({ key }) => key) : []))
                  }
                />
              </label>
            )}
            <div className="leftover-words">
              <h2 id={id}>{words.title}</h2>
              <span className="soft" id={`${id}count`}>
                {ticked.length > 0 ? selected(ticked.length) : words.places(lines.length)}
              </span>
              {editor && !canDecide && <small className="soft">{words.notSuggestible}</small>}
            </div>
            {/* A total has few of the other lines' answers, so each kind gets its own. */}
            {Array.from(
              Map.groupBy(ticked, ({ kind }) => (kind === 'wrong-total' || kind === 'overall' ? kind : '')),
              ([kind, own]) => (
                <Fragment key={kind}>{buttons(own, `${id}count`, () => setTicks(new Set()))}</Fragment>
              ),
            )}
          </div>
          <ul className="list">
            {shown.map((line, index) => (
              <li key={line.key} className="leftover">
                {canDecide && line.kind !== 'column' && (
                  <label className="leftover-tick">
                    <input
                      type="checkbox"
                      readOnly
                      aria-label={select(line.quote)}
                      checked={ticks.has(line.key)}
                      onClick={({ shiftKey }) => tick(line, !ticks.has(line.key), shiftKey)}
                    />
                  </label>
                )}
                {line.kind === 'column' ? (
                  <ColumnQuestion
                    {...{ typed, onGo }}
                    gap={line.gap}
                    editor={canDecide ? editor : null}
                    onAnswered={() => (answered.current = { index, typed })}
                  />
                ) : (
                  <>
                    <LineWords {...{ line, onGo }} note={noteOf(line)} id={id + index} />
                    {editor && buttons([line], id + index)}
                  </>
                )}
              </li>
            ))}
          </ul>
          {moreButton}
        </section>
      )}
      {typing && (
        <TypedSumForm
          typed={typed}
          sum={typing.line.sum}
          anchor={typing.anchor}
          onCount={(total) => {
            setTyping(null)
            answer([typing.line], 'total', total)
          }}
          onClose={() => setTyping(null)}
        />
      )}
      <SettledSums
        typed={typed}
        onGo={onGo}
        onAnswer={
          canDecide
            ? (line, name, anchor) => (name === 'total' ? setTyping({ line, anchor }) : answer([line], name))
            : null
        }
      />
    </div>
  )
}
