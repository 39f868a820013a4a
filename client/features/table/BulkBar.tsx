import { useState } from 'react'
import type { Plan } from '#shared/plan/plan.ts'
import { formatMonths } from '#shared/reading/render/notes.ts'
import { commonWords } from '../../i18n/common.ts'
import { useMessages } from '../../i18n/messages.ts'
import { Button } from '../../ui/Button.tsx'
import type { Changes } from '../fix/draft.ts'
import { fixWords } from '../fix/messages.ts'
import { langFor, type OpenedEntry } from '../fix/openEntry.ts'
import { MonthPopover } from '../months/MonthPopover.tsx'
import { changesOfCell } from './cellFields.ts'
import { tableWords } from './messages.ts'
import { OwnerPopover, WordsForm } from './OwnerPopover.tsx'

type BulkBarProps = {
  count: number
  plan: Plan
  people: readonly string[]
  onApply: (changesFor: (opened: OpenedEntry) => Changes) => void
  onCancel: () => void
}

/** What can be done with the selected rows. */
export function BulkBar({ count, plan, people, onApply, onCancel }: BulkBarProps) {
  const words = useMessages(tableWords)
  const { owners } = useMessages(fixWords)
  const { cancel } = useMessages(commonWords)
  const [open, setOpen] = useState<{ name: 'setOwner' | 'setTime'; anchor: HTMLElement } | null>(null)
  const { examples } = fixWords[plan.lang]
  const close = (): void => setOpen(null)
  const setTime = (time: string): void => onApply((opened) => changesOfCell(opened, 'time', time))
  return (
    <div className="row task-bar" role="group" aria-label={words.selected(count)}>
      <span>{words.selected(count)}</span>
      {(['setOwner', 'setTime'] as const).map((name) => (
        <Button
          key={name}
          aria-haspopup="dialog"
          onClick={({ currentTarget }) => setOpen({ name, anchor: currentTarget })}
        >
          {words[name]}
        </Button>
      ))}
      <Button variant="quiet" onClick={onCancel}>
        {cancel}
      </Button>
      {open?.name === 'setOwner' && (
        <OwnerPopover
          anchor={open.anchor}
          label={owners}
          example={examples.owners}
          people={people}
          lang={plan.lang}
          onApply={(names) => onApply(() => ({ owners: names }))}
          onClose={close}
        />
      )}
      {open?.name === 'setTime' && (
        <MonthPopover
          anchor={open.anchor}
          plan={plan}
          name={words.selected(count)}
          // Recurring work keeps its frequency in its new month.
          onPick={(month) =>
            onApply(({ sentence }) => ({ due: formatMonths([month], null, langFor(sentence, plan)) }))
          }
          onClose={close}
        >
          <Button small onClick={() => onApply(() => ({ due: '' }))}>
            {words.noMonth}
          </Button>
          <WordsForm label={words.otherTime} example={examples.months} onApply={setTime} />
        </MonthPopover>
      )}
    </div>
  )
}
