import type { Editor } from '@tiptap/core'
import type * as Y from 'yjs'
import { type Block, hasNoText } from '#shared/plan/blocks/block.ts'
import type { Plan } from '#shared/plan/plan.ts'
import { planName } from '#shared/plan/blocks/planName.ts'
import type { SummaryRef } from '#shared/plan/blocks/summaryRef.ts'
import { usePlanSelector } from '../../editor/readings/planStore.ts'
import { type DocReading, useDocReading } from '../../ui/useDocReading.ts'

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

function useFact<T>(
  editor: Editor | null,
  reading: DocReading | null,
  select: (reading: Pick<DocReading, 'front' | 'plan'> & { blocks: readonly Block[] }) => T,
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
