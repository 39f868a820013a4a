import type { ReactNode } from 'react'
import { ResponseError, NetworkError } from '../api/errors.ts'
import { wrongServerDate } from '../api/request.ts'
import { commonWords } from '../i18n/common.ts'
import { describeLimit, limitWords } from '../i18n/limits.ts'
import { refusals, serverDateWords } from '../i18n/refusals.ts'
import { useMessages } from '../i18n/messages.ts'

/** Says what went wrong, also to a screen reader. */
export const ErrorText = ({ children }: { children: ReactNode }) => (
  <p className="error-note" role="alert">
    {children}
  </p>
)

/** Shows an error as a localized message, or nothing if there is no error. */
export function ErrorNote({ error }: { error: unknown }) {
  const words = useMessages(commonWords)
  const sentences = useMessages(refusals)
  const serverDate = useMessages(serverDateWords)
  const limits = useMessages(limitWords)
  if (error === null || error === undefined) return null
  const sentence =
    error instanceof ResponseError
      ? error.limit
        ? describeLimit(error.limit, limits)
        : sentences[error.reason === undefined ? error.code : (`link-${error.reason}` as const)]
      : error instanceof NetworkError
        ? words.unreachable
        : words.broken
  const date = error instanceof ResponseError && error.code === 'clock-wrong' ? wrongServerDate() : undefined
  return (
    <ErrorText>
      {sentence}
      {date !== undefined && serverDate.shows(date)}
    </ErrorText>
  )
}
