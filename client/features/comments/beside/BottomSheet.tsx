import type { Editor } from '@tiptap/core'
import { MessageSquarePlus, X } from 'lucide-react'
import { type ReactNode, useEffect, useEffectEvent, useRef } from 'react'
import type { Commenting } from '../../../editor/comments/commenting.ts'
import { isNewCommentKey } from '../../../editor/comments/newComments.ts'
import { scrollToPlace } from '../../../editor/comments/placeOnScreen.ts'
import { hasScreenKeyboard } from '../../../lib/screenKeyboard.ts'
import { useMessages } from '../../../i18n/messages.ts'
import { Button } from '../../../ui/Button.tsx'
import { useKeyboardHeight, useVisibleHeight } from '../../../ui/useKeyboardHeight.ts'
import { commentWords } from '../messages.ts'
import { besideWords } from './messages.ts'
import { Stepper } from './Stepper.tsx'
import type { Card } from './useCards.ts'

/** The most that the sheet takes of what the keyboard leaves. */
const MAX_SHARE = 0.55
/** With less room than this, as on a phone on its side, the sheet takes all of it. In pixels. */
const MIN_SHARED = 300

type Props = {
  editor: Editor
  commenting: Commenting
  cards: readonly Card[]
  chosen: Card
  /** Starts a comment on the chosen card's section. */
  onBegin: (() => void) | undefined
  onList: () => void
  onClose: () => void
  children: ReactNode
}

/** One card below the text, where a margin does not fit. The text gets shorter, so the sheet covers none of it. */
export function BottomSheet({ editor, onBegin, onList, onClose, children, ...steps }: Props) {
  const { commenting, chosen } = steps
  const words = useMessages(besideWords)
  const { newComment } = useMessages(commentWords)
  const sheet = useRef<HTMLElement>(null)
  const keyboard = useKeyboardHeight()
  const height = useVisibleHeight()
  const isAlone = height < MIN_SHARED
  const keepInView = useEffectEvent((): void => {
    if (!editor.isDestroyed) scrollToPlace(editor.view, chosen.place)
    sheet.current?.querySelector('textarea:focus')?.scrollIntoView({ block: 'nearest' })
  })
  useEffect(() => {
    const scroller = editor.isDestroyed ? null : editor.view.dom.closest('.plan-main')
    if (scroller === null) return undefined
    const sizes = new ResizeObserver(() => keepInView())
    sizes.observe(scroller)
    if (sheet.current !== null) sizes.observe(sheet.current)
    // The keyboard and its tools need the room.
    const onFocus = (): void => {
      if (editor.isEditable && hasScreenKeyboard()) commenting.isSheetOpen.set(false)
    }
    editor.on('focus', onFocus)
    return () => {
      sizes.disconnect()
      editor.off('focus', onFocus)
    }
  }, [editor, commenting])
  return (
    <section
      ref={sheet}
      className="compact comments comments-beside comment-sheet"
      aria-label={words.sheet}
      data-alone={isAlone}
      style={{ ...(isAlone ? { height } : { maxHeight: height * MAX_SHARE }), marginBottom: keyboard }}
    >
      <div className="row nowrap gap-1 comment-sheet-head">
        {isNewCommentKey(chosen.id) ? <strong>{newComment}</strong> : <Stepper {...steps} />}
        <span className="grow" />
        {onBegin && (
          <Button variant="icon" aria-label={words.begin} title={words.begin} onClick={onBegin}>
            <MessageSquarePlus size={18} aria-hidden />
          </Button>
        )}
        <Button variant="quiet" small onClick={onList}>
          {words.all}
        </Button>
        <Button variant="icon" aria-label={words.close} title={words.close} onClick={onClose}>
          <X size={18} aria-hidden />
        </Button>
      </div>
      <div key={chosen.id} data-card={chosen.id} data-chosen>
        {children}
      </div>
    </section>
  )
}
