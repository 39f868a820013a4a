import { useEffect, useState } from 'react'
import type * as Y from 'yjs'
import type { Plan } from '#shared/plan/plan.ts'
import { readPlan } from '#shared/reading/reader/read.ts'
import { blocksOfDoc } from '#shared/text/fromDoc.ts'

/** Reading a long plan at each of a colleague's keys would slow the page. */
const REREAD_MS = 1000

export type DocReading = ReturnType<typeof blocksOfDoc> & { plan: Plan }

/** Follows the text without an editor while `isNeeded`, and keeps its last reading afterwards. */
export function useDocReading(doc: Y.Doc, isNeeded: boolean): DocReading | null {
  const [reading, setReading] = useState<DocReading | null>(null)
  useEffect(() => {
    if (!isNeeded) return undefined
    let timer: ReturnType<typeof setTimeout> | undefined
    const read = (): void => {
      timer = undefined
      const text = blocksOfDoc(doc)
      setReading({ ...text, plan: readPlan(text.front, text.blocks) })
    }
    const schedule = (): void => void (timer ??= setTimeout(read, REREAD_MS))
    read()
    doc.on('update', schedule)
    return () => {
      doc.off('update', schedule)
      clearTimeout(timer)
    }
  }, [doc, isNeeded])
  return reading
}
