import type { Editor } from '@tiptap/core'
import { X } from 'lucide-react'
import { useEffect, useState, useSyncExternalStore } from 'react'
import type { BlockId } from '#shared/plan/ids.ts'
import { setConflictMarkers } from '../../editor/conflictMarkers.ts'
import { commonWords } from '../../i18n/common.ts'
import { conflictWords } from './messages/conflicts.ts'
import { useMessages } from '../../i18n/messages.ts'
import type { ConflictListProps } from './ConflictList.tsx'
import { LazyReviewDialog } from './LazyReviewDialog.ts'
import { navigate, useFragment } from '../../lib/router.ts'
import { Button } from '../../ui/Button.tsx'
import './mergeReview.css'

/** The line that reports a merge, the markers beside blocks in conflict, and the dialog that both open. */
export function MergeReview({
  editor,
  ...list
}: Omit<ConflictListProps, 'conflicts' | 'onDecided'> & { editor: Editor | null }) {
  const { session } = list
  const words = useMessages(conflictWords)
  const common = useMessages(commonWords)
  const conflicts = useSyncExternalStore(session.conflicts.subscribe, session.conflicts.get)
  const summary = useSyncExternalStore(session.mergeSummary.subscribe, session.mergeSummary.get)
  const [opened, setOpened] = useState<{ block?: BlockId } | null>(null)
  useEffect(() => {
    const blocks = conflicts.flatMap(({ block }) => block ?? [])
    if (editor !== null)
      setConflictMarkers(editor, { blocks, label: words.title, onOpen: (block) => setOpened({ block }) })
  }, [editor, conflicts, words])

  // Home links here. The conflicts may arrive after the page has opened.
  const isLinked = useFragment() === 'conflicts' && conflicts.length > 0
  if (isLinked && opened === null) setOpened({})
  useEffect(() => {
    if (isLinked) navigate(location.pathname, { replace: true })
  }, [isLinked])

  const shown = conflicts.filter(({ block }) => opened?.block === undefined || block === opened.block)
  if (opened !== null && shown.length === 0) setOpened(null)
  const hasMerged = Boolean(summary?.merged)
  const undecided = conflicts.filter(({ id }) => summary?.conflicts.includes(id) === true).length
  const line = words.summary(hasMerged, undecided)
  // On a phone, focusing the text would open the keyboard.
  const textElement = (): HTMLElement | null =>
    matchMedia('(pointer: coarse)').matches ? null : (editor?.view.dom ?? null)
  return (
    <>
      {(hasMerged || undecided > 0) && (
        <div className="plan-banner plan-imported merge-summary" data-undecided={undecided > 0}>
          <span role="status">
            {undecided === 0 ? (
              line
            ) : (
              <Button variant="link" aria-haspopup="dialog" onClick={() => setOpened({})}>
                {line}
              </Button>
            )}
          </span>
          <Button
            variant="icon"
            aria-label={common.close}
            onClick={() => {
              session.dismissMergeSummary()
              textElement()?.focus({ preventScroll: true })
            }}
          >
            <X size={18} aria-hidden />
          </Button>
        </div>
      )}
      {opened !== null && (
        <LazyReviewDialog
          session={session}
          list={{ ...list, conflicts: shown }}
          finalFocus={textElement}
          onClose={() => setOpened(null)}
        />
      )}
    </>
  )
}
