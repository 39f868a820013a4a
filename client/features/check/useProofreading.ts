import { useEffect, useState } from 'react'
import type * as Y from 'yjs'
import type { Proofreading } from '#shared/reading/proofreading/finding.ts'
import { isIgnored } from '#shared/text/ignoredFindings.ts'
import { isLong } from '../../editor/layout/longText.ts'
import type { TypedPlanState } from '../../editor/readings/typedPlan.ts'
import { prefetch } from '../../lib/prefetch.ts'

/** The rules and word lists come with the list that shows their findings. */
export const loadProofList = prefetch(() => import('./ProofList.tsx'))

/** A long plan waits for a longer pause in typing. */
export const LONG_PLAN_DELAY_MS = 1_000

const NOTHING: Proofreading = { open: [], ignored: [] }

/** Proofreads the published plan, so never on a key. Ignoring a finding publishes it again. */
export function useProofreading(typed: TypedPlanState | null, doc: Y.Doc): Proofreading {
  const [result, setResult] = useState(NOTHING)
  useEffect(() => {
    if (typed === null) return undefined
    let isCurrent = true
    const run = async (): Promise<void> => {
      const { proofread } = await loadProofList()
      if (!isCurrent) return
      const { open = [], ignored = [] } = Object.groupBy(proofread(typed), ({ key }) =>
        isIgnored(doc, key) ? 'ignored' : 'open',
      )
      setResult(open.length + ignored.length === 0 ? NOTHING : { open, ignored })
    }
    const timer = setTimeout(
      () => void run().catch((cause: unknown) => console.warn('proofreading:', cause)),
      isLong(typed.blocks.length) ? LONG_PLAN_DELAY_MS : 0,
    )
    return () => {
      isCurrent = false
      clearTimeout(timer)
    }
  }, [typed, doc])
  return result
}
