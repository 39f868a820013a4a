import { useEffect, useState } from 'react'
import { gapsOf } from '#shared/reading/reader/gaps/gaps.ts'
import { noteFindings, readNotes } from '#shared/text/draftNotes.ts'
import { isIgnored } from '#shared/text/ignoredFindings.ts'
import { isLong } from '../../editor/layout/longText.ts'
import { planStoreOf } from '../../editor/readings/planStore.ts'
import { findingsOf } from '../../editor/readings/typedPlan.ts'
import { loadProofList, LONG_PLAN_DELAY_MS } from '../../features/check/useProofreading.ts'
import type { PlanScreen } from './usePlanScreen.ts'

/** The checks go through the whole plan, and while 检查 is closed only their number shows. */
const RECOUNT_MS = 10_000
/** A longer pause than that between two words. */
const QUIET_MS = 1_000

/**
 * The number of the text's findings, for those who can correct them. While typing goes on they are counted at intervals, and
 * again when it stops. Only a different number renders.
 */
export function useCheckCount({ editor, editable, panel, session: { doc } }: PlanScreen): number {
  const [count, setCount] = useState(0)
  const [rules, setRules] = useState<Awaited<ReturnType<typeof loadProofList>> | null>(null)
  const isCounted = editor !== null && editable
  const isOpen = panel === 'check'
  useEffect(() => {
    if (isCounted) loadProofList().then(setRules, (cause: unknown) => console.warn('proofreading:', cause))
  }, [isCounted])
  useEffect(() => {
    if (!isCounted) return undefined
    const store = planStoreOf(editor)
    let timer: ReturnType<typeof setTimeout> | undefined
    let nextAt = 0
    const recount = (): void => {
      const typed = store.get()
      if (typed === null) return
      const { plan, blocks, front } = typed
      const proofs = rules?.proofread(typed).filter(({ key }) => !isIgnored(doc, key)) ?? []
      const notes = noteFindings(readNotes(doc), blocks)
      setCount([notes, findingsOf(typed), proofs, gapsOf(plan, blocks, front)].flat().length)
    }
    const stop = store.subscribe(() => {
      clearTimeout(timer)
      const pause = isLong(store.get()?.blocks.length ?? 0) ? LONG_PLAN_DELAY_MS : 0
      timer = setTimeout(
        () => {
          nextAt = isOpen ? 0 : performance.now() + RECOUNT_MS
          recount()
        },
        Math.max(pause, Math.min(QUIET_MS, nextAt - performance.now())),
      )
    })
    timer = setTimeout(recount)
    return () => {
      clearTimeout(timer)
      stop()
    }
  }, [editor, isCounted, doc, isOpen, rules])
  return isCounted ? count : 0
}
