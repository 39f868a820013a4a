import { useEffect, useState } from 'react'
import type * as Y from 'yjs'
import type { Plan } from '#shared/plan/plan.ts'
import { readPlan } from '#shared/reading/reader/read.ts'
import { blocksOfDoc } from '#shared/text/fromDoc.ts'
import { watchDoc } from '../lib/watchDoc.ts'

const REREAD_MS = 1000

export type DocReading = ReturnType<typeof blocksOfDoc> & { plan: Plan }

/** Follows the text without an editor while `isNeeded`, and keeps its last reading afterwards. */
export function useDocReading(doc: Y.Doc, isNeeded: boolean): DocReading | null {
  const [reading, setReading] = useState<DocReading | null>(null)
  useEffect(() => {
    if (!isNeeded) return undefined
    const read = (): void => {
      const text = blocksOfDoc(doc)
      setReading({ ...text, plan: readPlan(text.front, text.blocks) })
    }
    read()
    return watchDoc(doc, REREAD_MS, read)
  }, [doc, isNeeded])
  return reading
}
