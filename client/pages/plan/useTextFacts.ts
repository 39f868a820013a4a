import type { Editor } from '@tiptap/core'
import { useEffect, useState } from 'react'
import type * as Y from 'yjs'
import { type Block, hasNoText } from '#shared/plan/block.ts'
import type { Plan } from '#shared/plan/plan.ts'
import { planName } from '#shared/plan/planName.ts'
import type { SummaryRef } from '#shared/plan/summaryRef.ts'
import { readPlan } from '#shared/reading/reader/read.ts'
import { blocksOfDoc } from '#shared/text/fromDoc.ts'
import { usePlanSelector } from '../../editor/readings/planStore.ts'

const REREAD_MS = 1000

/** What the header and the stage bar need to know of the text. */
export type TextFacts = {
  /** Empty if the plan has none. */
  name: string
  lang: Plan['lang'] | undefined
  summary: SummaryRef | undefined
  /** It has at most a title. */
  isEmpty: boolean
  firstMonth: string | null
  lastMonth: string | null
}

type Reading = ReturnType<typeof blocksOfDoc> & { plan: Plan }

/** Follows the text while `isNeeded`, and keeps its last reading afterwards. */
function useDocReading(doc: Y.Doc, isNeeded: boolean): Reading | null {
  const [reading, setReading] = useState<Reading | null>(null)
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

function useFact<T>(
  editor: Editor | null,
  reading: Reading | null,
  select: (reading: Pick<Reading, 'front' | 'plan'> & { blocks: readonly Block[] }) => T,
): T | null {
  const live = usePlanSelector(editor, select)
  return editor === null && reading !== null ? select(reading) : live
}

/** From the editor, or from the document on a tab that has none. Each changes rarely, as it renders the whole screen. */
export function useTextFacts(doc: Y.Doc, editor: Editor | null, hasEditor: boolean): TextFacts {
  const reading = useDocReading(doc, !hasEditor)
  return {
    name: useFact(editor, reading, ({ front, blocks }) => planName(front, blocks)) ?? '',
    lang: useFact(editor, reading, ({ plan }) => plan.lang) ?? undefined,
    summary: useFact(editor, reading, ({ front }) => front.summary) ?? undefined,
    isEmpty: useFact(editor, reading, ({ blocks }) => hasNoText(blocks)) ?? false,
    firstMonth: useFact(editor, reading, ({ plan }) => plan.period.from),
    lastMonth: useFact(editor, reading, ({ plan }) => plan.period.to),
  }
}
