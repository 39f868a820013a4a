import { useEffect, useMemo, useState } from 'react'
import type * as Y from 'yjs'
import { locateThreads, withContexts } from '#shared/documents/export/comments.ts'
import { withPrintedRanges } from '#shared/documents/export/printedRanges.ts'
import { renderPlan } from '#shared/reading/paper/render.ts'
import type { RenderedDocument } from '#shared/reading/render/tree.ts'
import { withoutInternal } from '#shared/record/consultation/progress.ts'
import { listThreads, type Thread, type Threads } from '#shared/record/threads.ts'
import { watchDoc } from '../../lib/watchDoc.ts'
import type { PlanSession } from '../../sync/planSession.ts'
import { useRecord } from '../../sync/record/useRecord.ts'
import { type MeetingSection, meetingSectionsOf } from './sections.ts'

/** Bounds the cost of following a colleague's typing. */
const REFRESH_MS = 200

export type Shown = Pick<RenderedDocument, 'lang' | 'title'> & { sections: MeetingSection[] }

export const showDocument = ({ lang, title, blocks }: RenderedDocument): Shown => ({
  lang,
  title,
  sections: meetingSectionsOf(blocks, []),
})

function showDraft(doc: Y.Doc, threads: Threads, held: readonly Thread[]): Shown {
  const rendered = renderPlan(doc)
  const { lang, title, blocks } = rendered.document
  const open = withoutInternal(listThreads(threads)).filter((one) => !one.resolved || held.includes(one))
  const places = locateThreads(doc, open, () => ({ author: '', date: new Date(0) }))
  const located = withContexts(doc, open).map((thread, index) => ({
    thread,
    range: places[index]?.range ?? null,
  }))
  return { lang, title, sections: meetingSectionsOf(blocks, withPrintedRanges(located, rendered)) }
}

/** The draft and its open comments, as they change. Those in `held` stay even when they are answered. */
export function useDraftSections({ doc, journal }: PlanSession, held: readonly Thread[]): Shown {
  const threads = useRecord(journal, 'threads').state
  const [text, setText] = useState({ doc })
  useEffect(() => watchDoc(doc, REFRESH_MS, () => setText({ doc })), [doc])
  return useMemo(() => showDraft(text.doc, threads, held), [text, threads, held])
}
