import type { Editor } from '@tiptap/core'
import { type ReactNode, useMemo, useRef, useState } from 'react'
import type * as Y from 'yjs'
import type { BlockDifference } from '#shared/plan/compare/difference.ts'
import { blocksWithImages } from '#shared/text/blocksWithImages.ts'
import { applyToPlan } from '#shared/writing/merge/applyToPlan.ts'
import { describe } from '#shared/text/merge/merging/conflict.ts'
import { withoutRenumbering } from '#shared/text/merge/merging/listNumbers.ts'
import { ownText } from '#shared/text/merge/node.ts'
import { hasId } from '#shared/text/merge/outline.ts'
import { restoringChanges } from '#shared/text/merge/applying/restore.ts'
import type { StoredChange } from '#shared/text/merge/storedChange.ts'
import { readTree } from '#shared/text/merge/tree.ts'
import { writeTree } from '#shared/text/merge/write.ts'
import { editDirectly } from '../../editor/yjs/editDirectly.ts'
import { useMessages } from '../../i18n/messages.ts'
import type { PlanSession } from '../../sync/planSession.ts'
import { Button } from '../../ui/Button.tsx'
import { ErrorNote } from '../../ui/ErrorNote.tsx'
import { useTask } from '../../ui/useTask.ts'
import { authorWords } from './authorMessages.ts'
import { ChangeFooter, adjacentChangeRuns } from './ChangeFooter.tsx'
import { restoreDeletions } from './deletions.ts'
import { tracedChange } from './tracedChange.ts'
import { type Since, useChangeAuthors } from './useChangeAuthors.ts'
import { type LastWordingOf, useLastWordings } from './useLastWordings.ts'

/**
 * `changed`: somebody edited the place after it was shown. `contested`: it would repeat words of another block.
 * Only `restored` writes anything.
 */
type RestoreOutcome = 'restored' | 'changed' | 'contested' | 'missing'
/** Entries of the diff, or one `part` of them. `force` restores them although that is contested. */
type Request = { chosen: readonly BlockDifference[]; part?: StoredChange | undefined; force?: boolean }

/** Dividing costs a few merges for each block. The others are divided once these are restored. */
const MAX_DIVIDED = 40

/** Takes back changes that were made since `earlier`, as one undoable edit. It leaves out blocks with a later wording. */
function restoreChanges(
  editor: Editor,
  doc: Y.Doc,
  earlier: Y.Doc,
  { chosen, part, force }: Request,
  lastWordingOf: LastWordingOf,
): RestoreOutcome {
  const texts = new Map(blocksWithImages(doc).map(({ id, text }) => [id, text]))
  const isOutdated = (change: BlockDifference): boolean =>
    change.kind === 'removed' ? texts.has(change.before.id) : texts.get(change.after.id) !== change.after.text
  if (chosen.some(isOutdated)) return 'changed'
  const shown = chosen.filter((change) => lastWordingOf(change) === undefined)
  if (shown.length === 0) return 'restored'
  const tree = readTree(doc)
  const changes = part ? [part] : restoringChanges(readTree(earlier).body, tree.body, shown)
  if (!force && changes.some(({ isContested }) => isContested)) return 'contested'
  const result = applyToPlan(
    changes.map((change) => ({ ...change, isContested: false })),
    tree,
  )
  // Only a part can be out of date. Trying the others again would not help.
  if (result.outcome === 'changed' && part) return 'changed'
  if (result.outcome !== 'applied') return 'missing'
  editDirectly(editor, doc, () => writeTree(doc, result.tree))
  return 'restored'
}

/** For a block with edits in several clauses, the change that restores each. */
function partsOf(
  earlier: Y.Doc,
  doc: Y.Doc,
  changes: readonly BlockDifference[],
): Map<BlockDifference, StoredChange[]> {
  const edited = changes
    .flatMap((change) =>
      change.kind === 'changed' && change.pieces.filter(({ kind }) => kind !== 'same').length > 1
        ? change
        : [],
    )
    .slice(0, MAX_DIVIDED)
  if (edited.length === 0) return new Map()
  const parts = restoringChanges(readTree(earlier).body, readTree(doc).body, edited).filter(
    ({ from, to }) =>
      from.length === 1 &&
      to.length === 1 &&
      from[0]?.children.length === 0 &&
      describe(from) !== describe(to),
  )
  return new Map(
    edited.map((change) => [
      change,
      parts.filter(({ cell, from }) => cell === change.after.id || hasId(from[0], [change.after.id])),
    ]),
  )
}

/** Paragraphs whose typed number only follows from another change, so that there is nothing to restore. */
function renumberedOf(earlier: Y.Doc, doc: Y.Doc, changes: readonly BlockDifference[]): Set<BlockDifference> {
  const body = withoutRenumbering(readTree(doc).body, readTree(earlier).body)
  const texts = new Map(body.map((node) => [node.attrs['id'], ownText(node)]))
  return new Set(
    changes.filter(
      (change) =>
        change.kind === 'changed' &&
        !change.moved &&
        change.before.text !== change.after.text &&
        texts.get(change.before.id) === change.after.text,
    ),
  )
}

type Options = {
  session: PlanSession
  /** Null if the text is read-only. */
  editor: Editor | null
  /** The whole diff from the earlier text. */
  changes: readonly BlockDifference[]
  earlier: Y.Doc
  since: Since
  /** The diff is out of date. */
  onRestore: () => void
}

/** The authors and 恢复这处 for each change of a diff, and the status line that goes above it. */
export function useChangeFooters({ session, editor, changes, earlier, since, onRestore }: Options): {
  footer: (change: BlockDifference) => ReactNode
  status: ReactNode
} {
  const words = useMessages(authorWords)
  const traced = useMemo(() => changes.filter(({ kind }) => kind !== 'same').map(tracedChange), [changes])
  const runs = useMemo(() => adjacentChangeRuns(changes), [changes])
  const parts = useMemo(
    () => partsOf(earlier, session.doc, editor ? changes : []),
    [earlier, session.doc, editor, changes],
  )
  const renumbered = useMemo(
    () => renumberedOf(earlier, session.doc, changes),
    [earlier, session.doc, changes],
  )
  const { authorsOf, hasFailed } = useChangeAuthors(session, traced, since)
  const { lastWordingOf, loading } = useLastWordings(session, changes, since.since)
  const task = useTask()
  const [last, setLast] = useState<(Request & { outcome: RestoreOutcome }) | null>(null)
  const line = useRef<HTMLParagraphElement>(null)
  const write = async (target: Editor, request: Request): Promise<void> => {
    const { chosen, part } = request
    const lookUp = loading && chosen.some(({ kind }) => kind === 'removed') ? await loading() : lastWordingOf
    const result = restoreChanges(target, session.doc, earlier, request, lookUp)
    const later = chosen.flatMap((change) => lookUp(change) ?? [])
    if (result === 'restored' && later.length > 0) await restoreDeletions(session, target, later)
    setLast({ chosen, part, outcome: result })
    onRestore()
    // The button goes with its change. A failure is brought into view.
    line.current?.focus({ preventScroll: result === 'restored' })
  }
  const restore = (chosen: readonly BlockDifference[], part?: StoredChange, force = false): void => {
    if (editor !== null) task.run(() => write(editor, { chosen, part, force }))
  }
  return {
    footer: (change) => (
      <ChangeFooter
        change={change}
        authors={authorsOf(tracedChange(change))}
        last={lastWordingOf(change)}
        run={runs.get(change)}
        parts={parts.get(change)}
        onRestore={renumbered.has(change) ? null : editor && restore}
      />
    ),
    status: (
      <>
        <p
          ref={line}
          tabIndex={-1}
          className={`status-line change-status${last && last.outcome !== 'restored' ? ' text-warn' : ''}`}
          role="status"
        >
          {[last && words.outcomes[last.outcome], hasFailed && words.noAuthors].filter(Boolean).join(' ')}
          {last?.outcome === 'contested' && (
            <Button small onClick={() => restore(last.chosen, last.part, true)}>
              {words.restoreAnyway}
            </Button>
          )}
        </p>
        <ErrorNote error={task.error} />
      </>
    ),
  }
}
