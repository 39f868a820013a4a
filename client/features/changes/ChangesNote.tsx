import type { Editor } from '@tiptap/core'
import { useEffect, useMemo, useState, useSyncExternalStore } from 'react'
import type { BlockId, UserId } from '#shared/plan/ids.ts'
import { changeWords } from './messages.ts'
import { useMessages } from '../../i18n/messages.ts'
import type { PlanSession } from '../../sync/planSession.ts'
import { lazyDialog } from '../../ui/lazyDialog.tsx'
import { Button } from '../../ui/Button.tsx'
import { LastSeen } from './lastSeen.ts'

const ChangesDialog = lazyDialog(() => import('./ChangesDialog.tsx'))

type ChangesNoteProps = {
  session: PlanSession
  user: UserId
  /** Null if the text is read-only. */
  editor: Editor | null
  onGo: (block: BlockId) => void
}

/** Offers 上次看过之后的修改 when the text changed while the user was away. */
export function ChangesNote({ session, user, ...dialog }: ChangesNoteProps) {
  const words = useMessages(changeWords)
  const lastSeen = useMemo(() => new LastSeen(session, user), [session, user])
  useEffect(() => lastSeen.watch(), [lastSeen])
  const visit = useSyncExternalStore(lastSeen.missed.subscribe, lastSeen.missed.get)
  const [isOpen, setIsOpen] = useState(false)
  if (visit === null) return null
  return (
    <section className="plan-banner" aria-label={words.title}>
      {words.notice}
      <Button small onClick={() => setIsOpen(true)}>
        {words.show}
      </Button>
      <Button variant="quiet" small onClick={lastSeen.acknowledge}>
        {words.acknowledge}
      </Button>
      {isOpen && (
        <ChangesDialog session={session} visit={visit} {...dialog} onClose={() => setIsOpen(false)} />
      )}
    </section>
  )
}
