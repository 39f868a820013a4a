import { useRef } from 'react'
import type { Journal } from '../../sync/record/journal.ts'
import type { Waiting } from '../../sync/record/recordStore.ts'
import { suggestedText } from '#shared/record/threads.ts'
import { commentWords } from './messages.ts'
import { useMessages } from '../../i18n/messages.ts'
import { useRefusalReason } from '../../ui/useRefusalReason.ts'
import { Button } from '../../ui/Button.tsx'
import { ConfirmButton } from '../../ui/ConfirmDialog.tsx'
import { CopyButton } from '../../ui/CopyButton.tsx'

/** The user's events that the server rejected, with the reason and buttons to copy, retry or discard. */
export function RefusedList({ journal, refused }: { journal: Journal; refused: readonly Waiting[] }) {
  const words = useMessages(commentWords)

  const reasonOf = useRefusalReason()
  const list = useRef<HTMLElement>(null)
  const kinds: Partial<Record<string, string>> = words.kinds
  if (refused.length === 0) return null
  return (
    <section
      ref={list}
      tabIndex={-1}
      className="warning-note stack gap-1 comments-refused"
      aria-label={words.refusedTitle}
    >
      <h2>{words.refusedTitle}</h2>
      <p>{words.refusedIntro}</p>
      <ul className="list stack">
        {refused.map(({ id, body, refused: code }) => {
          const suggestion = body.kind === 'comment' ? suggestedText(body) : null
          const change = suggestion && `“${suggestion.before}” → “${suggestion.after}”`
          const text = 'text' in body ? [change, body.text].filter(Boolean).join('\n') : null
          return (
            <li key={id} className="stack gap-1">
              <p role="alert">
                {[kinds[body.kind], code && reasonOf(code, body)].filter(Boolean).join(' · ')}
              </p>
              {text !== null && <blockquote className="prewrap">{text}</blockquote>}
              <div className="row">
                {text !== null && <CopyButton small text={text} />}
                <Button small onClick={() => journal.retry(id)}>
                  {words.retry}
                </Button>
                {text === null ? (
                  <Button small onClick={() => journal.drop(id)}>
                    {words.discard}
                  </Button>
                ) : (
                  <ConfirmButton
                    small
                    action={words.discard}
                    title={words.discardTitle}
                    body={words.discardBody}
                    onConfirm={() => journal.drop(id)}
                    focusAfter={list}
                  />
                )}
              </div>
            </li>
          )
        })}
      </ul>
    </section>
  )
}
