import type { Editor } from '@tiptap/core'
import { useEditorState } from '@tiptap/react'
import { BubbleMenu, type BubbleMenuProps } from '@tiptap/react/menus'
import { Link2 } from 'lucide-react'
import { type ReactNode, useState } from 'react'
import { useMessages } from '../../i18n/messages.ts'
import type { DraftHolder } from '../../ui/useDraft.ts'
import { editorWords } from '../messages/editor.ts'
import { toolbarWords } from '../messages/toolbar.ts'
import { LinkForm } from './LinkForm.tsx'
import { MARK_TOOLS } from './useFormatTools.ts'
import './toolbar.css'

/** A selected image has its own tools. */
const hasTextSelection: BubbleMenuProps['shouldShow'] = ({ view, element, state, from, to }) =>
  (view.hasFocus() || element.contains(document.activeElement)) &&
  state.doc.textBetween(from, to, '', '') !== ''

type ToolbarProps = { editor: Editor; journal: DraftHolder; children?: ReactNode }

/** The selection toolbar; `children` come first. */
export function Toolbar({ editor, journal, children }: ToolbarProps) {
  const words = useMessages(editorWords)
  const { lineMenu } = useMessages(toolbarWords)
  const active = useEditorState({
    editor,
    selector: ({ editor: now }) =>
      [...MARK_TOOLS.map(({ name }) => name), 'link'].filter((mark) => now.isActive(mark)).join(),
  }).split(',')
  const [isLinking, setLinking] = useState(false)
  return (
    <BubbleMenu
      editor={editor}
      className="toolbar"
      role="toolbar"
      aria-label={words.toolbar}
      shouldShow={hasTextSelection}
      options={{ shift: { padding: 8 }, onHide: () => setLinking(false) }}
    >
      {isLinking ? (
        <LinkForm editor={editor} journal={journal} onDone={() => setLinking(false)} />
      ) : (
        <>
          {children}
          {MARK_TOOLS.map(({ name: mark, icon: Icon }) => (
            <button
              key={mark}
              type="button"
              className={mark === 'bold' ? undefined : 'wide-only'}
              aria-label={words[mark]}
              aria-pressed={active.includes(mark)}
              onClick={() => editor.chain().focus().toggleMark(mark).run()}
            >
              <Icon size={18} aria-hidden />
            </button>
          ))}
          <button
            type="button"
            aria-label={words.link}
            aria-pressed={active.includes('link')}
            onClick={() => setLinking(true)}
          >
            <Link2 size={18} aria-hidden />
          </button>
          <button type="button" aria-haspopup="menu" onClick={() => editor.emit('lineMenu', null)}>
            {lineMenu}
          </button>
        </>
      )}
    </BubbleMenu>
  )
}
