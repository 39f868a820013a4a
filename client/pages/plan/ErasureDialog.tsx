import { useSyncExternalStore } from 'react'
import type { PlanId } from '#shared/plan/ids.ts'
import { isAdopted } from '#shared/record/visibility.ts'
import { ErasureList } from '../../features/erasure/ErasureList.tsx'
import { erasureWords } from '../../features/erasure/messages.ts'
import { useMessages } from '../../i18n/messages.ts'
import { Slot } from '../../plugins/Slot.tsx'
import type { Journal } from '../../sync/record/journal.ts'
import { Dialog } from '../../ui/Dialog.tsx'

type Props = { plan: PlanId; journal: Journal; onClose: () => void }

export default function ErasureDialog({ plan, journal, onClose }: Props) {
  const words = useMessages(erasureWords)
  const stage = useSyncExternalStore(journal.state.subscribe, () => journal.state.get().stage)
  return (
    <Dialog help="privacy" size="large" title={words.title} description={words.lead} onClose={onClose}>
      <ErasureList journal={journal} />
      {isAdopted(stage) && <Slot name="erasures" plan={plan} />}
    </Dialog>
  )
}
