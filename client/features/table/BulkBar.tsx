import { type ReactNode, useState } from 'react'
import type { Plan } from '#shared/plan/plan.ts'
import { commonWords } from '../../i18n/common.ts'
import { useMessages } from '../../i18n/messages.ts'
import { joinWords } from '../../lib/joinWords.ts'
import type { Journal } from '../../sync/record/journal.ts'
import { Button } from '../../ui/Button.tsx'
import { useDraft } from '../../ui/useDraft.ts'
import { type FormChanges, withPickedMonth } from '../fieldEditor/draft.ts'
import { fieldFormWords } from '../fieldEditor/messages.ts'
import type { OpenedEntry } from '../fieldEditor/openEntry.ts'
import { MonthPopover } from '../months/MonthPopover.tsx'
import { changesOfCell, wordsOfCell } from './cellFields.ts'
import { tableWords } from './messages.ts'
import { OwnerPopover, WordsForm } from './OwnerPopover.tsx'

type BulkBarProps = {
  journal: Journal
  count: number
  plan: Plan
  people: readonly string[]
  onApply: (changesFor: (opened: OpenedEntry) => FormChanges) => void
  onCancel: () => void
  /** Further buttons. */
  children: ReactNode
}

/** What can be done with the selected rows. */
export function BulkBar({ journal, count, plan, people, onApply, onCancel, children }: BulkBarProps) {
  const words = useMessages(tableWords)
  const { owners } = useMessages(fieldFormWords)
  const { cancel } = useMessages(commonWords)
  const [open, setOpen] = useState<{ name: 'setOwner' | 'setTime'; anchor: HTMLElement } | null>(null)
  const close = (): void => setOpen(null)
  const time = useDraft(journal, {
    name: 'time of several',
    label: words.setTime,
    initial: '',
    words: joinWords,
    isOpen: open?.name === 'setTime',
  })
  const setTime: BulkBarProps['onApply'] = (changesFor) => {
    time.discard()
    onApply(changesFor)
  }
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
      {children}
      <Button variant="quiet" onClick={onCancel}>
        {cancel}
      </Button>
      {open?.name === 'setOwner' && (
        <OwnerPopover
          journal={journal}
          anchor={open.anchor}
          label={owners}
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
            setTime((opened) => ({ due: withPickedMonth(opened, wordsOfCell(opened, 'time'), month) }))
          }
          onClose={time.closing(close)}
        >
          <Button small onClick={() => setTime(() => ({ due: '' }))}>
            {words.noMonth}
          </Button>
          <WordsForm
            label={words.otherTime}
            example={fieldFormWords[plan.lang].examples.months}
            value={time.value}
            onChange={time.set}
            onApply={(typed) => setTime((opened) => changesOfCell(opened, 'time', typed))}
          />
        </MonthPopover>
      )}
    </div>
  )
}
