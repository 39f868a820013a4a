import { useSyncExternalStore } from 'react'
import { COMMENT_KINDS } from '#shared/record/threads.ts'
import { useMessages } from '../../i18n/messages.ts'
import type { Journal } from '../../sync/record/journal.ts'
import { Button } from '../../ui/Button.tsx'
import { useRefusalReason } from '../../ui/useRefusalReason.ts'
import { commentWords } from './messages.ts'

/** Says that the server refused the user's comments, replies or answers. The panel lists them. */
export function RefusedComments({ journal, onShow }: { journal: Journal; onShow: () => void }) {
  const words = useMessages(commentWords)
  const reasonOf = useRefusalReason()
  const waiting = useSyncExternalStore(journal.waiting.subscribe, journal.waiting.get)
  const reasons = waiting.flatMap(({ body, refused }) =>
    refused !== null && COMMENT_KINDS.has(body.kind) ? [reasonOf(refused, body)] : [],
  )
  if (reasons.length === 0) return null
  return (
    <div className="row nowrap warning-note">
      <p role="alert" className="grow">
        {words.refusedCount(reasons.length)} {[...new Set(reasons)].join(' ')}
      </p>
      <Button small onClick={onShow}>
        {words.showRefused}
      </Button>
    </div>
  )
}
