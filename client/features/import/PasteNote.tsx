import type { Editor } from '@tiptap/core'
import type { Transaction } from '@tiptap/pm/state'
import { X } from 'lucide-react'
import { useEffect } from 'react'
import type { Block } from '#shared/plan/block.ts'
import type { Plan } from '#shared/plan/plan.ts'
import { summarise } from '#shared/reading/reader/summarise.ts'
import { usePlanSelector } from '../../editor/readings/planStore.ts'
import { isLocalEdit } from '../../editor/yjs/binding.ts'
import { commonWords } from '../../i18n/common.ts'
import { useLanguage } from '../../i18n/language.ts'
import { useMessages } from '../../i18n/messages.ts'
import { importWords } from './messages.ts'
import { walkWords } from '../walk/messages.ts'
import { importSummary } from './importSummary.ts'
import { RemovedClutter } from './RemovedClutter.tsx'
import { Button } from '../../ui/Button.tsx'
import './import.css'

/** The result of a paste or import: read into this plan, or imported as a new plan. */
export type PasteResult =
  | { kind: 'read'; plan: Plan; blocks: readonly Block[]; clutter: readonly Block[] }
  | { kind: 'new' }

type PasteNoteProps = {
  editor: Editor | null
  note: PasteResult | null
  /** Starts the walk through uncertain readings. */
  onWalk: () => void
  /** Receives the note to close, because a newer one may have replaced it. */
  onClose: (note: PasteResult) => void
}

/** A banner that summarises a paste or import and offers undo. It closes at the next local edit. */
export function PasteNote({ editor, note, onWalk, onClose }: PasteNoteProps) {
  const importing = useMessages(importWords)
  const common = useMessages(commonWords)
  const walk = useMessages(walkWords)
  const language = useLanguage()
  const typed = usePlanSelector(editor, (all) => (note?.kind === 'new' ? all : null))
  useEffect(() => {
    if (note === null || editor === null) return undefined
    const onTransaction = ({ transaction }: { transaction: Transaction }): void => {
      if (isLocalEdit(transaction)) onClose(note)
    }
    editor.on('transaction', onTransaction)
    return () => {
      editor.off('transaction', onTransaction)
    }
  }, [editor, note, onClose])
  if (note === null) return null
  // Closing removes the focused button, so return the focus to the text.
  const close = (): void => {
    onClose(note)
    editor?.commands.focus()
  }
  const undo = (steps: number): void => {
    for (let step = 0; step < steps; step++) editor?.commands.undo()
    close()
  }
  const read = note.kind === 'read' ? note : typed
  if (read === null) return null
  const clutter = note.kind === 'read' ? note.clutter : []
  return (
    <div className="plan-banner plan-imported" role="status">
      <span>{importSummary(read, language)}</span>
      {summarise(read.plan, read.blocks, 'front' in read ? read.front : undefined).doubts > 0 && (
        <Button aria-label={walk.title} title={walk.title} aria-keyshortcuts="Alt+Q" onClick={onWalk}>
          {walk.short}
        </Button>
      )}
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
