import type { Editor } from '@tiptap/core'
import { ChevronLeft, X } from 'lucide-react'
import { type KeyboardEvent, useEffect, useRef } from 'react'
import type { Goal, MonthlyItem } from '#shared/plan/plan.ts'
import { type Question, unconfirmed } from '#shared/reading/reader/questions.ts'
import { readingsIn, refOf, shownReadings } from '../../editor/readings/entryRefs.ts'
import { requestFix, type FixField } from '../../editor/readings/fixRequest.ts'
import { highlightRange } from '../../editor/navigation/goToBlock.ts'
import { isImeKey } from '../../lib/ime.ts'
import type { TypedPlanState } from '../../editor/readings/typedPlan.ts'
import { asOneUndo } from '../../editor/yjs/undo.ts'
import { useMessages } from '../../i18n/messages.ts'
import { readingWords } from '../../i18n/readings.ts'
import { walkWords } from './messages.ts'
import { usePlanLang } from '../../ui/planLang.ts'
import { Button } from '../../ui/Button.tsx'
import { judge } from '../../editor/commands/judge.ts'
import { choicesOf } from './choices.ts'
import { GapQuestion } from './GapQuestion.tsx'
import { ReadingPreview } from './ReadingPreview.tsx'
import type { Walk } from './useWalk.ts'
import { noteLostDash, writeChoice } from './writeChoice.ts'
import { writeYear } from './writeYear.ts'

/** The choices of a question about what was found in prose. */
const VERDICTS = ['right', 'wrong'] as const

export type MoveTarget = { item: MonthlyItem; anchor: HTMLElement }

type QuestionCardProps = {
  walk: Walk
  question: Question
  typed: TypedPlanState
  editor: Editor
  onPickMonth: (target: MoveTarget) => void
  onClose: () => void
}

/** One question of the walk, with its choices and keyboard shortcuts. */
export function QuestionCard({ walk, question, typed, editor, onPickMonth, onClose }: QuestionCardProps) {
  const words = useMessages(walkWords)
  const reading = useMessages(readingWords)
  const lang = usePlanLang()
  const card = useRef<HTMLDivElement>(null)
  const focusedKey = useRef('')
  const { key, kind, block, start } = question
  const gap = 'passages' in question ? question : null
  const quote = gap?.passages[0]?.words ?? question.quote
  const { back, next, isSettled } = walk
  const doubt = doubtOf(question)
  const at = question.kind === 'doubt' ? question.at : 0
  // A revisited question has the entries from before its answer.
  const found = 'found' in question ? unconfirmed(question.quote, readingsIn(typed.plan, block)) : []
  const choices = choicesOf(question, isSettled, words, reading)
  // For a doubtful amount focus 更正, so that a stray Enter cannot confirm it.
  const defaultIndex =
    question.kind === 'doubt' && choices.length > 0
      ? question.proposed
      : kind === 'amount'
        ? choices.length
        : 0
  const hasNoAnswer = choices.length === 0 && gap === null && !hasFix(question)
  const buttons = (): HTMLButtonElement[] => [
    ...(card.current?.querySelectorAll<HTMLButtonElement>('.walk-choice') ?? []),
  ]

  useEffect(() => {
    const focusKey = `${key} ${isSettled}`
    if (focusedKey.current !== focusKey) {
      focusedKey.current = focusKey
      const all = answerButtons(card.current)
      // A stray Enter must not change an answered question.
      const nextButton = card.current?.querySelector<HTMLButtonElement>('.walk-next')
      // With no answer on offer, Enter skips rather than goes back.
      const skipButton = card.current?.querySelector<HTMLButtonElement>('.walk-leave')
      const first = isSettled ? nextButton : hasNoAnswer ? skipButton : all[defaultIndex]
      first?.focus()
    }
    // On a phone the text was hidden until this render.
    const frame = requestAnimationFrame(() => highlightRange(editor, { block, start, length: quote.length }))
    return () => {
      cancelAnimationFrame(frame)
      highlightRange(editor, null)
    }
  }, [key, isSettled, hasNoAnswer, defaultIndex, editor, block, start, quote])

  const accept = (index: number, button: HTMLButtonElement): void => {
    if (question.kind === 'undated') {
      const item = typed.plan.monthly.find((one) => one.block === block) ?? question.item
      onPickMonth({ item, anchor: button })
      return
    }
    if ('found' in question) {
      judge(editor, walk.judgedBy(question), VERDICTS[index] ?? 'right')
      walk.markJudged(question)
      return
    } else if (question.kind === 'year') {
      const year = question.choices[index]
      if (year !== undefined) asOneUndo(editor, () => writeYear(editor, question.quote, year))
    } else if (question.kind === 'doubt' || question.kind === 'months' || question.kind === 'amount') {
      writeChoice(editor, question, index)
    }
    walk.settle(question)
  }
  // Anchor to the first button: it survives into the next question, so the popover can refocus it.
  const fix = (): void => {
    const [anchor] = answerButtons(card.current)
    const readings = shownReadings(typed.plan, block)
    const asked = found[0] ?? readings[at] ?? readings[0]
    if (anchor === undefined || asked === undefined) return
    walk.markVisited(question)
    noteLostDash(editor, question)
    requestFix(anchor, refOf(asked, readings), INITIAL_FIELD[kind] ?? null)
  }
  const skipOrNext = isSettled && next !== null ? next : () => walk.skip(question)
  const onKeyDown = (event: KeyboardEvent): void => {
    const { key: pressed, ctrlKey, metaKey, altKey } = event
    if (ctrlKey || metaKey || altKey || isImeKey(event.nativeEvent)) return
    const step = { ArrowDown: 1, ArrowUp: -1 }[pressed]
    if (step !== undefined) {
      const all = buttons()
      const at = all.findIndex((button) => button === document.activeElement)
      all[(at + step + all.length) % all.length]?.focus()
    } else if (pressed === 'ArrowLeft') back?.()
    else if (pressed === 'ArrowRight') next?.()
    else if (pressed === 'Escape') skipOrNext()
    else if (pressed.toLowerCase() === 'e' && hasFix(question)) fix()
    else return
    event.preventDefault()
  }
  return (
    <div ref={card} className="stack gap-2" role="group" aria-label={words.title} onKeyDown={onKeyDown}>
      <div className="row nowrap gap-1">
        <p className="hint grow" role="status">
          {words.progress(walk.position, walk.total)}
        </p>
        {back !== null && <BackButton back={back} />}
        <Button variant="icon" aria-label={words.stop} title={words.stop} onClick={onClose}>
          <X size={18} aria-hidden />
        </Button>
      </div>
      {gap !== null && !isSettled ? (
        <GapQuestion
          key={key}
          gap={gap}
          typed={typed}
          editor={editor}
          className="walk-choice"
          onAnswered={() => walk.settle(question)}
        />
      ) : (
        <>
          <blockquote className="clamp walk-quote" lang={lang}>
            {quote}
          </blockquote>
          <p>
            {isSettled || 'passages' in question ? words.settled : words[question.kind]}
            {doubt !== null && ` ${reading.why(doubt.reason, doubt.readings)}`}
            {choices.length === 0 && !isSettled && ` ${kind === 'year' ? words.noYear : words.inText}`}
          </p>
          {found.length > 0 && (
            <ReadingPreview
              found={found}
              onReject={(one) => {
                judge(editor, [one], 'wrong')
                buttons()[0]?.focus()
              }}
            />
          )}
          <div className="walk-choices">
            {choices.map((choice, index) => (
              <Button
                // Keyed by index, so that the focused button survives into the next question.
                key={index}
                small
                className="walk-choice"
                onClick={({ currentTarget }) => accept(index, currentTarget)}
              >
                {choice}
              </Button>
            ))}
          </div>
        </>
      )}
      <div className="row walk-others">
        {hasFix(question) && (
          <Button variant="quiet" small aria-keyshortcuts="E" onClick={fix}>
            {words.correct}
          </Button>
        )}
        {next !== null && (
          <Button variant="quiet" small className="walk-next" aria-keyshortcuts="ArrowRight" onClick={next}>
            {words.next}
          </Button>
        )}
        {!isSettled && (
          <Button
            variant="quiet"
            small
            className="walk-leave"
            aria-keyshortcuts="Escape"
            onClick={() => walk.skip(question)}
          >
            {words.skip}
          </Button>
        )}
      </div>
    </div>
  )
}

export function BackButton({ back }: { back: () => void }) {
  const words = useMessages(walkWords)
  return (
    <Button
      variant="icon"
      aria-label={words.back}
      title={words.back}
      aria-keyshortcuts="ArrowLeft"
      onClick={back}
    >
      <ChevronLeft size={18} aria-hidden />
    </Button>
  )
}

const answerButtons = (card: HTMLElement | null): HTMLButtonElement[] => [
  ...(card?.querySelectorAll<HTMLButtonElement>('.walk-choice, .walk-others button') ?? []),
]

const doubtOf = (question: Question): Goal['doubt'] =>
  question.kind === 'doubt' ? question.goal.doubt : question.kind === 'amount' ? question.item.doubt : null

/** The field that the form focuses. */
const INITIAL_FIELD: Partial<Record<Question['kind'], FixField>> = {
  doubt: 'figure',
  undated: 'months',
  months: 'months',
  amount: 'amount',
}

/** Whether a question is about an entry, whose form can then be opened. */
const hasFix = (question: Question): boolean => question.kind !== 'year' && !('passages' in question)
