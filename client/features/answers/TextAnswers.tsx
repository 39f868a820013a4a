import type { Editor } from '@tiptap/core'
import { ChevronDown } from 'lucide-react'
import { type CSSProperties, type ReactNode, useEffect, useState } from 'react'
import { sumsAt } from '#shared/writing/costs/sums.ts'
import { blockAtCursor, passagesIn, selectedPassages } from '../../editor/commands/passages.ts'
import { typedPlanOf, type TypedPlanState } from '../../editor/readings/typedPlan.ts'
import { useMessages } from '../../i18n/messages.ts'
import { isShortcut } from '../../lib/shortcuts.ts'
import { Toast, useToast } from '../../ui/Toast.tsx'
import { FieldTools } from '../fieldEditor/FieldTools.tsx'
import { LineButton } from './LineButton.tsx'
import { LineMenu } from './LineMenu.tsx'
import { lineSubject, selectionSubject, type AnswerSubject } from './lines.ts'
import { answerWords } from './messages.ts'
import { SumMenu } from './SumMenu.tsx'
import { type ShownSum, showSum } from './sums.ts'
import './answers.css'

declare module '@tiptap/core' {
  interface EditorEvents {
    /** She asks for the line menu of the selection. */
    lineMenu: null
  }
}

/** `place` is on the sheet. The words' own elements are no anchor, because an edit redraws them. */
type Request = { place: CSSProperties } & (
  | { typed: TypedPlanState; subject: AnswerSubject }
  | { shown: ShownSum; isOpen: boolean }
)
type Box = Pick<DOMRect, 'top' | 'bottom' | 'left' | 'right'>

function onSheet({ view }: Editor, { top, bottom, left, right }: Box): CSSProperties {
  const sheet = view.dom.closest('.sheet')?.getBoundingClientRect() ?? new DOMRect()
  return { top: top - sheet.top, left: left - sheet.left, width: right - left, height: bottom - top }
}

/** The selected words, or else the cursor's line. */
function lineRequest(editor: Editor): Request | null {
  const { state, view } = editor
  const [typed, passages, block] = [typedPlanOf(state), selectedPassages(state), blockAtCursor(state)]
  if (typed === undefined) return null
  const subject = passages.length > 0 ? selectionSubject(typed, passages) : block && lineSubject(typed, block)
  if (!subject || subject.lines.length === 0) return null
  // A phone shows the line's button wherever she has scrolled to.
  editor.commands.scrollIntoView()
  const [{ top, bottom }, { left, right }] = [
    view.coordsAtPos(state.selection.head),
    view.dom.getBoundingClientRect(),
  ]
  return { typed, subject, place: onSheet(editor, { top, bottom, left, right }) }
}

/** A click in a sum only shows the button of its menu, because she may mean to edit the figure. */
function sumRequest(editor: Editor, { clientX, clientY }: MouseEvent): Request | null {
  const { state, view } = editor
  const at = getSelection()?.isCollapsed ? view.posAtCoords({ left: clientX, top: clientY })?.pos : undefined
  if (at === undefined) return null
  // The characters on both sides of the click.
  const { parent, parentOffset } = state.doc.resolve(at)
  const [from, to] = [at - Math.min(1, parentOffset), at + 1]
  const typed = parent.isTextblock ? typedPlanOf(state) : undefined
  const [hit] = typed ? passagesIn(state, [{ from, to }]) : []
  const sum = typed && hit && sumsAt(typed, hit)[0]
  if (!typed || !hit || !sum) return null
  const shift = from - hit.start
  const [first, last] = [
    view.coordsAtPos(sum.words.start + shift),
    view.coordsAtPos(sum.words.end + shift, -1),
  ]
  // A sum that wraps has its button under the click.
  const [left, right] = first.bottom <= last.top ? [clientX, clientX] : [first.left, last.right]
  if (clientX < left || clientX > right) return null
  return {
    shown: showSum(typed, sum),
    isOpen: false,
    place: onSheet(editor, { top: last.top, bottom: last.bottom, left, right }),
  }
}

/** The buttons of the cursor's line, and both menus in the text. */
export function TextAnswers({ editor }: { editor: Editor }): ReactNode {
  const words = useMessages(answerWords)
  const [request, setRequest] = useState<Request | null>(null)
  const [anchor, setAnchor] = useState<HTMLElement | null>(null)
  const [status, setStatus] = useToast()
  useEffect(() => {
    if (editor.isDestroyed) return undefined
    const stop = new AbortController()
    const [{ dom }, { signal }] = [editor.view, stop]
    const openLine = (): void => setRequest(lineRequest(editor))
    const onKey = (event: KeyboardEvent): void => {
      if (!isShortcut(event, 'lineMenu')) return
      event.preventDefault()
      openLine()
    }
    dom.addEventListener('keydown', onKey, { signal })
    dom.addEventListener('click', (event) => setRequest(sumRequest(editor, event)), { signal })
    editor.on('lineMenu', openLine)
    return () => {
      stop.abort()
      editor.off('lineMenu', openLine)
    }
  }, [editor])
  const isOffered = request !== null && 'shown' in request && !request.isOpen
  useEffect(() => {
    if (!isOffered) return undefined
    const { dom } = editor.view
    const hide = (): void => setRequest((now) => (now && 'shown' in now && !now.isOpen ? null : now))
    dom.addEventListener('keydown', hide)
    editor.on('update', hide).on('blur', hide)
    return () => {
      dom.removeEventListener('keydown', hide)
      editor.off('update', hide).off('blur', hide)
    }
  }, [editor, isOffered])

  const menu = anchor && {
    editor,
    anchor,
    // On a phone, focusing the text would open the keyboard.
    finalFocus: () => !matchMedia('(pointer: coarse)').matches && editor.view.dom,
    onAnswered: () => setStatus(words.answered),
    onClose: () => setRequest(null),
  }
  return (
    <>
      <FieldTools editor={editor} LineButton={LineButton} />
      {request && (
        <div ref={setAnchor} className="answer-anchor" style={request.place}>
          {isOffered && (
            <button
              type="button"
              data-open={request.shown.state === 'undecided'}
              aria-label={words.sumState(request.shown.sum.quote, words.sums[request.shown.state])}
              aria-haspopup="menu"
              onMouseDown={(event) => event.preventDefault()}
              onClick={() => setRequest({ ...request, isOpen: true })}
            >
              {words.sums[request.shown.state]}
              <ChevronDown size={14} aria-hidden />
            </button>
          )}
        </div>
      )}
      {menu && request && 'subject' in request && (
        <LineMenu {...menu} typed={request.typed} subject={request.subject} />
      )}
      {menu && request && 'shown' in request && request.isOpen && (
        <SumMenu {...menu} sum={request.shown.sum} />
      )}
      <Toast className="sr-only" text={status} />
    </>
  )
}
