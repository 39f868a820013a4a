import { Fragment } from 'react'
import { planName } from '#shared/plan/planName.ts'
import type { ReadPart, ReadParts } from '#shared/reading/inputs/readFile.ts'
import { type ImportProblem, importWords } from './messages.ts'
import { useLanguage } from '../../i18n/language.ts'
import { useMessages } from '../../i18n/messages.ts'
import { hasPlanContent, importSummary } from './importSummary.ts'
import { Omitted } from './Omitted.tsx'
import { TableColumns } from './TableColumns.tsx'
import { Button } from '../../ui/Button.tsx'
import { Checkbox } from '../../ui/Field.tsx'
import type { Block } from '#shared/plan/block.ts'
import type { Plan } from '#shared/plan/plan.ts'

/** A section's counts, up to the next heading. `heading` is null for text before the first one. */
type OutlineRow = { heading: string | null; level: number; goals: number; items: number }

const countByBlock = (entries: readonly { block: string }[]): Map<string, number> => {
  const counts = new Map<string, number>()
  for (const { block } of entries) counts.set(block, (counts.get(block) ?? 0) + 1)
  return counts
}

function outlineOf(blocks: readonly Block[], plan: Plan): OutlineRow[] {
  const goals = countByBlock(plan.goals)
  const items = countByBlock(plan.monthly)
  const sections = new Map(plan.sections.map((section) => [section.block, section]))
  const rows: OutlineRow[] = [{ heading: null, level: 1, goals: 0, items: 0 }]
  for (const { id } of blocks) {
    const section = sections.get(id)
    if (section !== undefined) {
      rows.push({ heading: section.heading, level: section.level, goals: 0, items: 0 })
    }
    const row = rows.at(-1)
    if (row === undefined) continue
    row.goals += goals.get(id) ?? 0
    row.items += items.get(id) ?? 0
  }
  return rows.filter((row) => row.heading !== null || row.goals + row.items > 0)
}

/** The state of reading an import source. */
export type Outcome =
  | { kind: 'none' }
  | { kind: 'opening' | 'reading' }
  | { kind: 'read'; read: ReadParts }
  | { kind: 'problem'; why: ImportProblem }

type SelectionProps = { chosen: readonly ReadPart[]; onChoose: (chosen: readonly ReadPart[]) => void }

type Props = SelectionProps & {
  outcome: Outcome
  onChange: (read: ReadParts) => void
  onStop: (() => void) | null
}

/** Shows progress, an error, or a summary of what was recognised. */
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
    <div className="stack import-outcome" aria-live="polite" aria-busy={isBusy}>
      {outcome.kind === 'problem' && <p className="error-note">{words.problem(outcome.why)}</p>}
      {isBusy && (
        <p className="row">
          <progress aria-label={words[outcome.kind]} />
          {words[outcome.kind]}
          {onStop !== null && (
            <Button small onClick={onStop}>
              {words.stop}
            </Button>
          )}
        </p>
      )}
      {outcome.kind === 'read' && parts.length === 1 && only !== undefined && (
        <>
          <p className="note tone-good strong import-summary">{importSummary(only, language)}</p>
          <Omitted omitted={outcome.read.omitted} />
          <TableColumns part={only} onChange={(part) => replace(only, part)} />
        </>
      )}
      {outcome.kind === 'read' && parts.length > 1 && <Omitted omitted={outcome.read.omitted} />}
      {parts.length > 1 && (
        <PartPicker parts={parts} chosen={chosen} onChoose={onChoose} onReplace={replace} />
      )}
    </div>
  )
}

const scrollIntoView = (element: HTMLElement | null): void => {
  element?.scrollIntoView({ block: 'nearest' })
}

type PartPickerProps = SelectionProps & {
  parts: readonly ReadPart[]
  onReplace: (old: ReadPart, changed: ReadPart) => void
}

/** Selects plans from a source that holds several. */
function PartPicker({ parts, chosen, onChoose, onReplace }: PartPickerProps) {
  const words = useMessages(importWords)
  const language = useLanguage()
  const leftOut = parts.filter((part) => !chosen.includes(part) && !hasPlanContent(part)).length
  return (
    <fieldset className="import-parts">
      <legend className="note tone-good strong import-summary">{words.several}</legend>
      <Checkbox
        checked={chosen.length === parts.length}
        onChange={(all) => onChoose(all ? parts : [])}
        label={
          <span>
            {words.selectAll(chosen.length, parts.length)}
            {leftOut > 0 && <small ref={scrollIntoView}>{words.leftOut(leftOut)}</small>}
          </span>
        }
      />
      <div>
        {parts.map((part, index) => (
          <Fragment key={index}>
            <Checkbox
              checked={chosen.includes(part)}
              onChange={(checked) =>
                onChoose(parts.filter((one) => (one === part ? checked : chosen.includes(one))))
              }
              label={
                <span>
                  {planName(part.front, part.blocks) ?? words.untitled}
                  <small>{importSummary(part, language)}</small>
                </span>
              }
            />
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
    <ul className="list box padded import-outline" aria-label={words.outline} tabIndex={0}>
      {rows.map((row, index) => (
        <li
          key={index}
          className="row between nowrap"
          style={{ paddingLeft: `${1.5 * Math.max(0, row.level - 1)}em` }}
        >
          <span>{row.heading ?? words.beforeFirst}</span>
          {row.goals + row.items > 0 && (
            <span className="hint import-counts">{words.counts(row.goals, row.items)}</span>
          )}
        </li>
      ))}
    </ul>
  )
}
