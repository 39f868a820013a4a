import type { ComponentProps, ReactNode } from 'react'
import type { Plan } from '#shared/plan/plan.ts'
import { MonthButtons } from '../../editor/toolbar/MonthButtons.tsx'
import { useMessages } from '../../i18n/messages.ts'
import { Popover } from '../../ui/Popover.tsx'
import { monthWords } from './messages.ts'

type Props = Pick<ComponentProps<typeof Popover>, 'anchor' | 'finalFocus'> & {
  plan: Plan
  /** What is moved. */
  name: string
  onPick: (month: number) => void
  onClose: () => void
  children?: ReactNode
}

/** The month picker beside what it moves. */
export function MonthPopover({ plan, name, onPick, onClose, children, ...popover }: Props) {
  const words = useMessages(monthWords)
  return (
    <Popover
      sticky
      align="start"
      {...popover}
      className="stack compact gap-2"
      aria-label={words.moveOf(name)}
      onClose={onClose}
    >
      <MonthButtons
        plan={plan}
        onPick={(month) => {
          onClose()
          onPick(month)
        }}
      />
      {children}
    </Popover>
  )
}
