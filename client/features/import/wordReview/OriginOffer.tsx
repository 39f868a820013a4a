import { type ReactNode, useState } from 'react'
import { planTag } from '#shared/documents/review/stamp.ts'
import type { PlanId } from '#shared/plan/ids.ts'
import { accountHint } from '../../../sync/account/accounts.ts'
import { loadMe } from '../../../sync/account/me.ts'
import { commonWords } from '../../../i18n/common.ts'
import { useMessages } from '../../../i18n/messages.ts'
import { wordReviewWords } from './messages.ts'
import { type HomePlan, loadHomePlans } from '../../../sync/plans/homePlans.ts'
import { navigate } from '../../../lib/router.ts'
import { useServerData } from '../../../ui/useServerData.ts'
import { Button } from '../../../ui/Button.tsx'
import { pendingReview, type ReviewedUpload } from './pendingReview.ts'

type OriginOfferProps = {
  /** The open plan, if any. */
  plan: PlanId | undefined
  /** `tag` identifies the plan that the file was exported from. */
  upload: (ReviewedUpload & { tag: string | undefined }) | null
  onClose: () => void
  /** The ordinary import. */
  children: ReactNode
}

async function findPlan(tag: string | undefined): Promise<HomePlan | null> {
  const auth = await loadMe(() => undefined, accountHint())
  if (auth.kind !== 'signed-in') return null
  return new Promise((resolve, reject) => {
    loadHomePlans(auth.me, ({ plans }) => {
      const found = plans.find(({ id, refused }) => refused === null && planTag(id) === tag)
      if (found) resolve(found)
    }).then(() => resolve(null), reject)
  })
}

/** Offers to take a reviewed Word file to the plan it came from, instead of importing its whole text. */
export function OriginOffer({ plan, upload, onClose, children }: OriginOfferProps) {
  const words = useMessages(wordReviewWords)
  const { cancel, untitled } = useMessages(commonWords)
  const [declined, setDeclined] = useState<Uint8Array | null>(null)
  const tag = upload?.bytes === declined ? undefined : upload?.tag
  const isHere = plan !== undefined && planTag(plan) === tag
  const { data: other, isLoading } = useServerData(isHere ? null : (tag ?? null), () => findPlan(tag))
  const target = isHere ? plan : other?.id
  if (isLoading) return <p role="status">{words.comparing}</p>
  if (upload === null || target === undefined) {
    const looksReviewed = upload?.omitted.some(({ kind }) => kind === 'comments' || kind === 'deleted')
    const note = tag ? words.fromUnknown : plan && looksReviewed && !upload?.tag && words.noOrigin
    return (
      <>
        {note && <p className="box padded">{note}</p>}
        {children}
      </>
    )
  }
  const review = (): void => {
    onClose()
    pendingReview.set({ ...upload, plan: target })
    if (!isHere) navigate(`/plan/${target}`)
  }
  return (
    <>
      <p role="status" className="box padded">
        {isHere ? words.fromHere : words.fromPlan(other?.title ?? untitled)}
      </p>
      <div className="row dialog-footer">
        <Button onClick={onClose}>{cancel}</Button>
        <Button onClick={() => setDeclined(upload.bytes)}>{words.asText}</Button>
        <Button variant="primary" onClick={review}>
          {words.review}
        </Button>
      </div>
    </>
  )
}
