import type { ReactNode } from 'react'
import type { DeletedPassage, Deletion } from '#shared/wire/history.ts'
import { useMessages } from '../../i18n/messages.ts'
import { Button } from '../../ui/Button.tsx'
import { usePlanLang } from '../../ui/planLang.ts'
import { authorWords } from './authorMessages.ts'
import { deletionWords } from './deletionMessages.ts'
import { formatDateTime } from './versionLabels.ts'

/** The rest of a large deletion is folded away. */
const SHOWN_PASSAGES = 3

type DeletionEntryProps = {
  deletion: Deletion
  now: number
  /** Null if the text is read-only. */
  onRestore: ((passages: readonly DeletedPassage[]) => void) | null
  onShowText: () => void
}

/** One deletion: who made it and when, and its passages in their last wording. */
export function DeletionEntry({ deletion, now, onRestore, onShowText }: DeletionEntryProps): ReactNode {
  const words = useMessages(deletionWords)
  const credits = useMessages(authorWords)
  const lang = usePlanLang()
  const { author, at, passages } = deletion
  // The second click of a double click would land on the next passage.
  const button = (label: string, chosen: readonly DeletedPassage[]): ReactNode =>
    onRestore && (
      <Button small onClick={({ detail }) => detail < 2 && onRestore(chosen)}>
        {label}
      </Button>
    )
  const rows = passages.map((passage) => (
    <div key={`${passage.index} ${passage.from}`} className="row gap-1 deleted-passage">
      <span className="grow prewrap" lang={lang}>
        <span className="soft">{passage.before}</span>
        <del>{passage.text || words.image}</del>
        <span className="soft">{passage.after}</span>
      </span>
      {button(credits.restore, [passage])}
    </div>
  ))
  return (
    <li className="stack gap-1">
      <p className="hint">{`${formatDateTime(at, now)} · ${credits.deleted(author || credits.unknown)}`}</p>
      {rows.slice(0, SHOWN_PASSAGES)}
      {rows.length > SHOWN_PASSAGES && (
        <details>
          <summary>{words.others(rows.length - SHOWN_PASSAGES)}</summary>
          <div className="stack gap-1">{rows.slice(SHOWN_PASSAGES)}</div>
        </details>
      )}
      {passages.length > 1 && (
        <div className="row gap-1">
          {button(words.restoreAll(passages.length), passages)}
          <Button small variant="quiet" onClick={onShowText}>
            {words.textBefore}
          </Button>
        </div>
      )}
    </li>
  )
}
