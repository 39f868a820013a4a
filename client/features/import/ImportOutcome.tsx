import { Fragment } from 'react'
import type { ReadPart, ReadParts } from '../../../shared/inputs/readFile.ts'
import { planName } from '../../../shared/plan/planName.ts'
import { type ImportProblem, importWords } from './messages.ts'
import { useLanguage } from '../../i18n/language.ts'
import { useMessages } from '../../i18n/messages.ts'
import { hasPlanContent, importSummary } from './importSummary.ts'
import { Omitted } from './Omitted.tsx'
import { outlineOf } from './outlineOf.ts'
import { TableColumns } from './TableColumns.tsx'

/** What became of reading a source. */
export type Outcome =
  | { kind: 'none' }
  | { kind: 'opening' | 'reading' }
  | { kind: 'read'; read: ReadParts }
  | { kind: 'problem'; why: ImportProblem }

type Chosen = { chosen: readonly ReadPart[]; onChoose: (chosen: readonly ReadPart[]) => void }

type Props = Chosen & { outcome: Outcome; onChange: (read: ReadParts) => void; onStop: (() => void) | null }

/** What was recognised, or why nothing could be read; several plans to choose from. */
export function ImportOutcome({ outcome, chosen, onChoose, onChange, onStop }: Props) {
  const words = useMessages(importWords)
  const language = useLanguage()
  const parts = outcome.kind === 'read' ? outcome.read.parts : []
  const [only] = parts
  const isBusy = outcome.kind === 'opening' || outcome.kind === 'reading'
  const replace = (old: ReadPart, changed: ReadPart): void => {
    if (outcome.kind !== 'read') return
    const next = parts.map((part) => (part === old ? changed : part))
    onChange({ ...outcome.read, parts: next })
    onChoose(next.filter((part) => part === changed || chosen.includes(part)))
  }
  return (
    <div className="import-outcome" aria-live="polite" aria-busy={isBusy}>
      {outcome.kind === 'problem' && <p className="import-problem">{words.problem(outcome.why)}</p>}
      {isBusy && (
        <p className="import-progress">
          <progress aria-label={words[outcome.kind]} />
          {words[outcome.kind]}
          {onStop !== null && (
            <button type="button" className="panel-button" onClick={onStop}>
              {words.stop}
            </button>
          )}
        </p>
      )}
      {outcome.kind === 'read' && parts.length === 1 && only !== undefined && (
        <>
          <p className="import-summary">{importSummary(only, language)}</p>
          <Omitted omitted={outcome.read.omitted} />
          <TableColumns part={only} onChange={(part) => replace(only, part)} />
        </>
      )}
      {outcome.kind === 'read' && parts.length > 1 && <Omitted omitted={outcome.read.omitted} />}
      {parts.length > 1 && <Parts parts={parts} chosen={chosen} onChoose={onChoose} onReplace={replace} />}
    </div>
  )
}

const scrollIntoView = (element: HTMLElement | null): void => {
  element?.scrollIntoView({ block: 'nearest' })
}

type PartsProps = Chosen & {
  parts: readonly ReadPart[]
  onReplace: (old: ReadPart, changed: ReadPart) => void
}

/** The plans of a text that holds several, to choose from. */
function Parts({ parts, chosen, onChoose, onReplace }: PartsProps) {
  const words = useMessages(importWords)
  const language = useLanguage()
  const leftOut = parts.filter((part) => !chosen.includes(part) && !hasPlanContent(part)).length
  return (
    <fieldset className="import-parts">
      <legend className="import-summary">{words.several}</legend>
      <label>
        <input
          type="checkbox"
          checked={chosen.length === parts.length}
          onChange={(event) => onChoose(event.target.checked ? parts : [])}
        />
        <span>
          {words.selectAll(chosen.length, parts.length)}
          {leftOut > 0 && <small ref={scrollIntoView}>{words.leftOut(leftOut)}</small>}
        </span>
      </label>
      <div>
        {parts.map((part, index) => (
          <Fragment key={index}>
            <label>
              <input
                type="checkbox"
                checked={chosen.includes(part)}
                onChange={(event) =>
                  onChoose(
                    parts.filter((one) => (one === part ? event.target.checked : chosen.includes(one))),
                  )
                }
              />
              <span>
                {planName(part.front, part.blocks) ?? words.untitled}
                <small>{importSummary(part, language)}</small>
              </span>
            </label>
            <TableColumns part={part} onChange={(changed) => onReplace(part, changed)} />
          </Fragment>
        ))}
      </div>
    </fieldset>
  )
}

/** A single plan's outline. It comes last in the dialog, because it would push the options out of view. */
export function ImportOutline({ outcome }: { outcome: Outcome }) {
  const words = useMessages(importWords)
  const [read, second] = outcome.kind === 'read' ? outcome.read.parts : []
  if (read === undefined || second !== undefined) return null
  const rows = outlineOf(read.blocks, read.plan)
  if (rows.length === 0) return null
  return (
    <ul className="import-outline" aria-label={words.outline} tabIndex={0}>
      {rows.map((row, index) => (
        <li key={index} className={`import-level-${row.level}`}>
          <span>{row.heading ?? words.beforeFirst}</span>
          {row.goals + row.items > 0 && (
            <span className="import-counts">{words.counts(row.goals, row.items)}</span>
          )}
        </li>
      ))}
    </ul>
  )
}
