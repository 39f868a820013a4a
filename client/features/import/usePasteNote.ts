import type { Extensions } from '@tiptap/core'
import { useCallback, useEffect, useMemo, useState } from 'react'
import { PlanPaste } from '../../editor/paste/planPaste.ts'
import type { PastedPlan } from '../../editor/paste/readPastedText.ts'
import { needsReview } from '#shared/questions/questions.ts'
import type { Stage } from '#shared/record/roles.ts'
import { frontOf } from '#shared/text/fromDoc.ts'
import { writeFront } from '#shared/text/toDoc.ts'
import type { PlanSession } from '../../sync/planSession.ts'
import { cameWith, clearNavigationState, navigate } from '../../lib/router.ts'
import type { PasteResult } from './PasteNote.tsx'

type PasteNoteState = {
  note: PasteResult | null
  /** Closes this note, unless a newer one has replaced it. */
  dropNote: (closed: PasteResult) => void
  /** Opens the task table if the text leaves anything to decide, and returns whether it did. */
  noteRead: (read: PastedPlan, isFirst: boolean) => boolean
  /** The editor extensions that read pasted text. */
  pasting: Extensions
}

/** The state behind PasteNote: the result of the last paste or import, until the plan leaves this stage. */
export function usePasteNote(session: PlanSession, stage: Stage): PasteNoteState {
  const [note, setNote] = useState<PasteResult | null>(() => (cameWith('imported') ? { kind: 'new' } : null))
  const [notedStage, setNotedStage] = useState(stage)
  if (stage !== notedStage) {
    setNotedStage(stage)
    setNote(null)
  }
  useEffect(clearNavigationState, [])
  const dropNote = useCallback(
    (closed: PasteResult) => setNote((current) => (current === closed ? null : current)),
    [],
  )
  const noteRead = useCallback(
    ({ front, plan, blocks, clutter = [] }: PastedPlan, isFirst: boolean) => {
      // The first text decides how the plan is numbered. Where its fields print is part of the undo step.
      if (isFirst) writeFront(session.doc, { ...front, fields: undefined })
      // A summary has no table, and its tab would end 会议模式.
      const hasTable = !frontOf(session.doc).summary && !session.journal.isProjected.get()
      const opensTable = hasTable && needsReview({ front, plan, blocks })
      setNote({ kind: 'read', plan, blocks, clutter, opensTable })
      if (opensTable) navigate(`/plan/${session.plan}/table`)
      return opensTable
    },
    [session],
  )
  const pasting = useMemo(() => [PlanPaste.configure({ onRead: noteRead })], [noteRead])
  return { note, dropNote, noteRead, pasting }
}
