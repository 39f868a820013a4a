import type { Editor } from '@tiptap/core'
import { X } from 'lucide-react'
import { useEffect, useState, useSyncExternalStore } from 'react'
import type { BlockId, EventId } from '#shared/plan/ids.ts'
import { setConflictMarkers } from '../../editor/conflictMarkers.ts'
import { hasScreenKeyboard } from '../../lib/screenKeyboard.ts'
import { commonWords } from '../../i18n/common.ts'
import { conflictWords } from './messages/conflicts.ts'
import { useMessages } from '../../i18n/messages.ts'
import type { ConflictListProps } from './ConflictList.tsx'
import { LazyReviewDialog } from './LazyReviewDialog.ts'
import { navigate, useFragment } from '../../lib/router.ts'
import { Button } from '../../ui/Button.tsx'
import './mergeReview.css'

type Props = Omit<ConflictListProps, 'conflicts' | 'onDecided'> & {
  editor: Editor | null
  /** Shows a conflict's card beside its block. */
  onOpen: (conflict: EventId) => void
}

/** The markers on blocks in conflict, the line that reports a merge, and its list of all conflicts. */
export function MergeReview({ editor, onOpen, ...list }: Props) {
  const { session } = list
  const words = useMessages(conflictWords)
  const common = useMessages(commonWords)
  const conflicts = useSyncExternalStore(session.conflicts.subscribe, session.conflicts.get)
  const summary = useSyncExternalStore(session.mergeSummary.subscribe, session.mergeSummary.get)
  const [isOpen, setOpen] = useState(false)
  useEffect(() => {
    const blocks = conflicts.flatMap(({ block }) => block ?? [])
    // A marker outlives this list, while its block has any conflict.
    const openAt = (block: BlockId): void => {
      const first = session.conflicts.get().find((conflict) => conflict.block === block)
      if (first !== undefined) onOpen(first.id)
    }
    if (editor !== null) setConflictMarkers(editor, { blocks, label: words.title, onOpen: openAt })
  }, [editor, session, conflicts, words, onOpen])

  // Home links here. The conflicts may arrive after the page has opened.
  const isLinked = useFragment() === 'conflicts' && conflicts.length > 0
  if (isLinked && !isOpen) setOpen(true)
  useEffect(() => {
    if (isLinked) navigate(location.pathname, { replace: true })
  }, [isLinked])

  if (isOpen && conflicts.length === 0) setOpen(false)
  const hasMerged = Boolean(summary?.merged)
  const undecided = conflicts.filter(({ id }) => summary?.conflicts.includes(id) === true).length
  const line = words.summary(hasMerged, undecided)
  const textElement = (): HTMLElement | null => (hasScreenKeyboard() ? null : (editor?.view.dom ?? null))
  return (
    <>
      {(hasMerged || undecided > 0) && (
        <div className="plan-banner plan-imported merge-summary" data-undecided={undecided > 0}>
          <span role="status">
            {undecided === 0 ? (
              line
            ) : (
              <Button variant="link" aria-haspopup="dialog" onClick={() => setOpen(true)}>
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
      {isOpen && (
        <LazyReviewDialog
          session={session}
          list={{ ...list, conflicts }}
          finalFocus={textElement}
          onClose={() => setOpen(false)}
        />
      )}
    </>
  )
}
