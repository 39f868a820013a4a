import { useState } from 'react'
import { suggestedText, type Thread } from '../../../shared/record/threads.ts'
import type { SuggestionResult } from '../../../shared/text/suggestion.ts'
import type { Commenting } from '../../editor/comments/commenting.ts'
import { commentWords } from './messages.ts'
import { useMessages } from '../../i18n/messages.ts'
import { ErrorNote } from '../../ui/ErrorNote.tsx'
import { Redline } from '../../ui/Redline.tsx'

type SuggestionProps = { thread: Thread; commenting: Commenting; mayAccept: boolean; onAccepted: () => void }

/** A suggested wording. If the quoted words have changed, accepting asks again with the current ones. */
export function Suggestion({ thread, commenting, mayAccept, onAccepted }: SuggestionProps) {
  const words = useMessages(commentWords)
  const [result, setResult] = useState<SuggestionResult | null>(null)
  const [error, setError] = useState<unknown>(null)
  const { resolved, word } = thread
  const text = suggestedText(thread)
  if (text === null) return null
  const isChanged = !resolved && result?.outcome === 'changed'
  const before = isChanged ? result.current : text.before
  const accept = async (): Promise<void> => {
    setError(null)
    const next = await commenting.accept(thread.id, before)
    setResult(next)
    if (next.outcome === 'applied' || next.outcome === 'unchanged') onAccepted()
  }
  return (
    <div className="suggestion">
      <p>
        <strong>
          {text.after === '' ? words.suggestDelete : before === '' ? words.suggestAdd : words.changeTo}
        </strong>{' '}
        <Redline before={before} after={text.after} />
      </p>
      {word?.contested && !resolved && (
        <p>
          <span className="panel-chip panel-chip-warn">{words.contested}</span>
        </p>
      )}
      <ErrorNote error={error} />
      {mayAccept && !resolved && (
        <>
          {(isChanged || result?.outcome === 'missing') && (
            <p role="alert" className="comments-note">
              {isChanged ? words.suggestionChanged : words.suggestionMissing}
            </p>
          )}
          <button
            type="button"
            className="panel-button panel-button-primary"
            // The second half of a double click would confirm unread, or hit the next card.
            onClick={({ detail }) => detail < 2 && void accept().catch(setError)}
          >
            {isChanged ? words.acceptAnyway : words.accept}
          </button>
        </>
      )}
    </div>
  )
}
