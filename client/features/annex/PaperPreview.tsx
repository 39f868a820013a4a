import { useMemo } from 'react'
import { renderPlan } from '#shared/reading/paper/render.ts'
import { useMessages } from '../../i18n/messages.ts'
import type { PlanSession } from '../../sync/planSession.ts'
import { Dialog } from '../../ui/Dialog.tsx'
import { DocumentView } from '../../ui/files/DocumentView.tsx'
import { frozenSource } from '../export/frozenCopy.ts'
import { annexWords } from './messages.ts'

type Props = { session: PlanSession; isOffer: boolean; onClose: () => void }

/** The paper as it is printed or, for an offer, as it would be with the annex. */
export default function PaperPreview({ session, isOffer, onClose }: Props) {
  const words = useMessages(annexWords)
  const title = isOffer ? words.offerPreviewTitle : words.previewTitle
  const { document } = useMemo(
    () => frozenSource(session).frozen ?? renderPlan(session.doc, isOffer ? 'annex' : undefined),
    [session, isOffer],
  )
  return (
    <Dialog title={title} size="wide" onClose={onClose}>
      <DocumentView document={document} label={title} className="paper-preview" />
    </Dialog>
  )
}
