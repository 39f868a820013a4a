import type { Editor } from '@tiptap/core'
import type { Transaction } from '@tiptap/pm/state'
import { X } from 'lucide-react'
import { useEffect, useLayoutEffect, useRef } from 'react'
import type { Block } from '#shared/plan/blocks/block.ts'
import type { Plan } from '#shared/plan/plan.ts'
import { usePlanSelector } from '../../editor/readings/planStore.ts'
import { isLocalEdit, undoManagerOf } from '../../editor/yjs/binding.ts'
import { commonWords } from '../../i18n/common.ts'
import { useMessages } from '../../i18n/messages.ts'
import { tableTarget } from '../check/tableTarget.ts'
import { importWords } from './messages.ts'
import { importSummary } from './importSummary.ts'
import { RemovedClutter } from './RemovedClutter.tsx'
import { Button } from '../../ui/Button.tsx'
import './import.css'

/** The result of a paste or import: read into this plan, or imported as a new plan. */
export type PasteResult =
  | { kind: 'read'; plan: Plan; blocks: readonly Block[]; clutter: readonly Block[]; opensTable: boolean }
  | { kind: 'new' }

type PasteNoteProps = {
  editor: Editor | null
  note: PasteResult | null
  onUndone: () => void
  /** Receives the note to close, because a newer one may have replaced it. */
  onClose: (note: PasteResult) => void
}

/** A banner that summarises a paste or import and offers undo. It closes at the next local edit. */
export function PasteNote({ editor, note, onUndone, onClose }: PasteNoteProps) {
  const importing = useMessages(importWords)
  const common = useMessages(commonWords)
  const typed = usePlanSelector(editor, (all) => (note?.kind === 'new' ? all : null))
  useEffect(() => {
    if (note === null || editor === null) return undefined
    const onTransaction = ({ transaction }: { transaction: Transaction }): void => {
      if (isLocalEdit(transaction)) onClose(note)
    }
    // An answer in the table may change no text, and 撤销 would then undo that answer instead.
    const onStep = ({ type }: { type: 'undo' | 'redo' }): void => {
      if (type === 'undo') onClose(note)
    }
    const undoManager = undoManagerOf(editor.state)
    editor.on('transaction', onTransaction)
    undoManager?.on('stack-item-added', onStep)
    return () => {
      editor.off('transaction', onTransaction)
      undoManager?.off('stack-item-added', onStep)
    }
  }, [editor, note, onClose])
  const banner = useRef<HTMLDivElement>(null)
  // The table hides the text that had the focus, and Ctrl+Z must still undo the paste.
  useLayoutEffect(() => {
    if (note?.kind === 'read' && note.opensTable) banner.current?.focus()
  }, [note])
  if (note === null) return null
  // Closing removes the focused button, so give the focus to the text, or to the table in its place.
  const close = (): void => {
    onClose(note)
    if (editor?.view.dom.offsetParent === null) tableTarget.set({ kind: 'top' })
    else editor?.commands.focus()
  }
  const undo = (steps: number): void => {
    for (let step = 0; step < steps; step++) editor?.commands.undo()
    onUndone()
    onClose(note)
    editor?.commands.focus()
  }
  const read = note.kind === 'read' ? note : typed
  if (read === null) return null
  const clutter = note.kind === 'read' ? note.clutter : []
  return (
    <div ref={banner} className="plan-banner plan-imported" role="status" tabIndex={-1}>
      <span>{importSummary(read)}</span>
      {note.kind === 'read' && (
        <Button onClick={() => undo(clutter.length > 0 ? 2 : 1)}>{importing.undo}</Button>
      )}
      <Button variant="icon" aria-label={common.close} title={common.close} onClick={close}>
        <X size={18} aria-hidden />
      </Button>
      <RemovedClutter lines={clutter.map(({ text }) => text)} isRemoved onToggle={() => undo(1)} />
    </div>
  )
}
