import type { Editor } from '@tiptap/core'
import { type ReactNode, useMemo, useRef, useState } from 'react'
import type * as Y from 'yjs'
import type { Change } from '#shared/plan/difference.ts'
import { blocksWithImages } from '#shared/text/blocksWithImages.ts'
import { restoreBlocks } from '#shared/text/merge/restore.ts'
import { readTree } from '#shared/text/merge/tree.ts'
import { writeTree } from '#shared/text/merge/write.ts'
import { editDirectly } from '../../editor/yjs/restoreText.ts'
import { useMessages } from '../../i18n/messages.ts'
import type { PlanSession } from '../../sync/planSession.ts'
import { authorWords } from './authorMessages.ts'
import { ChangeFooter, runsOf } from './ChangeFooter.tsx'
import { tracedChange } from './tracedChange.ts'
import { type Since, useChangeAuthors } from './useChangeAuthors.ts'

/** `changed`: somebody edited the place after it was shown. Only `restored` writes anything. */
type RestoreOutcome = 'restored' | 'changed' | 'missing'

/** Takes back changes that were made since `earlier`, as one undoable edit. */
function restoreChanges(
  editor: Editor,
  doc: Y.Doc,
  earlier: Y.Doc,
  changes: readonly Change[],
): RestoreOutcome {
  const texts = new Map(blocksWithImages(doc).map(({ id, text }) => [id, text]))
  const isOutdated = (change: Change): boolean =>
    change.kind === 'removed' ? texts.has(change.before.id) : texts.get(change.after.id) !== change.after.text
  if (changes.some(isOutdated)) return 'changed'
  const restores = changes.flatMap((change) =>
    change.kind === 'added'
      ? []
      : {
          before: change.before.id,
          after: change.kind === 'removed' ? null : change.after.id,
          moved: change.kind === 'changed' && change.moved,
        },
  )
  const tree = readTree(doc)
  const body = restoreBlocks(readTree(earlier).body, tree.body, restores)
  if (body === null) return 'missing'
  editDirectly(editor, doc, () => writeTree(doc, { ...tree, body }))
  return 'restored'
}

type Options = {
  session: PlanSession
  /** Null if the text is read-only. */
  editor: Editor | null
  /** The whole diff from the earlier text. */
  changes: readonly Change[]
  earlier: () => Y.Doc
  since: Since
  /** The diff is out of date. */
  onRestore: () => void
}

/** The authors and 恢复这处 for each change of a diff, and the status line that goes above it. */
export function useChangeFooters({ session, editor, changes, earlier, since, onRestore }: Options): {
  footer: (change: Change) => ReactNode
  status: ReactNode
} {
  const words = useMessages(authorWords)
  const traced = useMemo(() => changes.filter(({ kind }) => kind !== 'same').map(tracedChange), [changes])
  const runs = useMemo(() => runsOf(changes), [changes])
  const { authorsOf, hasFailed } = useChangeAuthors(session, traced, since)
  const [outcome, setOutcome] = useState<RestoreOutcome | null>(null)
  const line = useRef<HTMLParagraphElement>(null)
  const restore = (chosen: readonly Change[]): void => {
    if (editor === null) return
    const result = restoreChanges(editor, session.doc, earlier(), chosen)
    setOutcome(result)
    onRestore()
    // The button goes with its change. A failure is brought into view.
    line.current?.focus({ preventScroll: result === 'restored' })
  }
  return {
    footer: (change) => (
      <ChangeFooter
        change={change}
        authors={authorsOf(tracedChange(change))}
        run={runs.get(change)}
        onRestore={editor && restore}
      />
    ),
    status: (
      <p ref={line} tabIndex={-1} className="status-line change-status" role="status">
        {[outcome && words.outcomes[outcome], hasFailed && words.noAuthors].filter(Boolean).join(' ')}
      </p>
    ),
  }
}
