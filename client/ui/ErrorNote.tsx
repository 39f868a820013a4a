import { ResponseError, NetworkError } from '../api/errors.ts'
import { wrongServerDate } from '../api/request.ts'
import { commonWords } from '../i18n/common.ts'
import { describeLimit, limitWords } from '../i18n/limits.ts'
import { refusals, serverDateWords } from '../i18n/refusals.ts'
import { useMessages } from '../i18n/messages.ts'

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
    <p className="error-note" role="alert">
      {sentence}
      {date !== undefined && serverDate.shows(date)}
    </p>
  )
}
