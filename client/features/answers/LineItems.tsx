/** The items of the line menu, for the text and for the table. */
import { ChevronRight } from 'lucide-react'
import type { ReactNode } from 'react'
import type { Sum } from '#shared/plan/plan.ts'
import { useMessages } from '../../i18n/messages.ts'
import { MenuItem, MenuRadioGroup, MenuSeparator } from '../../ui/Menu.tsx'
import type { LineAnswer } from './lines.ts'
import { answerWords } from './messages.ts'
import type { ShownSum } from './sums.ts'

type LineItemsProps = {
  /** Says which words are meant. */
  label: string
  state: LineAnswer | null
  offersCost: boolean
  onAnswer: (answer: LineAnswer) => void
}

const ANSWERS = ['goal', 'monthlyItem', 'cost', 'plain'] as const

export function LineItems({ label, state, offersCost, onAnswer }: LineItemsProps): ReactNode {
  const words = useMessages(answerWords)
  const answers = ANSWERS.filter((one) => one !== 'cost' || offersCost)
  return (
    <>
      <p className="menu-label" aria-hidden>
        {label}
      </p>
      <MenuRadioGroup<LineAnswer | null>
        label={label}
        options={answers.map((value) => ({ value, label: words.lines[value] }))}
        value={state}
        onChange={(answer) => answer && onAnswer(answer)}
      />
    </>
  )
}

type SumItemsProps = { sums: readonly ShownSum[]; onOpen: (sum: Sum) => void }

/** A line's sums with their states. Each leads to its sum menu. */
export function SumItems({ sums, onOpen }: SumItemsProps): ReactNode {
  const words = useMessages(answerWords)
  if (sums.length === 0) return null
  return (
    <>
      <MenuSeparator />
      {sums.map(({ sum, state }) => (
        <MenuItem key={`${sum.block} ${sum.start}`} aria-haspopup="menu" onClick={() => onOpen(sum)}>
          <span>{words.sumState(sum.quote, words.sums[state])}</span>
          <ChevronRight size={16} aria-hidden />
        </MenuItem>
      ))}
    </>
  )
}
