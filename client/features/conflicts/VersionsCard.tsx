import { use, useId, useMemo, useState } from 'react'
import type * as Y from 'yjs'
import { fieldChangesOfPatch } from '#shared/documents/fieldChanges/fieldChangesOfPatch.ts'
import type { BlockId } from '#shared/plan/ids.ts'
import { redlineOf } from '#shared/plan/compare/wordDifference.ts'
import type { ConflictChoice } from '#shared/record/conflicts.ts'
import type { Conflict, Patch } from '#shared/text/merge/merging/conflict.ts'
import type { ChoiceResult } from '#shared/writing/merge/resolve.ts'
import { presentVersions } from '#shared/writing/merge/present.ts'
import { sumChoiceOf } from '#shared/writing/merge/sumChoice.ts'
import { useLanguage } from '../../i18n/language.ts'
import { useMessages } from '../../i18n/messages.ts'
import { readingWords } from '../../i18n/readings.ts'
import { reviewWords } from './messages/review.ts'
import { type ChoiceOptions, isChoiceSettled } from '../../sync/merge/conflicts.ts'
import { ErrorNote } from '../../ui/ErrorNote.tsx'
import { PlanLang } from '../../ui/planLang.ts'
import { Pieces } from '../../ui/Redline.tsx'
import { Button } from '../../ui/Button.tsx'
import { useTask } from '../../ui/useTask.ts'
import { CopyButton } from '../../ui/CopyButton.tsx'
import { onScreen } from '../fieldChanges/fieldChanges.ts'
import { fieldChangeWords } from '../fieldChanges/messages.ts'
import { movedWords } from './conflictPlace.ts'
import { contestedRow, isAboutKind } from './contestedRow.ts'
import { describeConflict, describePresent } from './describeConflict.ts'
import { rowDifferences } from './rowDifferences.ts'
import { unshownValues } from './unshownValues.ts'
import { usePassage } from './usePassage.ts'
import './review.css'

type VersionsCardProps = {
  doc: Y.Doc
  conflict: Conflict
  /** Names the table cell that it is in, or what happened. */
  place?: string
  /** Without `base`, the original is left out. */
  labels: Record<ConflictChoice, string> & { base?: string }
  /** Button text for each version that can be chosen. */
  actions: Partial<Record<ConflictChoice, string>>
  /** Gives the change that keeps both versions, where that makes sense. */
  keepBoth?: ((doc: Y.Doc, conflict: Conflict) => Patch | null) | undefined
  choose: (choice: ConflictChoice, options: ChoiceOptions) => Promise<ChoiceResult>
  onGo?: ((block: BlockId) => void) | undefined
  /** Takes the place of `onGo` if the conflict is about a row that the table has. */
  onGoToRow?: ((key: string) => void) | undefined
  onDecided: () => void
}

/** `text` with what it adds to `base` marked. Removed words are shown where nothing replaces them. */
function Difference({ base, text }: { base: string; text: string }) {
  const pieces = redlineOf(base, text).filter(
    ({ kind }, index, all) => kind !== 'removed' || all[index + 1]?.kind !== 'added',
  )
  return <Pieces pieces={pieces} />
}

/** The original and both versions of one edit, each version with its button. */
export function VersionsCard({
  doc,
  conflict,
  place = '',
  labels,
  actions,
  keepBoth,
  choose,
  onGo,
  onGoToRow,
  onDecided,
}: VersionsCardProps) {
  const words = useMessages(reviewWords)
  const changes = useMessages(fieldChangeWords)
  const { list } = useMessages(readingWords)
  const lang = use(PlanLang)
  const id = useId()
  const [failed, setFailed] = useState<{ choice: ConflictChoice | 'both'; outcome: ChoiceResult } | null>(
    null,
  )
  const task = useTask({ concurrent: true })
  const { passage, refresh } = usePassage(doc, conflict)
  const sum = useMemo(() => sumChoiceOf(passage.tree, conflict), [passage, conflict])
  const present = useMemo(() => presentVersions(passage.tree, conflict), [passage, conflict])
  const language = useLanguage()
  const shown = present
    ? describePresent(conflict, present, language)
    : describeConflict(conflict, language, sum)
  const { isField, before, after, ...versions } = shown
  const differences = useMemo(() => rowDifferences(passage.doc, conflict), [passage, conflict])
  const subject = !isField && isAboutKind(differences, conflict) ? words.kind : shown.subject
  const rowKey = onGoToRow && differences.find(({ theirs }) => theirs)?.theirs?.key
  const { entry, fields } = useMemo(
    () => fieldChangesOfPatch(doc, conflict.patch, onScreen()),
    [doc, conflict],
  )
  // Without a changed field, `entry` is only what the blocks hold, which may be a deleted row's neighbour.
  const row = fields.length === 0 ? contestedRow(differences, conflict) : null
  // The change that keeps both is made of the stored versions.
  const both = useMemo(() => (present ? null : keepBoth?.(doc, conflict)), [present, keepBoth, doc, conflict])
  const changed =
    conflict.kind === 'text' || subject === '' ? fields.slice(0, 1).map(({ field }) => field) : []
  const moved = useMemo(() => movedWords(doc, conflict), [doc, conflict])
  const name = row?.name ?? (entry || (before === '' ? moved : ''))
  const fieldNames = list((row?.fields ?? changed).map((field) => changes.fields[field]))
  // A cell's place names its row and column, but the cell may hold several tasks.
  const isNamed = place !== '' && ((row === null && fieldNames === '') || place.includes(name))
  const title = isNamed ? subject : changes.subject(name, fieldNames || subject)
  const base = labels.base === undefined ? versions.theirs : versions.base
  const { block } = conflict
  const decide = (choice: ConflictChoice | 'both', force: boolean): void =>
    task.run(async () => {
      // Keep keeps what the card shows, so an edit that has only just arrived is shown first.
      if (choice === 'theirs' && presentVersions(refresh().tree, conflict)?.theirs !== present?.theirs) return
      const outcome = await (choice === 'both'
        ? choose('ours', { force, patch: both ?? undefined })
        : choose(choice, { force }))
      if (isChoiceSettled(outcome)) onDecided()
      else setFailed({ choice, outcome })
    })
  const wording = (text: string) => (
    <dd className="prewrap">
      <span lang={lang}>
        {before}
        <Difference base={base} text={text} />
        {after}
      </span>
      {text === '' && (base !== '' || before + after === '') && (
        <span className="soft">{base === '' ? words.empty : words.deleted}</span>
      )}
    </dd>
  )
  return (
    <li className="box review-card">
      {place !== '' && <p className="strong">{place}</p>}
      {title !== '' && <p className="strong">{title}</p>}
      <dl>
        {labels.base !== undefined && !(isField && base === '') && (
          <div>
            <dt>{labels.base}</dt>
            {wording(base)}
          </div>
        )}
        {(['theirs', 'ours'] as const).map((choice) => (
          <div key={choice}>
            <dt id={`${id}-${choice}`}>{choice === 'theirs' && present ? words.current : labels[choice]}</dt>
            {wording(versions[choice])}
            {unshownValues(
              { patch: present ? null : conflict.patch, differences },
              shown,
              choice,
              language,
            ).map((line, index) => (
              <dd key={index} className="review-value">
                {line}
              </dd>
            ))}
            {actions[choice] !== undefined && (
              <dd className="review-choice">
                <Button
                  aria-describedby={`${id}-${choice}`}
                  // The second click of a double click would land on the next card.
                  onClick={({ detail }) => detail < 2 && decide(choice, false)}
                >
                  {actions[choice]}
                </Button>
              </dd>
            )}
          </div>
        ))}
      </dl>
      {failed !== null && (
        <div>
          <p role="alert" className="text-warn">
            {failed.outcome === 'changed' ? words.changed : words.missing}
          </p>
          {failed.outcome === 'changed' && (
            <Button onClick={() => decide(failed.choice, true)}>{words.replace}</Button>
          )}
        </div>
      )}
      <ErrorNote error={task.error} />
      <div className="row gap-4 review-links">
        {both && (
          <Button onClick={({ detail }) => detail < 2 && decide('both', false)}>{words.keepBoth}</Button>
        )}
        {rowKey !== undefined && (
          <Button variant="link" onClick={() => onGoToRow?.(rowKey)}>
            {words.showRow}
          </Button>
        )}
        {rowKey === undefined && onGo !== undefined && block !== null && (
          <Button variant="link" onClick={() => onGo(block)}>
            {words.show}
          </Button>
        )}
        {versions.ours !== '' && (
          <CopyButton variant="link" aria-describedby={`${id}-ours`} text={versions.ours} />
        )}
      </div>
    </li>
  )
}
