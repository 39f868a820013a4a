import type { Editor } from '@tiptap/core'
import { useEffect, useRef, useState } from 'react'
import { type FixRequest, onFixRequest } from '../../editor/readings/fixRequest.ts'
import type { TypedPlanState } from '../../editor/readings/typedPlan.ts'
import { focusAfter, type Origin, originOf } from './focusAfter.ts'
import { lazyDialog } from '../../ui/lazyDialog.tsx'

const FixPopover = lazyDialog(async () => ({
  default: (await import('./FixPopover.tsx')).FixPopover,
}))

type CorrectingProps = {
  editor: Editor | null
  typed: TypedPlanState | null
  /** What the panels show by now. */
  shown: TypedPlanState | null
}

/** The correction that was asked for, by a chip in the text or a value in a panel; nothing else until then. */
export function Correcting({ editor, typed, shown }: CorrectingProps) {
  const [asked, setAsked] = useState<{ asked: FixRequest; origin: Origin } | null>(null)
  /** What was saved last, and what the panels showed then. */
  const closed = useRef<{ asked: FixRequest; origin: Origin; shown: TypedPlanState | null } | null>(null)
  useEffect(() => onFixRequest((fix) => setAsked({ asked: fix, origin: originOf(fix.anchor) })), [])
  // What was corrected may stand elsewhere once it is read, and what had the focus is gone with its old place.
  useEffect(() => {
    const last = closed.current
    if (last === null || last.shown === shown) return
    closed.current = null
    if (editor !== null && document.activeElement === document.body)
      focusAfter(last.asked, last.origin, editor).focus()
  }, [shown, editor])
  if (asked === null || editor === null || typed === null) return null
  return (
    <FixPopover
      {...asked}
      typed={typed}
      editor={editor}
      onClose={(isSaved) => {
        closed.current = isSaved ? { ...asked, shown } : null
        setAsked(null)
      }}
    />
  )
}

/** Whether a key is Ctrl+Z outside of the text and of any field: it takes back what a panel changed. */
export const isUndoOutside = ({ key, ctrlKey, metaKey, shiftKey, target }: KeyboardEvent): boolean =>
  key.toLowerCase() === 'z' &&
  (ctrlKey || metaKey) &&
  !shiftKey &&
  target instanceof Element &&
  target.closest('input, textarea, select, [contenteditable]') === null
