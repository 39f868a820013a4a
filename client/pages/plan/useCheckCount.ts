import { useEffect, useState } from 'react'
import { listPlaces, placesToCheck } from '#shared/questions/placesToCheck.ts'
import { withNotes } from '#shared/text/withNotes.ts'
import { isIgnored } from '#shared/text/ignoredFindings.ts'
import { isLong } from '../../editor/layout/longText.ts'
import { QUIET_MS } from '../../editor/readings/pacer.ts'
import { planStoreOf } from '../../editor/readings/planStore.ts'
import { findingsOf } from '../../editor/readings/reader.ts'
import { contradictionsIn } from '../../features/check/contradictions.ts'
import { loadProofList, LONG_PLAN_DELAY_MS } from '../../features/check/useProofreading.ts'
import { useMemberNames } from '../../ui/useNames.ts'
import type { PlanScreen } from './usePlanScreen.ts'

/**
 * The number of the text's findings, for those who can correct them. The checks go through the whole plan, so while 检查 is
 * closed they wait until typing has stopped. Only a different number renders.
 */
export function useCheckCount({ editor, editable, panel, session: { doc, journal } }: PlanScreen): number {
  const [count, setCount] = useState(0)
  const [rules, setRules] = useState<Awaited<ReturnType<typeof loadProofList>> | null>(null)
  const isCounted = editor !== null && editable
  const isOpen = panel === 'check'
  const members = useMemberNames(journal, isCounted)
  useEffect(() => {
    if (isCounted) loadProofList().then(setRules, (cause: unknown) => console.warn('proofreading:', cause))
  }, [isCounted])
  useEffect(() => {
    if (!isCounted) return undefined
    const store = planStoreOf(editor)
    let timer: ReturnType<typeof setTimeout> | undefined
    const recount = (): void => {
      timer = undefined
      const typed = store.get()
      if (typed === null) return
      const proofs = rules?.proofread(typed).filter(({ key }) => !isIgnored(doc, key)) ?? []
      const findings = [...contradictionsIn(typed, members), ...withNotes(findingsOf(typed), doc, typed)]
      setCount(listPlaces(placesToCheck(typed, findings, proofs)).length)
    }
    const schedule = (): void => {
      clearTimeout(timer)
      const pause = isLong(store.get()?.blocks.length ?? 0) ? LONG_PLAN_DELAY_MS : 0
      timer = setTimeout(recount, isOpen ? pause : QUIET_MS)
    }
    // The store publishes too seldom to tell whether typing has stopped.
    const postpone = (): void => {
      if (timer !== undefined && !isOpen) schedule()
    }
    const stop = store.subscribe(schedule)
    editor.on('update', postpone)
    timer = setTimeout(recount)
    return () => {
      clearTimeout(timer)
      stop()
      editor.off('update', postpone)
    }
  }, [editor, isCounted, doc, isOpen, rules, members])
  return isCounted ? count : 0
}
