import type { Editor } from '@tiptap/core'
import { X } from 'lucide-react'
import { useState } from 'react'
import type { OnRead } from '../../editor/paste/planPaste.ts'
import { findUnreadPlan, readUnreadPlan } from '../../editor/paste/unreadPlan.ts'
import { commonWords } from '../../i18n/common.ts'
import { useMessages } from '../../i18n/messages.ts'
import { Button } from '../../ui/Button.tsx'
import { importWords } from './messages.ts'
import './import.css'

/** Offers a structure to any text that has no structure and reads as a plan, as one pasted before the reader loaded. */
export function UnreadPlanNote({ editor, onRead }: { editor: Editor; onRead: OnRead }) {
  const words = useMessages(importWords)
  const common = useMessages(commonWords)
  const [isOffered, setOffered] = useState(() => !editor.isDestroyed && findUnreadPlan(editor) !== null)
  if (!isOffered) return null
  const close = (): void => {
    setOffered(false)
    editor.commands.focus()
  }
  const read = (): void => {
    readUnreadPlan(editor, onRead)
    close()
  }
  return (
    <div className="plan-banner plan-imported" role="status">
      <span>{words.unread}</span>
      <Button onClick={read}>{words.readStructure}</Button>
      <Button variant="icon" aria-label={common.close} title={common.close} onClick={close}>
        <X size={18} aria-hidden />
      </Button>
    </div>
  )
}
