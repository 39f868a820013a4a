import type { Editor } from '@tiptap/core'
import { useState } from 'react'
import type { Gap, Passage } from '#shared/reading/reader/gaps/gap.ts'
import { gapText } from '#shared/reading/reader/questionText.ts'
import { markPassages } from '../../editor/commands/readAs.ts'
import { goToBlock } from '../../editor/navigation/goToBlock.ts'
import type { TypedPlanState } from '../../editor/readings/typedPlan.ts'
import { MonthButtons } from '../../editor/toolbar/MonthButtons.tsx'
import { currentLanguage } from '../../i18n/language.ts'
import { useMessages } from '../../i18n/messages.ts'
import { readingWords } from '../../i18n/readings.ts'
import { Button } from '../../ui/Button.tsx'
import { usePlanLang } from '../../ui/planLang.ts'
import { gapWords } from './gapMessages.ts'
import { TableQuestion } from './TableQuestion.tsx'

/** More passages are shown on request. */
const FIRST_PASSAGES = 4

type Props = {
  gap: Gap
  typed: TypedPlanState
  editor: Editor
  /** The class of the answer buttons. */
  className?: string
  onAnswered: () => void
}

function Passages({
  gap,
  editor,
  onDrop,
}: Pick<Props, 'gap' | 'editor'> & { onDrop: (passage: Passage) => void }) {
  const words = useMessages(gapWords)
  const reading = useMessages(readingWords)
  const lang = usePlanLang()
  const [showsAll, setShowsAll] = useState(false)
  const { kind, passages } = gap
  const mayDrop = passages.length > 1 && (kind === 'lines' || kind === 'figures')
  return (
    <>
      <ul className="list divided gap-passages">
        {passages.slice(0, showsAll ? undefined : FIRST_PASSAGES).map((passage) => (
          <li key={`${passage.block} ${passage.start}`} className="row nowrap gap-1">
            {passage.months.length > 0 && (
              <span className="panel-chip">{reading.list(passage.months.map(reading.month))}</span>
            )}
            {passage.date && <span className="panel-chip">{passage.date.join('/')}</span>}
            <Button
              variant="bare"
              className="grow truncate"
              lang={lang}
              title={passage.words}
              onClick={() => goToBlock(editor, passage.block)}
            >
              {passage.words}
            </Button>
            {mayDrop && (
              <Button
                variant="quiet"
                small
                aria-label={words.dropOf(passage.words)}
                onClick={() => onDrop(passage)}
              >
                {words.drop}
              </Button>
            )}
          </li>
        ))}
      </ul>
      {passages.length > FIRST_PASSAGES && (
        <Button variant="quiet" small aria-expanded={showsAll} onClick={() => setShowsAll(!showsAll)}>
          {showsAll ? words.fewer : words.all(passages.length)}
        </Button>
      )}
    </>
  )
}

/** A table or run that gave no data, with answers that hold for all of it. */
export function GapQuestion({ gap, ...props }: Props) {
  return gap.kind === 'column' ? (
    <TableQuestion gap={gap} {...props} />
  ) : (
    <PassagesQuestion gap={gap} {...props} />
  )
}

function PassagesQuestion({ gap, typed, editor, className, onAnswered }: Props) {
  const words = useMessages(gapWords)
  const reading = useMessages(readingWords)
  const [isPicking, setPicking] = useState(false)
  const { passages } = gap
  const mark = (as: Parameters<typeof markPassages>[3], marked = passages): void =>
    markPassages(editor, typed.blocks, marked, as)
  const answer = (label: string, write: () => void) => (
    <Button
      key={label}
      small
      className={className}
      onClick={() => {
        write()
        onAnswered()
      }}
    >
      {label}
    </Button>
  )
  const months = [...new Set(passages.map((passage) => reading.list(passage.months.map(reading.month))))]
  const isDated = !months.includes('')
  // Where the passages name several months, the picked one is for those that name none.
  const pick = (month: number): void => {
    mark(
      'item',
      passages.map((one) => (months.length > 1 && one.months.length > 0 ? one : { ...one, months: [month] })),
    )
    onAnswered()
  }
  return (
    <>
      <p>{gapText(gap, currentLanguage())}</p>
      <Passages gap={gap} editor={editor} onDrop={(passage) => mark('checked', [passage])} />
      <div className="walk-choices">
        {words.dateOrders.map((label, at) => {
          const dated = passages.flatMap((one) =>
            one.date ? { ...one, months: one.date.slice(at, at + 1) } : [],
          )
          const isPossible =
            dated.length > 0 && dated.every(({ months: [month = 0] }) => month >= 1 && month <= 12)
          return isPossible && answer(label, () => mark('item', dated))
        })}
        {gap.kind === 'figures' && answer(words.goals, () => mark('goal'))}
        {gap.kind === 'lines' &&
          isDated &&
          answer(months.length > 1 ? words.ownMonths : words.inMonth(passages.length, months.join()), () =>
            mark('item'),
          )}
        {gap.kind === 'lines' && (!isDated || months.length === 1) && (
          <Button
            small
            className={className}
            aria-expanded={isPicking}
            onClick={() => setPicking(!isPicking)}
          >
            {isDated ? words.otherMonth : words.pickMonth}
          </Button>
        )}
        {answer(gap.kind === 'unread' || (gap.kind === 'lines' && !isDated) ? words.keep : words.no, () =>
          mark('checked'),
        )}
      </div>
      {isPicking && <MonthButtons plan={typed.plan} onPick={pick} />}
      {isPicking && !isDated && passages.length > 1 && <p className="hint">{words.differentMonths}</p>}
    </>
  )
}
