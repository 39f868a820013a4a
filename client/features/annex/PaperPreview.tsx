import { useMemo } from 'react'
import { documentHtml } from '#shared/documents/export/html.ts'
import { renderPlan } from '#shared/reading/paper/render.ts'
import { useMessages } from '../../i18n/messages.ts'
import type { PlanSession } from '../../sync/planSession.ts'
import { Dialog } from '../../ui/Dialog.tsx'
import { useImageSources } from '../../ui/files/useImageSources.ts'
import { frozenSource } from '../export/frozenCopy.ts'
import { annexWords } from './messages.ts'

type Props = { session: PlanSession; isOffer: boolean; onClose: () => void }

/** The paper as it is printed or, for an offer, as it would be with the annex. */
export default function PaperPreview({ session, isOffer, onClose }: Props) {
  const words = useMessages(annexWords)
  const title = isOffer ? words.offerPreviewTitle : words.previewTitle
  const { lang, html } = useMemo(() => {
    const { document } =
      frozenSource(session).frozen ?? renderPlan(session.doc, isOffer ? 'annex' : undefined)
    // The export's writer escapes all text.
    return { lang: document.lang, html: { __html: documentHtml(document) } }
  }, [session, isOffer])
  return (
    <Dialog title={title} size="wide" onClose={onClose}>
      <article
        ref={useImageSources(html.__html)}
        className="frozen-text paper-preview"
        tabIndex={0}
        aria-label={title}
        lang={lang}
        dangerouslySetInnerHTML={html}
      />
    </Dialog>
  )
}
