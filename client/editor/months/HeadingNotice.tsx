import type { Editor } from '@tiptap/core'
import { useMessages } from '../../i18n/messages.ts'
import { Toast, useToast } from '../../ui/Toast.tsx'
import { useEditorEvent } from '../commands/useEditorEvent.ts'
import { monthHeadingWords } from './messages.ts'

/** Says why the words that she typed in a month's heading have become a line of the text. */
export function HeadingNotice({ editor }: { editor: Editor }) {
  const { kept } = useMessages(monthHeadingWords)
  const [text, setText] = useToast()
  useEditorEvent(editor, 'headingKept', ({ words, reason }) => setText(kept[reason](words)))
  return <Toast urgent className="toast-top" text={text} />
}
