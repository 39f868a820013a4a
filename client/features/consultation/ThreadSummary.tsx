import { excerpt, threadText } from '#shared/documents/export/discussion.ts'
import type { UserId } from '#shared/plan/ids.ts'
import { REPORT_WORDS } from '#shared/record/consultation/words.ts'
import type { Thread } from '#shared/record/threads.ts'
import { useMessages } from '../../i18n/messages.ts'

type ThreadProps = { thread: Thread; names: ReadonlyMap<UserId, string> }

export function ThreadSummary({ thread, names }: ThreadProps) {
  const words = useMessages(REPORT_WORDS)
  return (
    <span className="prewrap">
      <strong>{names.get(thread.author)}</strong>{' '}
      {thread.anchor && <q className="soft">{excerpt(thread.anchor.quote)}</q>}
      <br />
      {threadText(thread, words)}
      {thread.replies.map(({ author, text }) => `\n${words.reply(names.get(author) ?? '', text ?? '')}`)}
    </span>
  )
}
