import { useState } from 'react'
import { suggestedText, type Thread } from '#shared/record/threads.ts'
import { acceptSuggestion } from '../../editor/comments/acceptSuggestion.ts'
import type { Commenting } from '../../editor/comments/commenting.ts'
import { useMessages } from '../../i18n/messages.ts'
import { Button } from '../../ui/Button.tsx'
import { ConfirmButton } from '../../ui/ConfirmDialog.tsx'
import { ErrorNote } from '../../ui/ErrorNote.tsx'
import { useNames } from '../../ui/useNames.ts'
import { useTask } from '../../ui/useTask.ts'
import { revisionWords } from './revisionMessages.ts'

type Props = { threads: readonly Thread[]; commenting: Commenting; editable: boolean }

/** Settles the open ones of `threads` together. `author` names who suggested them. */
function GroupBar({ threads, commenting, editable, author }: Props & { author?: string }) {
  const words = useMessages(revisionWords)
  const task = useTask()
  const [last, setLast] = useState<{ accepted: number; stale: number; seen: ReadonlySet<string> } | null>(
    null,
  )
  const open = threads.filter(({ resolved }) => !resolved)
  const flagged = open.filter(({ word }) => word?.facts).length
  const plain = open.filter((thread) => !thread.word?.facts && suggestedText(thread))
  // The outcome of an earlier revision says nothing about a new one.
  const outcome = last && open.every(({ id }) => last.seen.has(id)) ? last : null
  // A single suggestion has its own button.
  if (open.length < (author === undefined ? 1 : 2) && outcome === null) return null
  const summary = author === undefined ? words.open(open.length) : words.submitted(author, open.length)

  const acceptAll = async (): Promise<void> => {
    let stale = 0
    for (const { id } of plain) if (!(await acceptSuggestion(commenting, id))) stale++
    commenting.active.set(null)
    setLast({ accepted: plain.length - stale, stale, seen: new Set(open.map(({ id }) => id)) })
  }
  const discard = (): void => {
    for (const { id } of open) commenting.journal.propose({ kind: 'resolve', thread: id })
    setLast(null)
  }
  return (
    <section
      className="box padded stack compact revision-bar"
      aria-label={author === undefined ? words.title : words.submittedTitle(author)}
    >
      <p role="status">
        {outcome ? words.accepted(outcome.accepted) : summary}
        {flagged > 0 && (outcome ? words.skipped(flagged) : words.flagged(flagged))}
        {outcome && outcome.stale > 0 && open.length > flagged && words.stale(outcome.stale)}
      </p>
      {open.some(({ word }) => word?.origin === 'paste') && <p className="hint">{words.unchecked}</p>}
      <ErrorNote error={task.error} />
      {editable && open.length > 0 && (
        <div className="row gap-1">
          {plain.length > 0 && (
            <Button small aria-busy={task.isRunning} onClick={() => task.run(acceptAll)}>
              {words.acceptAll}
            </Button>
          )}
          {/* Somebody's opinions are answered, not discarded. */}
          {author === undefined && (
            <ConfirmButton
              variant="quiet"
              small
              action={words.discard}
              title={words.discardTitle(open.length)}
              body={words.discardBody}
              onConfirm={discard}
            />
          )}
        </div>
      )}
    </section>
  )
}

/** One bar for the suggestions of a pasted revision or a new draft, and one for each person's or assistant's own. */
export function RevisionBar({ threads, ...props }: Props) {
  const names = useNames(props.commenting.journal, threads)
  const submitted = Map.groupBy(
    threads.filter((one) => props.editable && !one.word && (one.suggestion ?? one.patch) !== undefined),
    ({ author }) => author,
  )
  return (
    <>
      <GroupBar {...props} threads={threads.filter(({ word }) => word?.origin)} />
      {[...submitted].map(([author, own]) => (
        <GroupBar key={author} {...props} threads={own} author={names.get(author) ?? ''} />
      ))}
    </>
  )
}
