import { MAX_NAME_LENGTH } from '#shared/plan/validation/limits.ts'
import type { Me } from '#shared/wire/api.ts'
import { ResponseError } from '../../api/errors.ts'
import { commonWords } from '../../i18n/common.ts'
import { entryWords } from './messages.ts'
import { useMessages } from '../../i18n/messages.ts'
import { ErrorNote } from '../../ui/ErrorNote.tsx'
import { HomeButton } from '../../ui/HomeButton.tsx'
import { EntryLayout } from '../../ui/EntryLayout.tsx'
import { Field } from '../../ui/Field.tsx'
import { useTask } from '../../ui/useTask.ts'

/** A page behind a link: the link's secret, and what happens once somebody is in. */
export type EntryProps = { token: string; onEntered: (me: Me) => void | Promise<void> }

/** One line to type a name in. */
export function NameField({
  label,
  hint,
  ...input
}: {
  label: string
  hint?: string
  value: string
  onChange: (value: string) => void
}) {
  return (
    <Field
      label={label}
      placeholder={hint}
      maxLength={MAX_NAME_LENGTH}
      required
      pattern={undefined}
      autoComplete="off"
      {...input}
    />
  )
}

/** Sends a form once at a time and keeps what went wrong. */
export function useSending(send: () => Promise<void>): { submit: () => void; busy: boolean; error: unknown } {
  const { run, isRunning, error } = useTask()
  return { submit: () => run(send), busy: isRunning, error }
}

/** While a link is looked at, and when it does not work: `sentence` says what to do about a bad one. */
export function LinkPending({ error, sentence }: { error: unknown; sentence: string }) {
  const words = useMessages(entryWords)
  const common = useMessages(commonWords)
  if (error === null) return <p className="card-page">{common.loading}</p>
  const isBad =
    error instanceof ResponseError &&
    error.reason === undefined &&
    (error.code === 'link-invalid' || error.code === 'malformed')
  return (
    <EntryLayout title={words.badLinkTitle}>
      {isBad ? <p role="alert">{sentence}</p> : <ErrorNote error={error} />}
      <HomeButton />
    </EntryLayout>
  )
}
