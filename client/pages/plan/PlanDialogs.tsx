import type { Editor } from '@tiptap/core'
import { useSyncExternalStore } from 'react'
import type { ReadPart } from '../../../shared/inputs/readFile.ts'
import type { ImportPlace } from '../../features/import/ImportDialog.tsx'
import { pendingReview } from '../../features/import/wordReview/pendingReview.ts'
import type { PlanSession } from '../../sync/planSession.ts'
import { importPlaces } from '../../features/import/importBlocks.ts'
import { lazyDialog } from '../../ui/lazyDialog.tsx'

const ImportDialog = lazyDialog(async () => ({
  default: (await import('../../features/import/ImportDialog.tsx')).ImportDialog,
}))
const ExportDialog = lazyDialog(() => import('../../features/export/ExportDialog.tsx'))
const WordReviewDialog = lazyDialog(() => import('../../features/import/wordReview/WordReviewDialog.tsx'))
const ShareDialog = lazyDialog(() => import('../../features/share/ShareDialog.tsx'))

export type PlanDialog = 'share' | 'import' | 'export'

type PlanDialogsProps = {
  /** Which one is open. */
  dialog: PlanDialog | null
  session: PlanSession
  editor: Editor | null
  mayCreate: boolean
  onImport: (plans: readonly ReadPart[], place: ImportPlace) => void
  onClose: () => void
}

/** The dialogs that the plan's header opens. */
export function PlanDialogs({ dialog, session, editor, mayCreate, onImport, onClose }: PlanDialogsProps) {
  const upload = useSyncExternalStore(pendingReview.subscribe, pendingReview.get)
  return (
    <>
      {dialog === 'import' && editor !== null && (
        <ImportDialog
          plan={session.plan}
          onClose={onClose}
          onImport={onImport}
          places={importPlaces(editor, mayCreate)}
        />
      )}
      {upload?.plan === session.plan && (
        <WordReviewDialog session={session} upload={upload} onClose={() => pendingReview.set(null)} />
      )}
      {dialog === 'export' && <ExportDialog session={session} journal={session.journal} onClose={onClose} />}
      {dialog === 'share' && <ShareDialog plan={session.plan} onClose={onClose} />}
    </>
  )
}
