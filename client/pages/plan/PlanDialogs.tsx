import { useSyncExternalStore } from 'react'
import { useSearch } from 'wouter'
import type { ReadPart } from '#shared/writing/import/readParts.ts'
import type { ImportPlace } from '../../features/import/ImportDialog.tsx'
import { pendingReview } from '../../features/import/wordReview/pendingReview.ts'
import { importBlocks, importPlaces } from '../../features/import/importBlocks.ts'
import { lazyDialog } from '../../ui/lazyDialog.tsx'
import { mayCreatePlan } from '#shared/record/permissions.ts'
import { isBlankPlan } from '../../editor/commands/blank.ts'
import { saveBeforeImport } from '../../features/history/versions.ts'
import { navigate } from '../../lib/router.ts'
import { createPlans } from '../../sync/plans/createPlans.ts'
import { useMe } from '../../ui/useMe.ts'
import type { PlanScreen } from './usePlanScreen.ts'

const ImportDialog = lazyDialog(async () => ({
  default: (await import('../../features/import/ImportDialog.tsx')).ImportDialog,
}))
const WordReviewDialog = lazyDialog(() => import('../../features/import/wordReview/WordReviewDialog.tsx'))
const CopyDialog = lazyDialog(() => import('../../features/polish/CopyDialog.tsx'))
const PasteDialog = lazyDialog(() => import('../../features/polish/PasteDialog.tsx'))
const ErasureDialog = lazyDialog(() => import('./ErasureDialog.tsx'))
const ShareDialog = lazyDialog(() => import('../../features/share/ShareDialog.tsx'))
const TokensDialog = lazyDialog(() => import('../../features/tokens/TokensDialog.tsx'))

/** The dialogs that the plan's header opens. */
export function PlanDialogs({ screen }: { screen: PlanScreen }) {
  const { session, editor, dialog } = screen
  const me = useMe()
  const upload = useSyncExternalStore(pendingReview.subscribe, pendingReview.get)
  // In the address, so that it outlasts the reload of a phone's page while the clerk is with her assistant.
  const awaitsAnswer = new URLSearchParams(useSearch()).has('answer') && screen.summary !== undefined
  const onClose = (): void => {
    if (awaitsAnswer) navigate(location.pathname, { replace: true })
    screen.setDialog(null)
  }
  const onImport = (plans: readonly ReadPart[], place: ImportPlace, page: string): void => {
    onClose()
    const [read] = plans
    if (editor === null || read === undefined) return
    const isFirst = isBlankPlan(editor.state.doc)
    if (plans.length > 1 || (place === 'new' && !isFirst)) {
      createPlans(me, plans).then((path) => navigate(path + page, { state: 'imported' }), screen.setError)
      return
    }
    const saved = isFirst ? Promise.resolve() : saveBeforeImport(me, session)
    void saved.then(() => {
      const isInTable = screen.readNote.noteRead(read, isFirst)
      const first = importBlocks(editor, read, place === 'cursor' ? 'cursor' : 'end')
      if (first !== null && !isInTable) screen.goTo(first)
    })
  }
  return (
    <>
      {dialog === 'import' && editor !== null && (
        <ImportDialog
          plan={session.plan}
          journal={session.journal}
          onClose={onClose}
          onImport={onImport}
          places={importPlaces(editor, mayCreatePlan(me.role))}
        />
      )}
      {upload?.plan === session.plan && (
        <WordReviewDialog session={session} upload={upload} onClose={() => pendingReview.set(null)} />
      )}
      {dialog === 'erase' && (
        <ErasureDialog plan={session.plan} journal={session.journal} onClose={onClose} />
      )}
      {dialog === 'copyToPolish' && (
        <CopyDialog session={session} onPaste={() => screen.setDialog('pasteRevision')} onClose={onClose} />
      )}
      {(dialog === 'pasteRevision' || awaitsAnswer) && screen.editable && (
        <PasteDialog
          session={session}
          editor={editor}
          isAnswer={awaitsAnswer}
          onAdded={() => screen.showPanel('comments')}
          onClose={onClose}
        />
      )}
      {dialog === 'share' && <ShareDialog plan={session.plan} onClose={onClose} />}
      {dialog === 'tokens' && <TokensDialog session={session} onClose={onClose} />}
    </>
  )
}
