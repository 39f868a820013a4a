import { useMemo, useState, useSyncExternalStore } from 'react'
import { useMessages } from '../../i18n/messages.ts'
import { refusals } from '../../i18n/refusals.ts'
import { syncWords } from '../../i18n/sync.ts'
import { LazyReviewDialog } from '../conflicts/LazyReviewDialog.ts'
import { debouncedStatus } from '../../sync/status/debouncedStatus.ts'
import { hasWork, heldBack } from '../../sync/holdings/work.ts'
import type { PlanSession } from '../../sync/planSession.ts'
import { type SaveStatus, withEvents } from '../../sync/status/saveStatus.ts'
import { describeWork, workWords } from '../../ui/describeWork.ts'
import { useHeldWork } from './useHeldWork.ts'
import './saveChip.css'

/** What a listener to the screen is told: only when the connection goes, comes back, or something is wrong. */
const isNews = (chip: SaveStatus): boolean => chip.kind !== 'writing' && chip.kind !== 'local'

/** The truth about saving, always in view, and the way to work that was not accepted. */
export function SaveChip({ session }: { session: PlanSession }) {
  const words = useMessages(syncWords)
  const sentences = useMessages(refusals)
  const calm = useMemo(() => debouncedStatus(session.facts), [session])
  const held = useMessages(workWords)
  const work = useHeldWork(session)
  const chip = withEvents(useSyncExternalStore(calm.subscribe, calm.get), work.events)
  const rest = hasWork(heldBack(work)) ? ` ${held.alsoHere(describeWork(heldBack(work)))}` : ''
  const aside = useSyncExternalStore(session.rejectedEdits.subscribe, session.rejectedEdits.get)
  const [open, setOpen] = useState(false)
  const [told, setTold] = useState(chip)
  if (isNews(chip) && told.kind !== chip.kind) setTold(chip)

  const textOf = (one: SaveStatus): string =>
    one.kind === 'saved' || one.kind === 'writing' || one.kind === 'connecting'
      ? words[one.kind]
      : words[one.kind](one.places)
  const hints: Record<Exclude<SaveStatus['kind'], 'refused'>, string> = {
    saved: words.savedHint,
    local: words.localHint,
    writing: words.writing,
    connecting: words.connecting,
    offline: words.offlineHint,
    broken: words.brokenHint,
  }
  const hintOf = (one: SaveStatus): string => (one.kind === 'refused' ? sentences[one.code] : hints[one.kind])
  const count = aside.reduce((sum, one) => sum + one.edits.length, 0)
  // Nothing left to decide on closes the list.
  if (open && count === 0) setOpen(false)
  return (
    <>
      <span className="badge save-chip" data-kind={chip.kind} title={hintOf(chip) + rest}>
        {textOf(chip)}
      </span>
      <span className="sr-only" role="status">
        {told.kind === 'saved' || told.kind === 'connecting' ? words[told.kind] : hintOf(told)}
      </span>
      {count > 0 && (
        <button type="button" className="badge tone-bad save-chip-aside" onClick={() => setOpen(true)}>
          {words.asideButton(count)}
        </button>
      )}
      {open && <LazyReviewDialog session={session} onClose={() => setOpen(false)} />}
    </>
  )
}
