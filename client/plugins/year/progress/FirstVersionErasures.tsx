import { ErasureList } from '../../../features/erasure/ErasureList.tsx'
import { erasureWords } from '../../../features/erasure/messages.ts'
import { useMessages } from '../../../i18n/messages.ts'
import type { Slots } from '../../types.ts'
import { useProgress } from './useProgress.ts'

/** An amended plan's reports are in the record of its first version. */
export default function FirstVersionErasures({ plan }: Slots['erasures']) {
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
