import type { Editor } from '@tiptap/core'
import { useEditorState } from '@tiptap/react'
import { Redo2, Undo2 } from 'lucide-react'
import { commonWords } from '../../i18n/common.ts'
import { editorWords } from '../messages/editor.ts'
import { undoManagerOf } from '../yjs/binding.ts'
import { useMessages } from '../../i18n/messages.ts'
import { Button } from '../../ui/Button.tsx'

const STEPS = [
  { step: 'undo', keys: 'Ctrl+Z', icon: Undo2 },
  { step: 'redo', keys: 'Ctrl+Shift+Z', icon: Redo2 },
] as const

/** Undo and redo buttons that keep focus in the text. */
export function UndoButtons({ editor }: { editor: Editor }) {
  const words = useMessages(editorWords)
  const common = useMessages(commonWords)
  const open = useEditorState({
    editor,
    selector: ({ editor: now }) =>
      STEPS.map(({ step }) => step)
        .filter((step) => (undoManagerOf(now.state)?.[`${step}Stack`].length ?? 0) > 0)
        .join(),
  }).split(',')
  return STEPS.map(({ step, keys, icon: Icon }) => (
    <Button
      key={step}
      variant="icon"
      className="plan-undo"
      aria-label={words[step]}
      title={common.noted(words[step], keys)}
      // `disabled` would drop keyboard focus.
      aria-disabled={!open.includes(step)}
      onMouseDown={(event) => event.preventDefault()}
      onClick={() => editor.commands[step]()}
    >
      <Icon size={20} aria-hidden />
    </Button>
  ))
}
