import { useRef, useState } from 'react'
import { isImeKey } from '../../lib/ime.ts'
import { useMessages } from '../../i18n/messages.ts'
import { joinWords } from '../../lib/joinWords.ts'
import type { Journal } from '../../sync/record/journal.ts'
import { useDraft } from '../../ui/useDraft.ts'
import { planWords } from './messages.ts'

type TitleFieldProps = {
  journal: Journal
  /** As it is shown: the name, or that there is none. */
  title: string
  /** What is in the field when it opens. */
  name: string
  onName: (name: string) => void
}

/** The plan's name as a button that becomes a field: Enter or leaving it gives the name, Esc leaves the old one. */
export function TitleField({ journal, title, name, onName }: TitleFieldProps) {
  const words = useMessages(planWords)
  const [isOpen, setOpen] = useState(false)
  const draft = useDraft(journal, {
    name: 'title',
    label: words.rename,
    initial: name,
    words: joinWords,
    basis: () => name,
    isOpen,
  })
  const button = useRef<HTMLButtonElement>(null)
  const end = (isKept: boolean, isByKey: boolean): void => {
    const given = draft.value.trim()
    if (isKept && given !== '' && given !== name) onName(given)
    draft.discard()
    setOpen(false)
    if (isByKey) requestAnimationFrame(() => button.current?.focus())
  }
  if (!isOpen)
    return (
      <button
        ref={button}
        type="button"
        className="plan-name"
        title={words.rename}
        onClick={() => setOpen(true)}
      >
        {title}
      </button>
    )
  return (
    <input
      className="plan-name-field"
      autoFocus
      aria-label={words.rename}
      value={draft.value}
      onFocus={(event) => event.target.select()}
      onChange={(event) => draft.set(event.target.value)}
      onBlur={() => end(true, false)}
      onKeyDown={(event) => {
        if ((event.key !== 'Enter' && event.key !== 'Escape') || isImeKey(event.nativeEvent)) return
        event.preventDefault()
        end(event.key === 'Enter', true)
      }}
    />
  )
}
