import type { Editor } from '@tiptap/core'
import type { Transaction } from '@tiptap/pm/state'
import { useEffect, useState } from 'react'
import { editorWords } from '../messages/editor.ts'
import { commonWords } from '../../i18n/common.ts'
import { useMessages } from '../../i18n/messages.ts'
import { LinkForm } from './LinkForm.tsx'
import { isFigureLink, mayLink } from '#shared/text/mayLink.ts'
import { Popover } from '../../ui/Popover.tsx'
import type { DraftHolder } from '../../ui/useDraft.ts'

/** A press that moves less than this, in pixels, is a click. */
const SLACK = 4

/** Offers to open or edit a clicked link, keeping focus in the text. */
export function LinkTools({ editor, journal }: { editor: Editor; journal: DraftHolder }) {
  const words = useMessages(editorWords)
  const { viewReports } = useMessages(commonWords)
  const [link, setLink] = useState<HTMLAnchorElement | null>(null)
  const [isEdited, setEdited] = useState(false)
  const close = (): void => setLink(null)
  // Closing at once would remove the address before the browser follows it.
  const closeAfterClick = (): void => void setTimeout(close)

  useEffect(() => {
    if (editor.isDestroyed) return undefined
    const { dom } = editor.view
    let pressed = { x: 0, y: 0 }
    const onPress = ({ clientX: x, clientY: y }: MouseEvent): void => {
      pressed = { x, y }
    }
    const onClick = ({ target, clientX, clientY }: MouseEvent): void => {
      const found = target instanceof Element ? target.closest('a') : null
      // Dragging over a link selects text.
      const isPlain = Math.hypot(clientX - pressed.x, clientY - pressed.y) < SLACK
      setEdited(false)
      setLink(isPlain && mayLink(found?.href ?? '') ? found : null)
    }
    const onTransaction = ({ transaction }: { transaction: Transaction }): void => {
      if (transaction.docChanged) setLink(null)
    }
    dom.addEventListener('mousedown', onPress)
    dom.addEventListener('click', onClick)
    editor.on('transaction', onTransaction)
    return () => {
      dom.removeEventListener('mousedown', onPress)
      dom.removeEventListener('click', onClick)
      editor.off('transaction', onTransaction)
    }
  }, [editor])

  const edit = (): void => {
    // A click at the link's edge leaves the cursor beside it.
    if (link !== null) editor.commands.setTextSelection(editor.view.posAtDOM(link, 0) + 1)
    setEdited(true)
  }
  if (link === null) return null
  return (
    <Popover
      anchor={link}
      align="start"
      className="toolbar link-tools"
      aria-label={words.link}
      initialFocus={false}
      finalFocus={false}
      onClose={(reason) => {
        close()
        if (reason === 'escape-key') editor.commands.focus()
      }}
    >
      {isEdited ? (
        <LinkForm editor={editor} journal={journal} onDone={close} />
      ) : (
        <>
          <a href={link.href} target="_blank" rel="noopener noreferrer" onClick={closeAfterClick}>
            {isFigureLink(link.getAttribute('href') ?? '') ? viewReports : words.linkOpen}
          </a>
          <button type="button" onClick={edit}>
            {words.linkEdit}
          </button>
        </>
      )}
    </Popover>
  )
}
