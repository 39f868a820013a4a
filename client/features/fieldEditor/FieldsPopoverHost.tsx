import type { Editor } from '@tiptap/core'
import { useEffect, useRef, useState } from 'react'
import { type FixRequest, onFixRequest } from '../../editor/readings/fixRequest.ts'
import { planStoreOf, useTypedPlan } from '../../editor/readings/planStore.ts'
import type { TypedPlanState } from '../../editor/readings/typedPlan.ts'
import type { Journal } from '../../sync/record/journal.ts'
import type { Leave } from './FieldsForm.tsx'
import { focusAfter, type FormOrigin, formOriginOf } from './focusAfter.ts'
import { lazyDialog } from '../../ui/lazyDialog.tsx'

const FieldsPopover = lazyDialog(async () => ({
  default: (await import('./FieldsPopover.tsx')).FieldsPopover,
}))

type Target = { request: FixRequest; origin: FormOrigin; typed: TypedPlanState; serial: number }

type Props = { editor: Editor | null; journal: Journal }

/** Opens the fields of a goal or an item on request, from the text, a menu or a panel. */
export function FieldsPopoverHost({ editor, journal }: Props) {
  const [target, setTarget] = useState<Target | null>(null)
  const [awaitsSaved, setAwaitsSaved] = useState(false)
  const typed = useTypedPlan(editor, !awaitsSaved)
  /** The last saved correction, and the plan that the panels showed then. */
  const saved = useRef<Target | null>(null)
  const leave = useRef<Leave>(null)
  useEffect(() => {
    let serial = 0
    const open = async (request: FixRequest): Promise<void> => {
      const origin = formOriginOf(request.anchor)
      if (leave.current !== null && !(await leave.current())) return
      const store = planStoreOf(editor)
      store.flush()
      const current = store.get()
      saved.current = null
      if (current !== null) setTarget({ request, origin, typed: current, serial: serial++ })
    }
    return onFixRequest((request) => void open(request))
  }, [editor])
  // A correction can move its row in the panel, which removes the focused element.
  useEffect(() => {
    const last = saved.current
    if (last === null || last.typed === typed) return
    saved.current = null
    setAwaitsSaved(false)
    if (editor !== null && document.activeElement === document.body)
      focusAfter(last.request, last.origin, editor).focus()
  }, [typed, editor])
  if (target === null || editor === null || !editor.isEditable) return null
  return (
    <FieldsPopover
      key={target.serial}
      {...target}
      leaveRef={leave}
      {...{ editor, journal }}
      onClose={(isSaved) => {
        saved.current = isSaved ? { ...target, typed: planStoreOf(editor).get() ?? target.typed } : null
        setAwaitsSaved(isSaved)
        setTarget(null)
      }}
    />
  )
}
