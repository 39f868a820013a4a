import { useState, useSyncExternalStore } from 'react'
import { useMessages } from '../../i18n/messages.ts'
import { syncWords } from '../../i18n/sync.ts'
import { LazyReviewDialog } from '../conflicts/LazyReviewDialog.ts'
import { hasWork, heldBack } from '../../sync/holdings/work.ts'
import type { PlanSession } from '../../sync/planSession.ts'
import { describeWork, workWords } from '../../ui/describeWork.ts'
import { SaveBadge } from './SaveBadge.tsx'
import { useHeldWork } from './useHeldWork.ts'
import { useVolatileEvents } from './useVolatileEvents.ts'
import './saveChip.css'

/** The truth about saving, always in view, and the way to work that was not accepted. */
export function SaveChip({ session }: { session: PlanSession }) {
  const words = useMessages(syncWords)
  const held = useMessages(workWords)
  const work = useHeldWork(session)
  const volatile = useVolatileEvents(session.journal)
  const rest = hasWork(heldBack(work)) ? ` ${held.alsoHere(describeWork(heldBack(work)))}` : ''
  const aside = useSyncExternalStore(session.setAsideEdits.subscribe, session.setAsideEdits.get)
  const [open, setOpen] = useState(false)
  const count = aside.reduce((sum, one) => sum + one.edits.length, 0)
  // Nothing left to decide on closes the list.
  if (open && count === 0) setOpen(false)
  return (
    <>
      <SaveBadge
        facts={session.facts}
        access={session.access}
        events={Math.max(work.events, volatile)}
        isVolatile={volatile > 0}
        rest={rest}
      />
      {count > 0 && (
        <button type="button" className="badge tone-bad save-chip-aside" onClick={() => setOpen(true)}>
          {words.asideButton(count)}
        </button>
      )}
      {open && <LazyReviewDialog session={session} onClose={() => setOpen(false)} />}
    </>
  )
}
