import type { Editor } from '@tiptap/core'
import { type CSSProperties, type ReactNode, useEffect, useEffectEvent, useRef, useState } from 'react'
import { runOperations } from '../../editor/commands/write.ts'
import { cursorElement } from '../../editor/format/entries.ts'
import { readingAt } from '../../editor/readings/entryRefs.ts'
import { requestFix } from '../../editor/readings/fixRequest.ts'
import { planStoreOf } from '../../editor/readings/planStore.ts'
import { typedPlanOf, type TypedPlanState } from '../../editor/readings/typedPlan.ts'
import { useMessages } from '../../i18n/messages.ts'
import { isShortcut } from '../../lib/shortcuts.ts'
import type { Journal } from '../../sync/record/journal.ts'
import { Toast, useToast } from '../../ui/Toast.tsx'
import { LineMenu } from '../answers/LineMenu.tsx'
import { answerWords } from '../answers/messages.ts'
import { SumMenu } from '../answers/SumMenu.tsx'
import { isTouch } from '../table/cursor.ts'
import { offerWords } from '../table/ownerOffers/messages.ts'
import type { ChipAction } from './chip.ts'
import { ChipEditor } from './ChipEditor.tsx'
import type { ChipsOfPlan } from './chipSource.ts'
import { actionOfChip } from './drawChips.ts'
import {
  blockOfAction,
  type ChipRequest,
  moveCursorTo,
  placeOnSheet,
  requestOf,
  selectionRequest,
  type SheetPlace,
} from './requests.ts'
import { RowItems } from './RowItems.tsx'
import './chipEditor.css'

declare module '@tiptap/core' {
  interface EditorEvents {
    /** She asks for the line menu of the selection. */
    lineMenu: null
  }
}

type Props = {
  editor: Editor
  journal: Journal
  members: readonly string[]
  chipsOf: (typed: TypedPlanState) => ChipsOfPlan
}

/** False if the row has got an owner, or other words, since the name was offered. */
function acceptOwner(
  { editor, chipsOf }: Props,
  typed: TypedPlanState,
  offer: ChipAction & { type: 'owner' },
): boolean {
  const { row: entry, names: owners } = offer
  const block = readingAt(typed.plan, entry) && typed.blocks.find(({ id }) => id === entry.block)
  const offers = block
    ? chipsOf(typed)
        .linesOf(block)
        .flatMap(({ chips }) => chips)
    : []
  if (!offers.some(({ action }) => JSON.stringify(action) === JSON.stringify(offer))) return false
  const refused = runOperations(editor, [{ type: 'set', entry, changes: { owners }, keepsSentence: true }])
  planStoreOf(editor).flush()
  return refused.size === 0
}

/** A press on a chip would move the cursor to the start of its line. An open cell is saved, as by a click elsewhere. */
function onPress(event: MouseEvent): void {
  if (!actionOfChip(event.target)) return
  event.preventDefault()
  const { activeElement } = document
  if (activeElement instanceof HTMLElement && activeElement.closest('.chip-anchor')) activeElement.blur()
}

/** What the chips open: a cell's editor, the sum menu and the line menu. */
export function ChipTools(props: Props): ReactNode {
  const { editor, journal, members, chipsOf } = props
  const { answered } = useMessages(answerWords)
  const { changed } = useMessages(offerWords)
  const [request, setRequest] = useState<(ChipRequest & { serial: number }) | null>(null)
  const [anchor, setAnchor] = useState<HTMLElement | null>(null)
  const [status, setStatus] = useToast()
  const [refusal, setRefusal] = useToast()
  /** A menu that leads to a cell leaves the focus to it. */
  const opensCell = useRef(false)
  const open = (next: ChipRequest | null): void => {
    opensCell.current = next?.type === 'cell'
    setRequest(next && { ...next, serial: performance.now() })
  }
  const close = (): void => setRequest((now) => (now === request ? null : now))
  // On a phone, focusing the text would open the keyboard.
  const focusText = (): void => {
    if (!isTouch()) editor.view.focus()
  }

  const act = (action: ChipAction, place: SheetPlace): void => {
    const typed = typedPlanOf(editor.state)
    if (!typed) return
    if (action.type !== 'form' && action.type !== 'owner')
      return open(requestOf(editor, typed, action, place))
    setRequest(null)
    if (action.type === 'form') return requestFix(cursorElement(editor), action.row, null)
    if (acceptOwner(props, typed, action)) setStatus(answered)
    else setRefusal(changed)
    focusText()
  }
  const onClick = useEffectEvent(({ target }: MouseEvent): void => {
    const action = actionOfChip(target)
    const typed = action && typedPlanOf(editor.state)
    if (!action || !typed || !(target instanceof Element)) return
    moveCursorTo(editor, typed, blockOfAction(action))
    act(action, placeOnSheet(editor, target.getBoundingClientRect()))
  })
  const openLine = useEffectEvent((): void => open(selectionRequest(editor)))
  useEffect(() => {
    if (editor.isDestroyed) return undefined
    const stop = new AbortController()
    const [{ dom }, { signal }] = [editor.view, stop]
    const onMenu = (): void => openLine()
    const onKey = (event: KeyboardEvent): void => {
      if (!isShortcut(event, 'lineMenu')) return
      event.preventDefault()
      openLine()
    }
    dom.addEventListener('keydown', onKey, { signal })
    dom.addEventListener('mousedown', onPress, { signal })
    dom.addEventListener('click', (event) => onClick(event), { signal })
    editor.on('lineMenu', onMenu)
    return () => {
      stop.abort()
      editor.off('lineMenu', onMenu)
    }
  }, [editor])

  const menu = {
    editor,
    finalFocus: () => !isTouch() && !opensCell.current && editor.view.dom,
    onAnswered: () => setStatus(answered),
    onClose: close,
  }
  return (
    <>
      {request && (
        <div
          ref={setAnchor}
          className="chip-anchor"
          style={{ ...request.place, '--left': `${request.place.left}px` } as CSSProperties}
        >
          {request.type === 'cell' && (
            <ChipEditor
              key={request.serial}
              {...{ editor, journal, members }}
              {...{ typed: request.typed, row: request.row, column: request.column }}
              onClose={(move) => {
                planStoreOf(editor).flush()
                close()
                if (move !== 'away') focusText()
              }}
            />
          )}
        </div>
      )}
      {anchor && request?.type === 'line' && (
        <LineMenu
          key={request.serial}
          {...menu}
          anchor={anchor}
          typed={request.typed}
          subject={request.subject}
        >
          <RowItems
            {...{ editor, typed: request.typed, subject: request.subject }}
            chips={chipsOf(request.typed)}
            onAction={(action) => act(action, request.place)}
          />
        </LineMenu>
      )}
      {anchor && request?.type === 'sum' && (
        <SumMenu key={request.serial} {...menu} anchor={anchor} sum={request.sum} />
      )}
      <Toast className="sr-only" text={status} />
      <Toast className="toast-top" text={refusal} urgent />
    </>
  )
}
