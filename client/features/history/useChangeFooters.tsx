import type { Editor } from '@tiptap/core'
import { type ReactNode, useMemo, useRef, useState } from 'react'
import type * as Y from 'yjs'
import type { Change } from '#shared/plan/difference.ts'
import { useMessages } from '../../i18n/messages.ts'
import type { PlanSession } from '../../sync/planSession.ts'
import { authorWords } from './authorMessages.ts'
import { ChangeFooter, runsOf } from './ChangeFooter.tsx'
import { restoreChanges, type RestoreOutcome } from './restoreChanges.ts'
import { tracedChange } from './tracedChange.ts'
import { type Since, useChangeAuthors } from './useChangeAuthors.ts'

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
