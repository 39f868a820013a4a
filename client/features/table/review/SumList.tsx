/** The list below the rows: the undecided sums that no row shows, and below it those that are settled. */
import { Fragment, type ReactNode, type RefObject, useId, useLayoutEffect, useRef, useState } from 'react'
import type { BlockId } from '#shared/plan/ids.ts'
import type { Sum } from '#shared/plan/plan.ts'
import { useMessages } from '../../../i18n/messages.ts'
import { Button } from '../../../ui/Button.tsx'
import { usePlanLang } from '../../../ui/planLang.ts'
import { usePaged } from '../../../ui/usePaged.tsx'
import { SectionSumsDialog } from '../../answers/SectionSumsDialog.tsx'
import { SumMenu } from '../../answers/SumMenu.tsx'
import type { GridContext } from '../gridContext.ts'
import { buttonsOf, pressAnswer } from './answers.ts'
import { LineWords } from './LineWords.tsx'
import { type ListedLine, listedLines } from './listedLines.ts'
import { tableQuestionWords } from './messages.ts'
import { questionPrompt } from './questionPrompt.ts'
import { SettledSums } from './SettledSums.tsx'
import './review.css'

type Props = { grid: GridContext; root: RefObject<HTMLDivElement | null>; onGo: (block: BlockId) => void }

/** The menu of a sum, or the step of the section under a `heading`. `index` is that of its line. */
type Opened = { anchor: HTMLElement; index: number } & ({ sum: Sum } | { heading: BlockId })

const LINES = '.leftovers li.leftover'

/** Focuses a line's first answer, or its words if it has none. False if the line is not drawn. */
export function focusLine(root: HTMLElement | null, index: number): boolean {
  const line = root?.querySelectorAll(LINES)[index]
  const button = line?.querySelector<HTMLElement>('.leftover-answers button') ?? line?.querySelector('button')
  button?.focus()
  return button != null
}

/** The index of the line that has the focus; -1 if none has. */
export const focusedLine = (root: HTMLElement | null): number =>
  [...(root?.querySelectorAll(LINES) ?? [])].findIndex((line) => line.contains(document.activeElement))

export function SumList({ grid, root, onGo }: Props): ReactNode {
  const { editor, typed, selection } = grid
  const words = useMessages(tableQuestionWords)
  const lang = usePlanLang()
  const id = useId()
  const lines = listedLines(typed)
  const { shown, moreButton } = usePaged(lines)
  const canDecide = editor !== null && !typed.isWordsOnly
  const [opened, setOpened] = useState<Opened | null>(null)
  if (opened !== null && !canDecide) setOpened(null)

  // An answer removes its own button, so the line that takes its place gets the focus.
  const answered = useRef<{ index: number; typed: unknown } | null>(null)
  useLayoutEffect(() => {
    const pending = answered.current
    // The answered lines go only with the next reading.
    if (pending === null || pending.typed === typed) return
    answered.current = null
    if (document.activeElement !== document.body) return
    if (focusLine(root.current, Math.min(pending.index, shown.length - 1))) return
    const summary = root.current?.querySelector<HTMLElement>('.settled-sums summary')
    if (summary) summary.focus()
    else selection.refocus()
  })

  const answersIn = ({ questions }: ListedLine, index: number): ReactNode =>
    questions.map((question) => (
      <Fragment key={question.key}>
        {question.kind === 'sum' && canDecide && (
          <Button
            small
            aria-describedby={id + index}
            aria-haspopup="menu"
            onClick={({ currentTarget: anchor }) => setOpened({ sum: question.sum, anchor, index })}
          >
            {words.decide(question.sum.quote)}
          </Button>
        )}
        {buttonsOf(question)
          .filter(({ isDecision }) => canDecide || !isDecision)
          .map(({ label }) => (
            <Button
              key={label}
              small
              aria-describedby={id + index}
              onClick={({ currentTarget }) => {
                answered.current = { index, typed }
                pressAnswer(grid, question, label, currentTarget)
              }}
            >
              {label}
            </Button>
          ))}
      </Fragment>
    ))

  const popup = ({ anchor, index, ...about }: Opened): ReactNode => {
    const placement = {
      anchor,
      finalFocus: () => anchor.isConnected && anchor,
      onClose: () => setOpened(null),
      onAnswered: () => {
        answered.current = { index, typed }
      },
    }
    if (editor === null) return null
    return 'sum' in about ? (
      <SumMenu {...placement} editor={editor} sum={about.sum} />
    ) : (
      <SectionSumsDialog {...placement} {...{ editor, typed }} heading={about.heading} />
    )
  }

  return (
    <div ref={root} className="task-review">
      {lines.length > 0 && (
        <section className="leftovers" aria-labelledby={id}>
          <div className="leftover leftovers-head">
            <h2 id={id}>{words.title}</h2>
            {editor && !canDecide && <small className="soft">{words.notSuggestible}</small>}
          </div>
          <ul className="list">
            {shown.map((line, index) => {
              const { key, questions, opens } = line
              return (
                <Fragment key={key}>
                  {opens && canDecide && (
                    <li className="leftover-section">
                      <span id={id + key} className="soft" lang={lang}>
                        {opens.heading}
                      </span>
                      <Button
                        small
                        aria-describedby={id + key}
                        aria-haspopup="dialog"
                        onClick={({ currentTarget: anchor }) =>
                          setOpened({ heading: opens.block, anchor, index })
                        }
                      >
                        {words.decideSection}
                      </Button>
                    </li>
                  )}
                  <li className="leftover">
                    <div className="leftover-words">
                      <LineWords sums={questions} id={id + index} onGo={onGo} />
                      {[...new Set(questions.map(questionPrompt))].filter(Boolean).map((note) => (
                        <small key={note} className="text-warn">
                          {note}
                        </small>
                      ))}
                    </div>
                    {editor && <div className="leftover-answers">{answersIn(line, index)}</div>}
                  </li>
                </Fragment>
              )
            })}
          </ul>
          {moreButton}
        </section>
      )}
      <SettledSums
        {...{ typed, onGo }}
        onMenu={canDecide ? (sum, anchor) => setOpened({ sum, anchor, index: lines.length }) : null}
      />
      {opened && popup(opened)}
    </div>
  )
}
