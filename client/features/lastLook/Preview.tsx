import { useMemo } from 'react'
import type { AdoptingMeeting } from '#shared/documents/export/adoption.ts'
import { printEdition } from '#shared/documents/export/edition.ts'
import type { RenderedDocument } from '#shared/reading/render/tree.ts'
import { useMessages } from '../../i18n/messages.ts'
import { browserEnglish } from '../../i18n/language.ts'
import { saveAsFile } from '../../lib/saveAsFile.ts'
import type { PlanSession } from '../../sync/planSession.ts'
import { Button } from '../../ui/Button.tsx'
import { Dialog } from '../../ui/Dialog.tsx'
import { ErrorNote } from '../../ui/ErrorNote.tsx'
import { DocumentView } from '../../ui/files/DocumentView.tsx'
import { useTask } from '../../ui/useTask.ts'
import { planWordFile } from '../export/planFile.ts'
import { lastLookWords } from './messages.ts'

type Props = AdoptingMeeting & { session: PlanSession; document: RenderedDocument; onClose: () => void }

/** The text as the adopted file will have it, and that file without its code. */
export function Preview({ session, document, meeting, date, onClose }: Props) {
  const words = useMessages(lastLookWords)
  const task = useTask()
  const edition = useMemo(
    () => printEdition(document, { kind: 'preview', meeting: { meeting, date } }, browserEnglish()),
    [document, meeting, date],
  )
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
      <DocumentView document={edition.document} label={words.preview} className="last-look-preview" />
      <ErrorNote error={task.error} />
    </Dialog>
  )
}
