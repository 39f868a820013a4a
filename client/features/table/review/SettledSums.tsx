import { type ReactNode, useId, useState } from 'react'
import type { BlockId } from '#shared/plan/ids.ts'
import type { Sum } from '#shared/plan/plan.ts'
import { settledSums } from '#shared/questions/sum.ts'
import type { TypedPlanState } from '../../../editor/readings/typedPlan.ts'
import { useMessages } from '../../../i18n/messages.ts'
import { Button } from '../../../ui/Button.tsx'
import { usePaged } from '../../../ui/usePaged.tsx'
import { taskTableOfState } from '../rows.ts'
import { LineWords } from './LineWords.tsx'
import { tableQuestionWords } from './messages.ts'

type Props = {
  typed: TypedPlanState
  onGo: (block: BlockId) => void
  /** Opens the sum menu. Null for those who cannot decide. */
  onMenu: ((sum: Sum, anchor: HTMLElement) => void) | null
}

/** The folded list of subtotals, and of the sums that a member left out. */
export function SettledSums({ typed, onGo, onMenu }: Props): ReactNode {
  const words = useMessages(tableQuestionWords)
  const id = useId()
  const [isOpen, setOpen] = useState(false)
  const lines = settledSums(typed, taskTableOfState(typed))
  const { shown, moreButton } = usePaged(lines)
  if (lines.length === 0) return null
  return (
    <details
      className="settled-sums"
      open={isOpen}
      onToggle={({ currentTarget }) => setOpen(currentTarget.open)}
    >
      <summary>{words.settled(lines.length)}</summary>
      <ul className="list">
        {(isOpen ? shown : []).map((line, index) => (
          <li key={`${line.block} ${line.start}`} className="leftover">
            <div className="leftover-words">
              <LineWords sums={[line]} id={id + index} onGo={onGo} />
              <small className="soft">{words.settledAs['reason' in line.sum ? 'leftOut' : 'subtotal']}</small>
            </div>
            {onMenu && (
              <Button
                small
                variant="quiet"
                aria-describedby={id + index}
                aria-haspopup="menu"
                onClick={({ currentTarget }) => onMenu(line.sum, currentTarget)}
              >
                {words.change}
              </Button>
            )}
          </li>
        ))}
      </ul>
      {moreButton}
    </details>
  )
}
