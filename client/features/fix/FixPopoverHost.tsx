import type { Editor } from '@tiptap/core'
import { useEffect, useRef, useState } from 'react'
import { type FixRequest, onFixRequest } from '../../editor/readings/fixRequest.ts'
import { planStoreOf, useTypedPlan } from '../../editor/readings/planStore.ts'
import type { TypedPlanState } from '../../editor/readings/typedPlan.ts'
import type { Journal } from '../../sync/record/journal.ts'
import { focusAfter, type Origin, originOf } from './focusAfter.ts'
import { lazyDialog } from '../../ui/lazyDialog.tsx'

const FixPopover = lazyDialog(async () => ({
  default: (await import('./FixPopover.tsx')).FixPopover,
}))

type Target = { request: FixRequest; origin: Origin }

type Props = {
  editor: Editor | null
  journal: Journal
  /** In a private copy, whose corrections could not be suggested. */
  isWordsOnly?: boolean
}

/** Opens the fields of a goal or an item on request, from the text, a menu or a panel. */
export function FixPopoverHost({ editor, journal, isWordsOnly = false }: Props) {
  const [target, setTarget] = useState<Target | null>(null)
  const [awaitsSaved, setAwaitsSaved] = useState(false)
  const typed = useTypedPlan(editor, target === null && !awaitsSaved)
  /** The last saved correction, and the plan that the panels showed then. */
  const saved = useRef<(Target & { typed: TypedPlanState }) | null>(null)
  useEffect(
    () =>
      onFixRequest((request) => {
        setTarget({ request, origin: originOf(request.anchor) })
        planStoreOf(editor).flush()
      }),
    [editor],
  )
  useEffect(() => {
    if (editor === null || target?.request.keepsCursor !== true) return undefined
    const stop = new AbortController()
    for (const type of ['keydown', 'beforeinput', 'mousedown'])
      editor.view.dom.addEventListener(type, () => setTarget(null), { signal: stop.signal })
    return () => stop.abort()
  }, [editor, target])
  // A correction can move its row in the panel, which removes the focused element.
  useEffect(() => {
    const last = saved.current
    if (last === null || last.typed === typed) return
    saved.current = null
    setAwaitsSaved(false)
    if (editor !== null && document.activeElement === document.body)
      focusAfter(last.request, last.origin, editor).focus()
  }, [typed, editor])
  if (target === null || editor === null || typed === null || !editor.isEditable) return null
  return (
    <FixPopover
      key={`${target.request.block} ${target.request.goal}`}
      {...target}
      typed={typed}
      {...{ editor, journal, isWordsOnly }}
      onClose={(isSaved) => {
        saved.current = isSaved ? { ...target, typed } : null
        setAwaitsSaved(isSaved)
        setTarget(null)
      }}
    />
  )
}
