import type { Editor, EditorEvents } from '@tiptap/core'
import { useEffect } from 'react'
import { useMessages } from '../../i18n/messages.ts'
import { Toast, useToast } from '../../ui/Toast.tsx'
import { monthHeadingWords } from './messages.ts'

/** Says why the words that she typed in a month's heading have become a line of the text. */
export function HeadingNotice({ editor }: { editor: Editor }) {
  const { kept } = useMessages(monthHeadingWords)
  const [text, setText] = useToast()
  useEffect(() => {
    const show = ({ words, reason }: EditorEvents['headingKept']): void => setText(kept[reason](words))
    editor.on('headingKept', show)
    return () => void editor.off('headingKept', show)
  }, [editor, kept, setText])
  return <Toast urgent className="toast-top" text={text} />
}
