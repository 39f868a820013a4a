import * as Y from 'yjs'
import { useEffect, useState, useSyncExternalStore } from 'react'
import { type ReviewItem, reviewItems } from '#shared/documents/review/review.ts'
import { defaultAudience, mayWrite } from '#shared/record/permissions.ts'
import { versionApi } from '#shared/wire/routes/versions.ts'
import { call } from '../../../api/call.ts'
import { NetworkError } from '../../../api/errors.ts'
import { ErrorNote } from '../../../ui/ErrorNote.tsx'
import { useServerData } from '../../../ui/useServerData.ts'
import { proposeRevision } from '../../../sync/record/proposeRevision.ts'
import { useStage } from '../../../sync/session/useStage.ts'
import { importWords } from '../messages.ts'
import { useMessages } from '../../../i18n/messages.ts'
import { wordReviewWords } from './messages.ts'
import type { PlanSession } from '../../../sync/planSession.ts'
import { collectInSlices } from '../../../lib/collectInSlices.ts'
import { navigate } from '../../../lib/router.ts'
import { Omitted } from '../Omitted.tsx'
import { useMe } from '../../../ui/useMe.ts'
import { Button } from '../../../ui/Button.tsx'
import { Dialog } from '../../../ui/Dialog.tsx'
import { Redline } from '../../../ui/Redline.tsx'
import { AudienceChoice } from '../../../ui/ThreadAudience.tsx'
import { readReviewedFile, stampSender } from '#shared/documents/review/reviewedFile.ts'
import type { Omission } from '#shared/reading/inputs/omissions.ts'
import { commentWords } from '../../comments/messages.ts'
import { suggestedText } from '#shared/record/threads.ts'
import type { ReviewedUpload } from './pendingReview.ts'
import '../import.css'

type Review = { items: ReviewItem[]; omitted: Omission[] }

/** An ordinary import omits these; the review handles them itself. */
const HANDLED = new Set<Omission['kind']>(['comments', 'deleted', 'struck', 'image', 'textbox'])

/** Only the server can give the key to a file's stamp, and it gives it only to writers. */
async function loadKey({ bytes }: ReviewedUpload, { plan }: PlanSession): Promise<{ key: string | null }> {
  const sender = stampSender(bytes, TextDecoder)
  return sender === null ? { key: null } : call(versionApi.stampKey, { params: { plan }, query: { sender } })
}

/** Compares a file with a snapshot of the plan, yielding to the page as it goes. Null if aborted or unreadable. */
async function compareFile(
  upload: ReviewedUpload,
  key: string | null,
  session: PlanSession,
  signal: AbortSignal,
): Promise<Review | null> {
  const file = readReviewedFile(upload.bytes, session.plan, TextDecoder, key)
  if (file === null) return null
  const snapshot = new Y.Doc()
  Y.applyUpdate(snapshot, Y.encodeStateAsUpdate(session.doc))
  const items = await collectInSlices(reviewItems(file, snapshot, session.journal.state.get()), signal)
  if (items === null) return null
  return { items, omitted: [...upload.omitted.filter(({ kind }) => !HANDLED.has(kind)), ...file.omitted] }
}

/** The suggestions and comments that an import would add. */
function ReviewList({ items }: { items: readonly ReviewItem[] }) {
  const words = useMessages(wordReviewWords)
  const comments = useMessages(commentWords)
  return (
    <ul className="list box divided prewrap word-review-list" aria-label={words.title} tabIndex={0}>
      {items.flatMap(({ kind, events }) =>
        events.map(({ id, body }) => {
          if (body.kind === 'resolve') return null
          const change = body.kind === 'comment' ? suggestedText(body) : null
          return (
            <li key={id} className="padded">
              <div className="row gap-1">
                <strong>{body.word?.author || comments.wordReviewer}</strong>
                {kind === 'comment' && <span className="panel-chip">{comments.kinds[body.kind]}</span>}
                {kind === 'manual' && <span className="panel-chip tone-warn">{words.manual}</span>}
                {body.word?.contested && <span className="panel-chip tone-warn">{comments.contested}</span>}
              </div>
              {kind === 'comment' && body.kind === 'comment' && (
                <q className="soft truncate">{body.anchor.quote}</q>
              )}
              {change ? <Redline {...change} /> : body.text}
            </li>
          )
        }),
      )}
    </ul>
  )
}

type WordReviewDialogProps = { session: PlanSession; upload: ReviewedUpload; onClose: () => void }

const REFRESH_MS = 500

/** Compares again as the text or record changes: a plan that was just opened may still be syncing. */
function useReview(
  upload: ReviewedUpload,
  key: string | null | undefined,
  session: PlanSession,
): Review | null | undefined {
  const [review, setReview] = useState<Review | null>()
  useEffect(() => {
    if (key === undefined) return undefined
    const abort = new AbortController()
    let isStale = true
    const invalidate = (): void => void (isStale = true)
    const refresh = async (): Promise<void> => {
      while (!abort.signal.aborted) {
        if (isStale) {
          isStale = false
          const next = await compareFile(upload, key, session, abort.signal)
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
  }, [upload, key, session])
  return review
}

/** Previews a reviewed Word file, and adds its edits and comments to the record. */
export default function WordReviewDialog({ session, upload, onClose }: WordReviewDialogProps) {
  const me = useMe()
  const words = useMessages(wordReviewWords)
  const buttons = useMessages(importWords)
  const { data, error } = useServerData('key', () => loadKey(upload, session), {
    // The server may be away while the browser is online, or not have a plan that was made offline yet.
    shouldRetryOnError: true,
  })
  const review = useReview(upload, data?.key, session)
  const access = useSyncExternalStore(session.access.subscribe, session.access.get)
  const { stage } = useStage(session)
  // The words are a reviewer's, who is seldom on the committee.
  const [audience, setAudience] = useState(() => defaultAudience('delegate', stage))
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
    proposeRevision(session.journal, events, audience)
    onClose()
    const [first] = events
    if (first)
      navigate(`#comment=${first.body.kind === 'comment' ? first.id : first.body.thread}`, { replace: true })
  }

  return (
    <Dialog
      help="comments"
      className="stack import-dialog"
      dismissible={false}
      title={words.title}
      description={upload.name}
      action={
        <Button variant="primary" disabled={refusal !== null || items.length === 0} onClick={submit}>
          {buttons.import}
        </Button>
      }
      onClose={onClose}
    >
      {refusal && (
        <p role="alert" className="box padded">
          {refusal}
        </p>
      )}
      {data !== undefined || error === undefined ? (
        <p role="status">{review ? summary : review === null ? words.damaged : words.comparing}</p>
      ) : error instanceof NetworkError ? (
        <p role="status">{words.offline}</p>
      ) : (
        !refusal && <ErrorNote error={error} />
      )}
      {items.length > 0 && <ReviewList items={items} />}
      {items.length > 0 && !refusal && (
        <AudienceChoice role={me.role} stage={stage} value={audience} onChange={setAudience} />
      )}
      {known > 0 && <p className="soft">{words.known(known)}</p>}
      {review && <Omitted omitted={review.omitted} />}
      {review && <p className="soft">{words.formatting}</p>}
    </Dialog>
  )
}
