import { type ReactNode, useDeferredValue, useMemo, useState } from 'react'
import type { BlockId } from '#shared/plan/ids.ts'
import { readerNotes } from '#shared/questions/readerNotes.ts'
import type { TypedPlanState } from '../../editor/readings/typedPlan.ts'
import { useLanguage } from '../../i18n/language.ts'
import { useMessages } from '../../i18n/messages.ts'
import { readingWords } from '../../i18n/readings.ts'
import { usePlanLang } from '../../ui/planLang.ts'
import { usePaged } from '../../ui/usePaged.tsx'
import { questionWords } from './questionMessages.ts'

type Props = { typed: TypedPlanState; onGo: (block: BlockId) => void }

function NoteList({ typed: current, onGo }: Props): ReactNode {
  const { noNotes } = useMessages(questionWords)
  const { why } = useMessages(readingWords)
  const [language, lang] = [useLanguage(), usePlanLang()]
  const typed = useDeferredValue(current)
  const notes = useMemo(() => readerNotes(typed, language, why), [typed, language, why])
  const { shown, moreButton } = usePaged(notes)
  if (notes.length === 0) return <p className="soft">{noNotes}</p>
  return (
    <>
      <ul className="list check-list">
        {shown.map(({ block, quote, message }, index) => (
          <li key={`${block} ${index}`}>
            <button type="button" className="check-place" onClick={() => onGo(block)}>
              <span lang={lang}>{quote}</span> <small className="soft">{message}</small>
            </button>
          </li>
        ))}
      </ul>
      {moreButton}
    </>
  )
}

/** The reader's other notes, outside the count. They need a search of the whole plan, so it waits until they are opened. */
export function ReaderNotes(props: Props): ReactNode {
  const words = useMessages(questionWords)
  const [isOpen, setOpen] = useState(false)
  return (
    <details
      className="check-group check-notes"
      onToggle={({ currentTarget }) => setOpen(currentTarget.open)}
    >
      <summary>{words.notes}</summary>
      {isOpen && <NoteList {...props} />}
    </details>
  )
}
