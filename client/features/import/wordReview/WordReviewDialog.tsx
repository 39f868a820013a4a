import { Dialog } from '@base-ui/react/dialog'
import { useEffect, useState, useSyncExternalStore } from 'react'
import { mayWrite } from '../../../../shared/record/permissions.ts'
import type { ReviewItem } from '../../../../shared/review/review.ts'
import { useStage } from '../../../sync/session/useStage.ts'
import { importWords } from '../messages.ts'
import { useMessages } from '../../../i18n/messages.ts'
import { wordReviewWords } from './messages.ts'
import type { PlanSession } from '../../../sync/planSession.ts'
import { navigate } from '../../../lib/router.ts'
import { Omitted } from '../Omitted.tsx'
import { useMe } from '../../../ui/useMe.ts'
import { compareFile, type Review } from './compareFile.ts'
import type { ReviewedUpload } from './pendingReview.ts'
import { ReviewList } from './ReviewList.tsx'
import '../../../ui/panel.css'
import '../import.css'
import './wordReview.css'

type WordReviewDialogProps = { session: PlanSession; upload: ReviewedUpload; onClose: () => void }

const REFRESH_MS = 500

/** Compares again as the text or record changes: a plan that was just opened may still be syncing. */
function useReview(upload: ReviewedUpload, session: PlanSession): Review | null | undefined {
  const [review, setReview] = useState<Review | null>()
  useEffect(() => {
    const abort = new AbortController()
    let isStale = true
    const invalidate = (): void => void (isStale = true)
    const refresh = async (): Promise<void> => {
      while (!abort.signal.aborted) {
        if (isStale) {
          isStale = false
          const next = await compareFile(upload, session, abort.signal)
          if (!abort.signal.aborted) setReview(next)
        }
        await new Promise((resolve) => setTimeout(resolve, REFRESH_MS))
      }
    }
    refresh().catch((cause: unknown) => {
      console.error('word review:', cause)
      setReview(null)
    })
    session.doc.on('update', invalidate)
    const unsubscribe = session.journal.state.subscribe(invalidate)
    return () => {
      abort.abort()
      session.doc.off('update', invalidate)
      unsubscribe()
    }
  }, [upload, session])
  return review
}

/** Previews a reviewed Word file, and adds its edits and comments to the record. */
export default function WordReviewDialog({ session, upload, onClose }: WordReviewDialogProps) {
  const me = useMe()
  const words = useMessages(wordReviewWords)
  const buttons = useMessages(importWords)
  const review = useReview(upload, session)
  const access = useSyncExternalStore(session.access.subscribe, session.access.get)
  const { stage } = useStage(session)
  const canWrite = access?.mayWrite ?? mayWrite(me.role, stage)
  const refusal = mayWrite('chair', stage) ? (canWrite ? null : words.notAllowed) : words.frozen
  const ofKind = (wanted: ReviewItem['kind']): ReviewItem[] =>
    review?.items.filter(({ kind }) => kind === wanted) ?? []
  const suggestions = ofKind('suggestion').sort((a, b) => a.order - b.order)
  const items = [...ofKind('manual'), ...suggestions, ...ofKind('comment')]
  const known = ofKind('known').length
  const summary =
    items.length === 0
      ? words.nothing
      : words.summary(suggestions.length, items.length - suggestions.length) + (refusal ? '' : words.effect)

  const submit = (): void => {
    const events = items.flatMap((item) => item.events)
    for (const { id, body } of events) session.journal.propose(body, id)
    onClose()
    const [first] = events
    if (first)
      navigate(`#comment=${first.body.kind === 'comment' ? first.id : first.body.thread}`, { replace: true })
  }

  return (
    <Dialog.Root open onOpenChange={onClose} disablePointerDismissal>
      <Dialog.Portal>
        <Dialog.Backdrop className="import-backdrop" />
        <Dialog.Popup className="import-dialog word-review">
          <Dialog.Title className="import-title">{words.title}</Dialog.Title>
          <Dialog.Description className="import-intro">{upload.name}</Dialog.Description>
          {refusal && (
            <p role="alert" className="word-review-note">
              {refusal}
            </p>
          )}
          <p role="status">{review ? summary : review === null ? words.damaged : words.comparing}</p>
          {items.length > 0 && <ReviewList items={items} />}
          {known > 0 && <p className="soft">{words.known(known)}</p>}
          {review && <Omitted omitted={review.omitted} />}
          {review && <p className="soft">{words.formatting}</p>}
          <div className="import-actions">
            <Dialog.Close className="panel-button">{buttons.cancel}</Dialog.Close>
            <button
              type="button"
              className="panel-button panel-button-primary"
              disabled={refusal !== null || items.length === 0}
              onClick={submit}
            >
              {buttons.import}
            </button>
          </div>
        </Dialog.Popup>
      </Dialog.Portal>
    </Dialog.Root>
  )
}
