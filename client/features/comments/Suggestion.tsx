import { useSyncExternalStore } from 'react'
import { suggestedText, type Thread } from '#shared/record/threads.ts'
import { placedMonths } from '#shared/text/merge/applying/patchText.ts'
import { acceptSuggestion } from '../../editor/comments/acceptSuggestion.ts'
import type { Commenting } from '../../editor/comments/commenting.ts'
import { commentWords } from './messages.ts'
import { useMessages } from '../../i18n/messages.ts'
import { readingWords } from '../../i18n/readings.ts'
import { revisionWords } from './revisionMessages.ts'
import { SuggestedChange } from './SuggestedChange.tsx'
import { ErrorNote } from '../../ui/ErrorNote.tsx'
import { FactChanges } from '../../ui/FactChanges.tsx'
import { Redline } from '../../ui/Redline.tsx'
import { Button } from '../../ui/Button.tsx'
import { useTask } from '../../ui/useTask.ts'

type SuggestionProps = {
  thread: Thread
  commenting: Commenting
  mayAccept: boolean
  /** It is accepted through its answer, which has the button. */
  needsAnswer: boolean
  onAccepted: () => void
}

/** A suggested change. If something is in its way, it shows what accepting would do to today's text, and asks again. */
export function Suggestion({ thread, commenting, mayAccept, needsAnswer, onAccepted }: SuggestionProps) {
  const words = useMessages(commentWords)
  const revision = useMessages(revisionWords)
  const { month } = useMessages(readingWords)
  const task = useTask({ concurrent: true })
  const { obstacles } = commenting
  const obstacle = useSyncExternalStore(obstacles.subscribe, () => obstacles.get().get(thread.id))
  const { resolved, word, fromDraft } = thread
  const text = suggestedText(thread)
  if (text === null) return resolved ? null : <FactChanges facts={word?.facts} />
  const override = obstacle && obstacle.outcome !== 'missing' ? obstacle : undefined
  const months = thread.patch && !text.months ? placedMonths(thread.patch) : []
  const accept = async (): Promise<void> => {
    if (await acceptSuggestion(commenting, thread.id, override)) onAccepted()
  }
  return (
    <div className="suggestion">
      <SuggestedChange doc={commenting.doc} suggested={thread} isLabelled />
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
      {obstacle && !resolved && (
        <div role="alert" className="warning-note">
          <p>{words.obstacles[obstacle.outcome]}</p>
          {override && override.place.length > 0 && (
            <p className="soft truncate">{words.textAbove(override.place.join(' … '))}</p>
          )}
          {override && <Redline before={override.before} after={override.after} />}
        </div>
      )}
      {mayAccept && !resolved && (override !== undefined || !needsAnswer) && (
        <Button
          variant="primary"
          small
          // Ignore the second click of a double click: it would confirm the warning unseen, or hit the next card.
          onClick={({ detail }) => detail < 2 && task.run(accept)}
        >
          {override ? words.acceptAnyway : words.accept}
        </Button>
      )}
    </div>
  )
}
