import { useState } from 'react'
import { suggestedText, type Thread } from '#shared/record/threads.ts'
import { placedMonths } from '#shared/text/merge/patchText.ts'
import type { SuggestionResult } from '#shared/text/suggestion.ts'
import type { Commenting } from '../../editor/comments/commenting.ts'
import { commentWords } from './messages.ts'
import { useMessages } from '../../i18n/messages.ts'
import { readingWords } from '../../i18n/readings.ts'
import { revisionWords } from './revisionMessages.ts'
import { ErrorNote } from '../../ui/ErrorNote.tsx'
import { FactChanges } from '../../ui/FactChanges.tsx'
import { Redline } from '../../ui/Redline.tsx'
import { Button } from '../../ui/Button.tsx'
import { useTask } from '../../ui/useTask.ts'

type SuggestionProps = { thread: Thread; commenting: Commenting; mayAccept: boolean; onAccepted: () => void }

/** A suggested wording. If the quoted words have changed, accepting asks again with the current ones. */
export function Suggestion({ thread, commenting, mayAccept, onAccepted }: SuggestionProps) {
  const words = useMessages(commentWords)
  const revision = useMessages(revisionWords)
  const { month } = useMessages(readingWords)
  const [result, setResult] = useState<SuggestionResult | null>(null)
  const task = useTask({ concurrent: true })
  const { resolved, word, fromDraft } = thread
  const text = suggestedText(thread)
  if (text === null) return resolved ? null : <FactChanges facts={word?.facts} />
  const isChanged = !resolved && result?.outcome === 'changed'
  const before = isChanged ? result.current : text.before
  const months = thread.patch ? placedMonths(thread.patch) : []
  const accept = async (): Promise<void> => {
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
      {!resolved && <FactChanges facts={word?.facts} />}
      {months.length > 0 && (
        <p className="soft">
          {revision.months(months.map((one) => (typeof one === 'number' ? month(one) : one)))}
        </p>
      )}
      {(word ?? fromDraft)?.contested && !resolved && (
        <p>
          <span className="panel-chip tone-warn">{word ? words.contested : revision.contested}</span>
        </p>
      )}
      <ErrorNote error={task.error} />
      {mayAccept && !resolved && (
        <>
          {(isChanged || result?.outcome === 'missing') && (
            <p role="alert" className="warning-note">
              {isChanged ? words.suggestionChanged : words.suggestionMissing}
            </p>
          )}
          <Button
            variant="primary"
            small
            // Ignore the second click of a double click: it would confirm the warning unseen, or hit the next card.
            onClick={({ detail }) => detail < 2 && task.run(accept)}
          >
            {isChanged ? words.acceptAnyway : words.accept}
          </Button>
        </>
      )}
    </div>
  )
}
