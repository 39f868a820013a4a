import type { Editor } from '@tiptap/core'
import { BubbleMenu } from '@tiptap/react/menus'
import { MessageSquarePlus } from 'lucide-react'
import { editorWords } from '../messages/editor.ts'
import { useMessages } from '../../i18n/messages.ts'
import { beginComment } from './beginComment.ts'
import { beginOnSelection } from './commentExtension.ts'
import type { Commenting } from './commenting.ts'
import './comments.css'

type CommentButtonProps = { editor: Editor; commenting: Commenting }

/** The selection toolbar's button that comments on the selected words. */
export function CommentButton({ editor, commenting }: CommentButtonProps) {
  const words = useMessages(editorWords)
  return (
    <button
      type="button"
      className="comment-button"
      // The selection must still be there when the click arrives.
      onMouseDown={(event) => event.preventDefault()}
      onClick={() => {
        if (!beginOnSelection(editor.state, commenting)) beginComment(commenting)
        // The form marks the words from now on, and the toolbar would cover the line above.
        editor.commands.setTextSelection(editor.state.selection.to)
      }}
    >
      <MessageSquarePlus size={18} aria-hidden /> {words.comment}
    </button>
  )
}

/** The selection's toolbar for those who may comment and not write: 提意见 alone. */
export function CommentBubble({ editor, commenting }: CommentButtonProps) {
  const words = useMessages(editorWords)
  return (
    <BubbleMenu
      editor={editor}
      pluginKey="commentBubble"
      className="toolbar"
      role="toolbar"
      aria-label={words.comment}
      shouldShow={({ state, from, to }) => from < to && state.doc.textBetween(from, to).trim() !== ''}
    >
      <CommentButton editor={editor} commenting={commenting} />
    </BubbleMenu>
  )
}
