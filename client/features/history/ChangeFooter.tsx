import type { BlockDifference } from '#shared/plan/compare/difference.ts'
import { endOfText, startOfText } from '#shared/plan/compare/splitTokens.ts'
import { redlineOf } from '#shared/plan/compare/wordDifference.ts'
import { splitRuns } from '#shared/plan/lib/splitRuns.ts'
import { describe } from '#shared/text/merge/merging/conflict.ts'
import type { StoredChange } from '#shared/text/merge/storedChange.ts'
import type { ChangeAuthors, Deletion } from '#shared/wire/history.ts'
import { useMessages } from '../../i18n/messages.ts'
import { readingWords } from '../../i18n/readings.ts'
import { Button } from '../../ui/Button.tsx'
import { usePlanLang } from '../../ui/planLang.ts'
import { Pieces } from '../../ui/Redline.tsx'
import { authorWords } from './authorMessages.ts'
import { deletionWords } from './deletionMessages.ts'
import './history.css'

/** Deleted blocks form a run, and so do blocks that were only moved. */
function runKind(change: BlockDifference): 'removed' | 'moved' | null {
  if (change.kind === 'removed') return 'removed'
  return change.kind === 'changed' && change.moved && change.before.text === change.after.text
    ? 'moved'
    : null
}

/** Runs of adjacent deleted or moved blocks, such as a section, by their first change. `changes` is a whole diff. */
export function adjacentChangeRuns(
  changes: readonly BlockDifference[],
): Map<BlockDifference, BlockDifference[]> {
  const runs = splitRuns(changes, (next, last) => runKind(next) !== null && runKind(next) === runKind(last))
  return new Map(runs.map((run) => [run[0], run]))
}

type ChangeFooterProps = {
  change: BlockDifference
  authors: ChangeAuthors | undefined
  /** How a deleted block last stood, if not as the diff shows it. */
  last: Deletion | undefined
  /** The run that starts with this change. */
  run: readonly BlockDifference[] | undefined
  /** What restores each of its edited clauses. */
  parts: readonly StoredChange[] | undefined
  /** Null if the text is read-only. */
  onRestore: ((changes: readonly BlockDifference[], part?: StoredChange) => void) | null
}

/** Unchanged characters shown on each side of a clause's edits. */
const AROUND = 6

/** The edits that a part takes back, as the diff above shows them. */
function PartText({ part: { from, to } }: { part: StoredChange }) {
  const pieces = redlineOf(describe(to), describe(from))
  const shortened = pieces.map(({ kind, text }, index) => {
    if (kind !== 'same') return { kind, text }
    if (index === 0) return { kind, text: endOfText(text, AROUND) }
    return { kind, text: index === pieces.length - 1 ? startOfText(text, AROUND) : text }
  })
  return <Pieces pieces={shortened} />
}

/** Who deleted, wrote or moved a block, and the buttons that take it back. */
export function ChangeFooter({ change, authors, last, run = [], parts = [], onRestore }: ChangeFooterProps) {
  const words = useMessages(authorWords)
  const { list } = useMessages(readingWords)
  const { lastWording } = useMessages(deletionWords)
  const lang = usePlanLang()
  const credits = (['deleted', 'wrote', 'moved'] as const).flatMap((action) => {
    const names = (authors?.[action] ?? []).map((author) => author?.name || words.unknown)
    return names.length === 0 ? [] : words[action](list(names))
  })
  // The second click of a double click would land on the next change.
  const button = (label: string, changes: readonly BlockDifference[], part?: StoredChange) => (
    <Button small onClick={({ detail }) => detail < 2 && onRestore?.(changes, part)}>
      {label}
    </Button>
  )
  const canRestore = onRestore !== null && change.kind !== 'added'
  const clauses = parts.length > 1 ? parts : []
  return (
    <>
      {last && (
        <div className="change-footer">
          <span>{lastWording}</span>
          <del lang={lang}>{last.passages[0]?.text}</del>
        </div>
      )}
      {clauses.map((part, index) => (
        <div key={index} className="row gap-1 change-footer change-part">
          <span className="grow" lang={lang}>
            <PartText part={part} />
          </span>
          {button(words.restore, [change], part)}
        </div>
      ))}
      <div className="row gap-1 change-footer">
        <span className="grow">{credits.join(' · ')}</span>
        {canRestore && run.length > 1 && button(words.restoreRun(run.length), run)}
        {canRestore && button(clauses.length > 0 ? words.restoreAll : words.restore, [change])}
      </div>
    </>
  )
}
