import { Fragment, useMemo } from 'react'
import type { Block, ColumnRole } from '#shared/plan/blocks/block.ts'
import type { Plan } from '#shared/plan/plan.ts'
import { planName } from '#shared/plan/blocks/planName.ts'
import { hasPlanContent, type ReadPart, type ReadParts } from '#shared/writing/import/readParts.ts'
import { cellsOfRow, layoutOf, type TableLayout, tablesIn } from '#shared/reading/reader/entries.ts'
import { readPlan } from '#shared/reading/reader/read.ts'
import { withColumnRole } from '../../editor/format/withColumnRole.ts'
import { ColumnRoleSelect } from '../../editor/toolbar/ColumnRoleSelect.tsx'
import { useMessages } from '../../i18n/messages.ts'
import { Button } from '../../ui/Button.tsx'
import { Checkbox } from '../../ui/Field.tsx'
import { importSummary } from './importSummary.ts'
import { type ImportProblem, importWords } from './messages.ts'
import { Omitted } from './Omitted.tsx'

/** Shows what each column of each table is read as, and lets the user change it. */
function TableColumns({ part, onChange }: { part: ReadPart; onChange: (part: ReadPart) => void }) {
  const words = useMessages(importWords)
  const layouts = useMemo(() => tablesIn(part.blocks).map(layoutOf), [part])
  // Gongni's own exports are imported exactly as they are.
  if (part.nodes !== undefined) return null
  const choose = (layout: TableLayout, column: number, role: ColumnRole): void => {
    const blocks = withColumnRole(part.blocks, layout, column, role)
    onChange({ ...part, blocks, plan: readPlan(part.front, blocks) })
  }
  return layouts.map((layout, table) => (
    <fieldset key={table} className="import-columns">
      <legend>{words.columns(table + 1)}</legend>
      {cellsOfRow(layout.grid[layout.header]).map(
        (cell, column) =>
          cell.cell?.column === column && (
            <div key={cell.id} className="stack gap-1">
              <ColumnRoleSelect
                label={cell.text || words.column(column + 1)}
                value={layout.columns[column]}
                onChange={(role) => choose(layout, column, role)}
              />
              <small className="soft truncate">{layout.grid[layout.header + 1]?.get(column)?.text}</small>
            </div>
          ),
      )}
    </fieldset>
  ))
}

/** A section's counts, up to the next heading. `heading` is null for text before the first one. */
type OutlineRow = { heading: string | null; level: number; goals: number; items: number }

function outlineOf(blocks: readonly Block[], plan: Plan): OutlineRow[] {
  const goals = Map.groupBy(plan.goals, ({ block }) => block)
  const items = Map.groupBy(plan.monthly, ({ block }) => block)
  const sections = new Map(plan.sections.map((section) => [section.block, section]))
  const rows: OutlineRow[] = [{ heading: null, level: 1, goals: 0, items: 0 }]
  for (const { id } of blocks) {
    const section = sections.get(id)
    if (section !== undefined) {
      rows.push({ heading: section.heading, level: section.level, goals: 0, items: 0 })
    }
    const row = rows.at(-1)
    if (row === undefined) continue
    row.goals += goals.get(id)?.length ?? 0
    row.items += items.get(id)?.length ?? 0
  }
  return rows.filter((row) => row.heading !== null || row.goals + row.items > 0)
}

/** The state of reading an import source. */
export type ImportState =
  | { kind: 'none' }
  | { kind: 'opening' | 'reading' }
  | { kind: 'read'; read: ReadParts }
  | { kind: 'problem'; why: ImportProblem }

type SelectionProps = { chosen: readonly ReadPart[]; onChoose: (chosen: readonly ReadPart[]) => void }

type Props = SelectionProps & {
  outcome: ImportState
  onChange: (read: ReadParts) => void
  onStop: (() => void) | null
}

/** Shows progress, an error, or a summary of what was recognised. */
export function ImportOutcome({ outcome, chosen, onChoose, onChange, onStop }: Props) {
  const words = useMessages(importWords)
  const parts = outcome.kind === 'read' ? outcome.read.parts : []
  const only = parts.length === 1 ? parts[0] : undefined
  const isBusy = outcome.kind === 'opening' || outcome.kind === 'reading'
  const replace = (old: ReadPart, changed: ReadPart): void => {
    if (outcome.kind !== 'read') return
    const next = parts.map((part) => (part === old ? changed : part))
    onChange({ ...outcome.read, parts: next })
    onChoose(next.filter((part) => part === changed || chosen.includes(part)))
  }
  return (
    <div className="stack import-outcome" aria-live="polite" aria-busy={isBusy}>
      {outcome.kind === 'problem' && <p className="error-note">{words.problems[outcome.why]}</p>}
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
      {only && <p className="note tone-good strong import-summary">{importSummary(only)}</p>}
      {outcome.kind === 'read' && parts.length > 0 && <Omitted omitted={outcome.read.omitted} />}
      {only && <TableColumns part={only} onChange={(part) => replace(only, part)} />}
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
                  <small>{importSummary(part)}</small>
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
export function ImportOutline({ outcome }: { outcome: ImportState }) {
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
