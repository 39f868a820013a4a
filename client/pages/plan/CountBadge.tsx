import { commentWords } from '../../features/comments/messages.ts'
import { useMessages } from '../../i18n/messages.ts'

/** The number of open things in a panel, and a dot if something there is unread. */
export function CountBadge({ of, hasUnread = false }: { of: number; hasUnread?: boolean }) {
  const words = useMessages(commentWords)
  return (
    <>
      {of > 0 && <span className="plan-count">{of}</span>}
      {hasUnread && <span className="plan-unread" role="img" aria-label={words.unread} />}
    </>
  )
}
