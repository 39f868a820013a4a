import type { Editor } from '@tiptap/core'
import { type FocusEvent, type KeyboardEvent, type ReactNode, useState } from 'react'
import { createPortal } from 'react-dom'
import type { EventId } from '#shared/plan/ids.ts'
import { mayComment } from '#shared/record/permissions.ts'
import { beginOnSection } from '../../../editor/comments/beginComment.ts'
import { isNewCommentKey } from '../../../editor/comments/newComments.ts'
import { anchorPosition } from '../../../editor/comments/placeOnScreen.ts'
import { hasScreenKeyboard } from '../../../lib/screenKeyboard.ts'
import { useMessages } from '../../../i18n/messages.ts'
import { isImeKey } from '../../../lib/ime.ts'
import { useObservable } from '../../../lib/useObservable.ts'
import { useMe } from '../../../ui/useMe.ts'
import { ConflictList } from '../../conflicts/ConflictList.tsx'
import { conflictWords } from '../../conflicts/messages/conflicts.ts'
import { NewComment } from '../NewComment.tsx'
import { ThreadCard } from '../ThreadCard.tsx'
import { groupAt } from '../threadGroups.ts'
import { type CommentsProps, useThreadCards } from '../useThreadCards.tsx'
import { useWriting } from '../useWriting.ts'
import { BottomSheet } from './BottomSheet.tsx'
import { KeepFocus } from './KeepFocus.tsx'
import { Margin } from './Margin.tsx'
import { Stepper, useStepKeys } from './Stepper.tsx'
import { type Card, cardBeyond, useCards } from './useCards.ts'
import { useReveal } from './useReveal.ts'
import './beside.css'

type Props = CommentsProps & {
  editor: Editor
  /** The last two draw nothing: the list shows the cards, or another panel has their room. */
  view: 'margin' | 'sheet' | 'list' | 'covered'
  onList: () => void
}

/** A card that she is writing in becomes a sheet when a narrower window gives the margin's room to a panel. */
function useShownView(given: Props['view']): Props['view'] {
  const [last, setLast] = useState({ given, shown: given })
  if (last.given === given) return last.shown
  const isWriting = document.activeElement?.matches('.comments-beside textarea') === true
  const shown = given === 'covered' && isWriting ? 'sheet' : given
  setLast({ given, shown })
  return shown
}

/** Open comments, suggestions and conflicts beside their passages: in the margin, or one at a time below the text. */
export default function CommentsBeside({ editor, view: given, onList, ...props }: Props) {
  const view = useShownView(given)
  const { commenting, session, editable, typed } = props
  const { user } = useMe()
  const { title } = useMessages(conflictWords)
  const { rights, propsOf, warnings } = useThreadCards(props)
  const writing = useWriting(commenting.journal)
  const marks = useObservable(commenting.readMarks)
  const isSheetOpen = useObservable(commenting.isSheetOpen)
  const [toEdit, setToEdit] = useState<readonly EventId[]>([])
  const showsThreads = mayComment('chair', rights.stage)
  const { cards, chosen } = useCards(commenting, { showsThreads, unsent: writing.unsent, toEdit })
  const steps = { commenting, cards, chosen }
  useStepKeys(editor, steps)
  useReveal(editor, commenting, view !== 'covered')

  const close = (): void => {
    const start = anchorPosition(editor.view, chosen?.place)
    commenting.close()
    if (hasScreenKeyboard()) return
    if (start !== null) editor.commands.setTextSelection(start)
    if (editor.isEditable) editor.view.focus()
    else editor.view.dom.focus({ preventScroll: true })
  }
  const goOn = (from: Card): void => {
    const next = cardBeyond(cards, from, 1)
    if (next !== undefined && next !== from) commenting.open(next.id)
    // The last thread stays to show its outcome. A decided conflict has no card.
    else if (from.conflict) close()
    else commenting.reveal.set('focus')
  }
  const content = (card: Card): ReactNode => {
    const { thread, conflict, isOpen } = card
    if (conflict)
      return (
        <article className="box padded conflict-card" tabIndex={0} data-short={!isOpen} aria-label={title}>
          <span className="panel-chip tone-warn">{title}</span>
          <ConflictList
            session={session}
            conflicts={[conflict]}
            user={user.id}
            editable={editable && isOpen}
            onDecided={() => goOn(card)}
          />
        </article>
      )
    if (!thread)
      return (
        isNewCommentKey(card.id) && (
          <NewComment draftKey={card.id} rights={rights} commenting={commenting} text={typed} focus={null} />
        )
      )
    const onResolved = (id: EventId, isDone: boolean): void => {
      if (!isDone) setToEdit((ids) => [...ids, id])
      goOn(card)
    }
    return (
      <ThreadCard
        {...propsOf(thread)}
        isListed={false}
        isShort={!isOpen}
        isUnread={commenting.isUnread(thread, marks)}
        onResolved={isOpen ? onResolved : undefined}
      />
    )
  }
  const render = (card: Card): ReactNode => (
    <>
      {content(card)}
      {card === chosen && warnings}
    </>
  )
  const onFocus = (event: FocusEvent): void => {
    writing.onFocus(event)
    // The sheet must show this card if the margin stops fitting.
    if (event.target.closest('.comment-margin')) commenting.isSheetOpen.set(true)
    if (event.target.matches('textarea')) event.target.scrollIntoView({ block: 'nearest' })
  }
  const onKeyDown = ({ key, target, nativeEvent, defaultPrevented }: KeyboardEvent): void => {
    // The keys of a dialog or a select's list arrive through a portal.
    const isInside = target instanceof Element && target.closest('.comments-beside') !== null
    if (key === 'Escape' && isInside && !defaultPrevented && !isImeKey(nativeEvent)) close()
  }
  const paper = editor.isDestroyed ? null : editor.view.dom.closest('.sheet')
  const section = rights.comment && !isNewCommentKey(chosen?.id) ? groupAt(typed, chosen?.place) : undefined
  return (
    <div
      className="comments-host"
      data-locked={!showsThreads}
      onFocus={onFocus}
      // An empty reply does not keep its card open once she is back in the text.
      onBlur={({ relatedTarget: target }) => target && writing.onFocus({ target })}
      onKeyDown={onKeyDown}
    >
      <KeepFocus layout={view}>
        {view === 'margin' && paper !== null && cards.length > 0 && (
          <>
            <Stepper {...steps} />
            {createPortal(<Margin {...steps} editor={editor} render={render} />, paper)}
          </>
        )}
        {view === 'sheet' && isSheetOpen && chosen && (
          <BottomSheet
            {...{ editor, commenting, cards, chosen, onList }}
            onBegin={section && (() => beginOnSection(commenting, section))}
            onClose={close}
          >
            {render(chosen)}
          </BottomSheet>
        )}
      </KeepFocus>
    </div>
  )
}
