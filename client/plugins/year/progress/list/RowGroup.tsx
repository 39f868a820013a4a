import { canTick } from '#shared/plugins/year/progress/doneAsPlanned.ts'
import type { Progress } from '#shared/plugins/year/progress/rollUp.ts'
import type { ProgressRow, RowKind } from '#shared/plugins/year/progress/rows.ts'
import { isReadyToTick } from '#shared/plugins/year/view/readyToTick.ts'
import { useMessages } from '../../../../i18n/messages.ts'
import { today } from '../../../../lib/dates.ts'
import { usePaged } from '../../../../ui/usePaged.tsx'
import { useWords } from '../useWords.ts'
import { listWords } from './messages.ts'
import { type RowAction, RowLine } from './RowLine.tsx'
import type { Ticks } from './useTicks.ts'

const PAGE_SIZE = 50

type SelectAllProps = { label: string; rows: readonly ProgressRow[]; ticks: Ticks }

/** Covers the rows that are not shown yet, too. */
function SelectAll({ label, rows, ticks: { selected, select } }: SelectAllProps) {
  const day = today()
  const ready = rows.filter((row) => isReadyToTick(row, day))
  const isAll = ready.every(({ key }) => selected.has(key))
  const isSome = !isAll && rows.some(({ key }) => selected.has(key))
  return (
    <label className="tracked-box">
      {ready.length > 0 && (
        <input
          ref={(input) => {
            if (input) input.indeterminate = isSome
          }}
          type="checkbox"
          aria-label={label}
          checked={isAll}
          onChange={() => select(isAll ? rows : ready, !isAll)}
        />
      )}
    </label>
  )
}

type HeadProps = Omit<SelectAllProps, 'label'> & { search: string | null; onSearch: (text: string) => void }

/** 全选, and the search box unless `search` is null. */
export function ListHead({ rows, ticks, search, onSearch }: HeadProps) {
  const list = useMessages(listWords)
  const day = today()
  const ready = rows.filter((row) => isReadyToTick(row, day)).length
  const skipped = rows.filter((row) => canTick(row, day)).length - ready
  if (ready === 0 && search === null) return null
  return (
    <div className="tracked-heading">
      <SelectAll label={list.selectAll} rows={rows} ticks={ticks} />
      <span className="grow">
        {ready > 0 && list.selectAll}{' '}
        {ready > 0 && skipped > 0 && <small className="soft">{list.skipped(skipped)}</small>}
      </span>
      {search !== null && (
        <input
          type="search"
          aria-label={list.search}
          placeholder={list.search}
          value={search}
          onChange={({ target }) => onSearch(target.value)}
        />
      )}
    </div>
  )
}

type Props = Omit<SelectAllProps, 'label'> & {
  progress: Progress
  kind: RowKind
  canReport: boolean
  onAction: (row: ProgressRow, action: RowAction) => void
}

export function RowGroup({ progress, kind, rows, ticks, canReport, onAction }: Props) {
  const { terms } = useWords()
  const list = useMessages(listWords)
  const { shown, moreButton } = usePaged(rows, PAGE_SIZE)
  const name = { ...terms.kind, ...list.kinds }[kind]
  return (
    <section>
      <div className="soft tracked-heading">
        <SelectAll label={list.selectAll + terms.colon + name} rows={canReport ? rows : []} ticks={ticks} />
        <h2>{name}</h2> {rows.length}
      </div>
      <ul className="list">
        {shown.map((row) => (
          <RowLine
            key={row.key}
            progress={progress}
            row={row}
            canReport={canReport}
            isSelected={ticks.selected.has(row.key)}
            draft={ticks.draftFor(row)}
            onAction={onAction}
          />
        ))}
      </ul>
      {moreButton}
    </section>
  )
}
