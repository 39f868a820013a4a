import { useContext, useMemo, useState, useSyncExternalStore } from 'react'
import type { RefusalCode } from '#shared/plan/validation/refusals.ts'
import { useMessages } from '../../i18n/messages.ts'
import { refusals } from '../../i18n/refusals.ts'
import type { PlanSession } from '../../sync/planSession.ts'
import { isOutdated } from '../../sync/session/outdated.ts'
import { debouncedStatus } from '../../sync/status/debouncedStatus.ts'
import { type SaveStatus, withEvents } from '../../sync/status/saveStatus.ts'
import { MeContext } from '../../ui/useMe.ts'
import { saveWords } from './messages/save.ts'
import './saveChip.css'

/** What a listener to the screen is told: only when the connection goes, comes back, or something is wrong. */
const isNews = (chip: SaveStatus): boolean => chip.kind !== 'writing' && chip.kind !== 'local'

/** The relay syncs neither an outdated page nor a moving committee. Such a page is not offline, and waiting does not help. */
function asRefused(status: SaveStatus, code: RefusalCode): SaveStatus {
  if (status.kind === 'connecting') return { kind: 'refused', code, places: 0 }
  if (status.kind !== 'offline' && status.kind !== 'local') return status
  return { kind: 'refused', code, places: status.places }
}

type Props = Pick<PlanSession, 'facts' | 'access'> & {
  /** How many of the record's events are unsent. */
  events?: number
  /** Whether one of those is only in memory. */
  isVolatile?: boolean
  /** Ends the tooltip. */
  rest?: string
}

/** The save status. It needs only the text, so it loads with the editor. */
export function SaveBadge({ facts, access, events = 0, isVolatile, rest = '' }: Props) {
  const words = useMessages(saveWords)
  const sentences = useMessages(refusals)
  const calm = useMemo(() => debouncedStatus(facts), [facts])
  const status = withEvents(useSyncExternalStore(calm.subscribe, calm.get), events, isVolatile)
  const isOld = isOutdated(useSyncExternalStore(access.subscribe, access.get))
  const isMoving = useContext(MeContext)?.movingTo !== undefined
  const chip = isMoving || isOld ? asRefused(status, isMoving ? 'moving' : 'old-schema') : status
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
  return (
    <>
      <span className="badge save-chip" data-kind={chip.kind} title={hintOf(chip) + rest}>
        {textOf(chip)}
      </span>
      <span className="sr-only" role="status">
        {told.kind === 'saved' || told.kind === 'connecting' ? words[told.kind] : hintOf(told)}
      </span>
    </>
  )
}
