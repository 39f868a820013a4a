import { useSyncExternalStore } from 'react'
import type { PlanId } from '#shared/plan/ids.ts'
import { isAdopted } from '#shared/record/visibility.ts'
import { ErasureList } from '../../features/erasure/ErasureList.tsx'
import { erasureWords } from '../../features/erasure/messages.ts'
import { useProgress } from '../../features/progress/useProgress.ts'
import { useMessages } from '../../i18n/messages.ts'
import type { Journal } from '../../sync/record/journal.ts'
import { Dialog } from '../../ui/Dialog.tsx'

type Props = { plan: PlanId; journal: Journal; onClose: () => void }

/** An amended plan's reports are in the record of its first version. */
function FirstVersion({ plan }: { plan: PlanId }) {
  const words = useMessages(erasureWords)
  const { view } = useProgress(plan)
  if (view === undefined || view.progress.baseline.root === plan) return null
  return (
    <>
      <h3>{words.firstVersion}</h3>
      <ErasureList journal={view.journal} />
    </>
  )
}

export default function ErasureDialog({ plan, journal, onClose }: Props) {
  const words = useMessages(erasureWords)
  const stage = useSyncExternalStore(journal.state.subscribe, () => journal.state.get().stage)
  return (
    <Dialog help="privacy" size="large" title={words.title} description={words.lead} onClose={onClose}>
      <ErasureList journal={journal} />
      {isAdopted(stage) && <FirstVersion plan={plan} />}
    </Dialog>
  )
}
