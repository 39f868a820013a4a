import type { Editor } from '@tiptap/core'
import { Redo2, Undo2 } from 'lucide-react'
import { useMessages } from '../../i18n/messages.ts'
import { Button } from '../../ui/Button.tsx'
import { editorWords } from '../messages/editor.ts'

/** For a screen without the format bar. */
export function UndoButtons({ editor }: { editor: Editor }) {
  const words = useMessages(editorWords)
  return (['undo', 'redo'] as const).map((command) => {
    const Icon = command === 'undo' ? Undo2 : Redo2
    return (
      <Button
        key={command}
        variant="icon"
        aria-label={words[command]}
        title={words[command]}
        // Keeps a phone's keyboard open.
        onMouseDown={(event) => event.preventDefault()}
        onClick={() => editor.commands[command]()}
      >
        <Icon size={18} aria-hidden />
      </Button>
    )
  })
}
