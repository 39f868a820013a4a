import { useEffect, useMemo, useState, useSyncExternalStore } from 'react'
import type * as Y from 'yjs'
import { frozenPlanOf } from '#shared/record/adoption/freeze.ts'
import type { FrozenPlan } from '#shared/record/adoption/frozen.ts'
import { buildBaseline } from '#shared/plugins/year/progress/baseline/build.ts'
import type { PossibleOwner } from '#shared/plugins/year/progress/owners.ts'
import { rollUp } from '#shared/plugins/year/progress/rollUp.ts'
import { INITIAL_STATE } from '#shared/record/reduce.ts'
import { isAdopted } from '#shared/record/visibility.ts'
import { memberApi } from '#shared/wire/routes/members.ts'
import { today } from '../../../lib/dates.ts'
import { useStage } from '../../../sync/session/useStage.ts'
import { call } from '../../../api/call.ts'
import { useMessages } from '../../../i18n/messages.ts'
import { yearWords } from './messages.ts'
import { findRow } from '../progress/report/target.ts'
import { dotted } from '../progress/useWords.ts'
import type { Journal } from '../../../sync/record/journal.ts'
import type { PlanSession } from '../../../sync/planSession.ts'
import { navigate } from '../../../lib/router.ts'
import { watchDoc } from '../../../lib/watchDoc.ts'
import { useServerData } from '../../../ui/useServerData.ts'
import { useMe } from '../../../ui/useMe.ts'
import { YearView } from './YearView.tsx'

const THROTTLE_MS = 1000

/** Follows colleagues' edits. Throttled, because it reads the whole text. */
function useSnapshot(doc: Y.Doc): FrozenPlan {
  const [snapshot, setSnapshot] = useState(() => frozenPlanOf(doc))
  useEffect(() => {
    const read = (): void => setSnapshot(frozenPlanOf(doc))
    // An update may have arrived between the render and this effect.
    read()
    return watchDoc(doc, THROTTLE_MS, read)
  }, [doc])
  return snapshot
}

/** The members or, offline, the names on this device. */
function useRoster(journal: Journal): PossibleOwner[] {
  const { user, role } = useMe()
  const { data } = useServerData('members', () => call(memberApi.list))
  const names = useSyncExternalStore(journal.names.subscribe, journal.names.get)
  const members = useSyncExternalStore(journal.members.subscribe, journal.members.get)
  return useMemo(() => {
    const known = [...new Map([...names].filter(([id]) => members?.includes(id))).set(user.id, user.name)]
    return (
      data?.filter(({ guest }) => !guest) ??
      known.map(([id, name]) => ({ id, name, role: id === user.id ? role : 'member' }))
    )
  }, [data, names, members, user, role])
}

/** The year as the live text has it, unsynced edits included. */
export function DraftYear({ session }: { session: PlanSession }) {
  const words = useMessages(yearWords)
  const { plan: id } = session
  const { stage, round } = useStage(session)
  const frozen = useSnapshot(session.doc)
  const roster = useRoster(session.journal)
  const adoptedOn = round?.end?.date ?? today()
  const baseline = useMemo(() => buildBaseline({ id, frozen, adoptedOn }), [id, frozen, adoptedOn])
  const progress = useMemo(() => rollUp(baseline, INITIAL_STATE.progress, roster), [baseline, roster])
  return (
    <YearView
      progress={progress}
      roster={roster}
      stage={stage}
      subtitle={dotted(
        isAdopted(stage) && words.noProgress,
        frozen.plan.period.from === null && words.assumedYear(baseline.span.first.slice(0, 4)),
      )}
      isTracked={false}
      onOpen={(key) => navigate(`/plan/${id}#block=${findRow(progress, key)?.block}`)}
    />
  )
}
