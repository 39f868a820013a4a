import type { Editor } from '@tiptap/core'
import { type KeyboardEvent, useEffect, useRef } from 'react'
import { correct } from '../../../shared/plan/fix.ts'
import type { Goal, Plan } from '../../../shared/plan/plan.ts'
import type { Question } from '../../../shared/reading/questions.ts'
import { requestFix, type FixField } from '../../editor/readings/fixRequest.ts'
import { highlightRange, positionOf } from '../../editor/navigation/goToBlock.ts'
import { isImeKey } from '../../lib/ime.ts'
import type { TypedPlanState } from '../../editor/readings/typedPlan.ts'
import { asOneUndo } from '../../editor/yjs/undo.ts'
import { useMessages } from '../../i18n/messages.ts'
import { readingWords } from '../../i18n/readings.ts'
import { walkWords } from './messages.ts'
import { usePlanLang } from '../../ui/planLang.ts'
import { Button } from '../../ui/Button.tsx'
import { maskedYearIn } from '../../../shared/plan/maskedYear.ts'
import { goalChips, itemChips } from '../../editor/readings/chips.ts'
import type { BlockId } from '../../../shared/plan/ids.ts'
import { saidBy } from '../fix/automatic.ts'
import { fixNow, writeFix } from '../fix/writeFix.ts'
import { makeBlock } from '../../editor/commands/makeBlock.ts'
import type { MoveTarget } from '../months/MovePopover.tsx'
import { choicesOf, chosenFields } from './choices.ts'
import type { Walk } from './useWalk.ts'

/** Writes a year in place of the first masked one of a block (20xx年), in one step of undo; false when it is gone by now. */
function writeYear(editor: Editor, block: BlockId, year: string): boolean {
  const position = positionOf(editor, block)
  const node = position === null ? null : editor.state.doc.nodeAt(position)
  if (position === null || node === null) return false
  let isWritten = false
  editor.state.doc.nodesBetween(position, position + node.nodeSize, (one, at) => {
    if (!one.isTextblock || isWritten) return !isWritten
    const masked = maskedYearIn(one.textBetween(0, one.content.size, undefined, '\n'))
    if (masked === null) return false
    const from = at + 1 + masked.start
    editor.view.dispatch(editor.state.tr.insertText(year, from, from + masked.mask.length))
    isWritten = true
    return false
  })
  return isWritten
}

/** What was found in the text that is asked about: each goal and task with what was understood of it. */
function FoundHere({ block, plan }: { block: BlockId; plan: Plan }) {
  const lang = usePlanLang()
  const isHere = (one: { block: BlockId; source: string }): boolean =>
    one.block === block && one.source === 'prose'
  const found = [
    ...plan.goals
      .filter(isHere)
      .map((goal) => ({ words: goal.metric || goal.quote, chips: goalChips(goal) })),
    ...plan.monthly
      .filter(isHere)
      .map((item) => ({ words: item.task || item.quote, chips: itemChips(item) })),
  ]
  if (found.length === 0) return null
  return (
    <ul className="walk-found">
      {found.map(({ words, chips }, index) => (
        <li key={index}>
          <span lang={lang}>{words}</span>
          {chips.map((chip, at) => (
            <span key={at} className={chip.isOpen ? 'panel-chip tone-warn' : 'panel-chip'}>
              {chip.words}
            </span>
          ))}
        </li>
      ))}
    </ul>
  )
}

type AskedProps = {
  walk: Walk
  question: Question
  typed: TypedPlanState
  editor: Editor
  onPickMonth: (target: MoveTarget) => void
  onClose: () => void
}

/** One place with what can be said about it, by buttons and keys; also one that was gone back to. */
export function Asked({ walk, question, typed, editor, onPickMonth, onClose }: AskedProps) {
  const words = useMessages(walkWords)
  const reading = useMessages(readingWords)
  const lang = usePlanLang()
  const box = useRef<HTMLDivElement>(null)
  /** The place that was given the focus. */
  const focused = useRef('')
  const { key, kind, block, start, quote } = question
  const { back, next, isSettled } = walk
  const doubt = doubtOf(question)
  const at = question.kind === 'doubt' ? question.at : 0
  const choices = choicesOf(question, isSettled, words, reading)
  // A sum that may be wrong is not confirmed by a key too many: the way to correct it comes first.
  const proposed =
    question.kind === 'doubt' && choices.length > 0
      ? question.proposed
      : kind === 'amount'
        ? choices.length
        : 0
  const isSilent = choices.length === 0 && !hasFix(question)
  const buttons = (): HTMLButtonElement[] => [
    ...(box.current?.querySelectorAll<HTMLButtonElement>('.walk-choice') ?? []),
  ]

  useEffect(() => {
    const asked = `${key} ${isSettled}`
    if (focused.current !== asked) {
      focused.current = asked
      const all = box.current?.querySelectorAll('button')
      // What is settled is not chosen anew by a key too many.
      const on = box.current?.querySelector<HTMLButtonElement>('.walk-next')
      // Where nothing can be said, Enter goes on, not back.
      const leave = box.current?.querySelector<HTMLButtonElement>('.walk-leave')
      const first = isSettled ? on : isSilent ? leave : all?.[proposed]
      first?.focus()
    }
    // On a phone the text was hidden until this render.
    const frame = requestAnimationFrame(() => highlightRange(editor, { block, start, length: quote.length }))
    return () => cancelAnimationFrame(frame)
  }, [key, isSettled, isSilent, proposed, editor, block, start, quote])

  const accept = (index: number, button: HTMLButtonElement): void => {
    if (question.kind === 'undated') {
      const item = typed.plan.monthly.find((one) => one.block === block) ?? question.item
      onPickMonth({ item, anchor: button })
      return
    }
    if (question.kind === 'cell' || question.kind === 'tasks' || question.kind === 'unread') {
      walk.confirm(question)
      return
    }
    if (question.kind === 'year') {
      const year = question.choices[index]
      if (year !== undefined) asOneUndo(editor, () => writeYear(editor, block, year))
    } else if (question.kind === 'prose') {
      // The first choice confirms the preview and leaves the text alone.
      const kind = question.kinds[index - 1]
      if (kind === undefined) {
        walk.confirm(question)
        return
      }
      asOneUndo(editor, () => makeBlock(editor, block, kind))
    } else {
      const fix = fixNow(editor, block)
      const fields = chosenFields(question, index)
      const said = saidBy(typed, block)
      // Whoever came back to a place may find its words changed meanwhile: then the text is the place to mend.
      if (fix !== null && fields !== null && said[at]?.quote === quote)
        asOneUndo(editor, () => writeFix(editor, block, correct(fix, fields, said, at)))
    }
    walk.settle(question)
  }
  // The first button stays for the next question: the popover gives the focus back to it.
  const fix = (): void => {
    const [anchor] = box.current?.querySelectorAll('button') ?? []
    if (anchor === undefined) return
    walk.mayAnswer(question)
    requestFix(anchor, block, FIELD[kind] ?? 'figure', at)
  }
  const pass = isSettled && next !== null ? next : () => walk.leave(question)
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
    else if (pressed === 'Escape') pass()
    else if (pressed.toLowerCase() === 'e' && hasFix(question)) fix()
    else return
    event.preventDefault()
  }
  return (
    <div ref={box} className="stack gap-2" role="group" aria-label={words.title} onKeyDown={onKeyDown}>
      <p className="hint" role="status">
        {words.progress(walk.at, walk.all)}
      </p>
      <blockquote className="clamp walk-quote" lang={lang}>
        {quote}
      </blockquote>
      <p>
        {isSettled ? words.settled : words[kind]}
        {doubt !== null && ` ${reading.why(doubt.reason, doubt.readings)}`}
        {choices.length === 0 && !isSettled && ` ${kind === 'year' ? words.noYear : words.inText}`}
      </p>
      {/* A year has nothing to do with the goals and tasks around it. */}
      {kind !== 'year' && <FoundHere block={block} plan={typed.plan} />}
      <div className="stack gap-2">
        {choices.map((choice, index) => (
          <Button
            // The same buttons for each question, so that the focus has where to return.
            key={index}
            small
            className="walk-choice"
            onClick={({ currentTarget }) => accept(index, currentTarget)}
          >
            {choice}
          </Button>
        ))}
      </div>
      <div className="row walk-others">
        {hasFix(question) && (
          <Button small aria-keyshortcuts="E" onClick={fix}>
            {words.correct}
          </Button>
        )}
        {back !== null && <BackButton back={back} />}
        {next !== null && (
          <Button small className="walk-next" aria-keyshortcuts="ArrowRight" onClick={next}>
            {words.next}
          </Button>
        )}
        {!isSettled && (
          <Button
            small
            className="walk-leave"
            aria-keyshortcuts="Escape"
            onClick={() => walk.leave(question)}
          >
            {words.leave}
          </Button>
        )}
        <Button small onClick={onClose}>
          {words.stop}
        </Button>
      </div>
      <p className="hint walk-keys">
        {words.keys({
          hasChoice: choices.length > 0,
          hasFix: hasFix(question),
          hasBack: back !== null,
          hasNext: next !== null,
          isSettled,
        })}
      </p>
    </div>
  )
}

/** 上一处. */
export function BackButton({ back }: { back: () => void }) {
  const words = useMessages(walkWords)
  return (
    <Button small aria-keyshortcuts="ArrowLeft" onClick={back}>
      {words.back}
    </Button>
  )
}

/** The readings between which a member chooses. */
const doubtOf = (question: Question): Goal['doubt'] =>
  question.kind === 'doubt' ? question.goal.doubt : question.kind === 'amount' ? question.item.doubt : null

/** Where the form of corrections begins; at the figure otherwise. */
const FIELD: Partial<Record<Question['kind'], FixField>> = {
  undated: 'months',
  months: 'months',
  amount: 'amount',
}

/** Whether the form of corrections has something to say there: not of a year, which stands in the text, nor of what can only be confirmed. */
const hasFix = ({ kind }: Question): boolean => !['year', 'cell', 'tasks', 'unread'].includes(kind)
