import { useMemo } from 'react'
import type { AdoptingMeeting } from '#shared/documents/export/adoption.ts'
import { printEdition } from '#shared/documents/export/edition.ts'
import { documentHtml } from '#shared/documents/export/html.ts'
import type { RenderedDocument } from '#shared/reading/render/tree.ts'
import { useMessages } from '../../i18n/messages.ts'
import { browserEnglish } from '../../i18n/language.ts'
import { saveAsFile } from '../../lib/saveAsFile.ts'
import type { PlanSession } from '../../sync/planSession.ts'
import { Button } from '../../ui/Button.tsx'
import { Dialog } from '../../ui/Dialog.tsx'
import { ErrorNote } from '../../ui/ErrorNote.tsx'
import { useImageSources } from '../../ui/files/useImageSources.ts'
import { useTask } from '../../ui/useTask.ts'
import { planWordFile } from '../export/planFile.ts'
import { lastLookWords } from './messages.ts'

type Props = AdoptingMeeting & { session: PlanSession; document: RenderedDocument; onClose: () => void }

/** The text as the adopted file will have it, and that file without its code. */
export function Preview({ session, document, meeting, date, onClose }: Props) {
  const words = useMessages(lastLookWords)
  const task = useTask()
  const html = useMemo(() => {
    const edition = printEdition(document, { kind: 'preview', meeting: { meeting, date } }, browserEnglish())
    // The export's writer escapes all text.
    return { __html: documentHtml(edition.document) }
  }, [document, meeting, date])
  const download = async (): Promise<void> => {
    const { name, bytes, mediaType } = await planWordFile(session, { meeting, date })
    saveAsFile(name, bytes, mediaType)
  }
  return (
    <Dialog
      title={words.preview}
      description={words.previewNote}
      size="wide"
      status={
        <Button variant="quiet" aria-busy={task.isRunning} onClick={() => task.run(download)}>
          {words.download}
        </Button>
      }
      onClose={onClose}
    >
      <article
        ref={useImageSources(html.__html)}
        className="frozen-text last-look-preview"
        tabIndex={0}
        aria-label={words.preview}
        lang={document.lang}
        dangerouslySetInnerHTML={html}
      />
      <ErrorNote error={task.error} />
    </Dialog>
  )
}
