import { Plus } from 'lucide-react'
import { type ReactNode, useCallback, useLayoutEffect, useRef, useState } from 'react'
import { mayReport } from '#shared/record/progress.ts'
import { canTick } from '#shared/plugins/year/progress/doneAsPlanned.ts'
import type { ProgressEvent } from '#shared/record/progress/events.ts'
import {
  awaitsReport,
  isUnreported,
  type ProgressRow,
  ROW_KINDS,
  type RowKind,
} from '#shared/plugins/year/progress/rows.ts'
import { commonWords } from '../../../../i18n/common.ts'
import { useMessages } from '../../../../i18n/messages.ts'
import { today } from '../../../../lib/dates.ts'
import { Button } from '../../../../ui/Button.tsx'
import { useMe } from '../../../../ui/useMe.ts'
import type { ListProps } from '../report/target.ts'
import { useWords } from '../useWords.ts'
import { AddWorkDialog } from './AddWorkDialog.tsx'
import { listWords } from './messages.ts'
import { ListHead, RowGroup } from './RowGroup.tsx'
import type { RowAction } from './RowLine.tsx'
import { type OpenMenu, ProgressRowMenu } from './ProgressRowMenu.tsx'
import { useLeaving } from './useLeaving.ts'
import { useTicks } from './useTicks.ts'
import './list.css'

/** A shorter list needs no search box. */
const SEARCH_FROM = 20

type Filter = 'unreported' | 'mine' | 'all' | 'hidden'
type Notice = { text: string; undo: ProgressEvent[] }
type Props = ListProps & {
  onlyGoals: boolean
  onAddGoal: () => void
  /** The page's menu. */
  children: ReactNode
}

/** Work by month; other groups keep the order of the text. */
const inOrder = (kind: RowKind, rows: readonly ProgressRow[]): readonly ProgressRow[] =>
  kind === 'monthly'
    ? rows.toSorted((a, b) =>
        (a.span?.first ?? 'z').slice(0, 7).localeCompare((b.span?.first ?? 'z').slice(0, 7)),
      )
    : rows

const optionalKeys = (rows: readonly ProgressRow[]): ReadonlySet<string> =>
  new Set(rows.flatMap(({ key, isOptional }) => (isOptional ? key : [])))

/** The committee's list: what is to be reported, to tick off many rows at once. */
export function TrackingList({ view, onOpen, onlyGoals, onAddGoal, children }: Props) {
  const { user, role } = useMe()
  const { words, terms } = useWords()
  const list = useMessages(listWords)
  const { cancel } = useMessages(commonWords)
  const { progress, journal } = view
  const canReport = !view.isVoid && mayReport(role, view.stage)
  const inScope = ({ kind }: ProgressRow): boolean => !onlyGoals || kind === 'goal'
  const [rows, hidden] = [progress.rows.filter(inScope), progress.hidden.filter(inScope)]
  const unreported = rows.filter(awaitsReport).length
  const [chosen, setFilter] = useState<Filter>(
    canReport && !onlyGoals && unreported > 0 ? 'unreported' : 'all',
  )
  const filter = chosen === 'hidden' && hidden.length === 0 ? 'all' : chosen
  /** A row that was just reported stays under 未填报, so that the list does not jump and a sentence can follow. */
  const [kept, setKept] = useState<ReadonlySet<string>>(new Set())
  /** For the same reason, optional work stays in its fold until the filter changes. */
  const [wasOptional, setWasOptional] = useState(() => optionalKeys(rows))
  const [search, setSearch] = useState('')
  const [notice, setNotice] = useState<Notice | null>(null)
  const [menu, setMenu] = useState<OpenMenu | null>(null)
  const [isAdding, setAdding] = useState(false)
  const box = useRef<HTMLDivElement>(null)
  const ticks = useTicks(view)

  const query = search.trim().toLowerCase()
  const shown = (filter === 'hidden' ? hidden : rows).filter((row) => {
    const { key, title, quote, owners } = row
    if (query && ![title, quote, ...owners.map(({ name }) => name)].join(' ').toLowerCase().includes(query))
      return false
    if (filter === 'unreported') return isUnreported(row) || kept.has(key) || ticks.typed.has(key)
    return filter !== 'mine' || owners.some((owner) => owner.user === user.id)
  })
  const isFolded = (row: ProgressRow): boolean => !row.hidden && (row.isOptional ?? wasOptional.has(row.key))
  const [listed, folded] = [shown.filter((row) => !isFolded(row)), shown.filter(isFolded)]
  const isFoldOpen = query !== '' || filter === 'mine' || rows.every(isFolded)
  const groups = Map.groupBy(listed, ({ kind }) => kind)
  const selected = rows.filter((row) => ticks.selected.has(row.key) && canTick(row, today()))

  const keep = (keys: readonly string[]): void => setKept((before) => new Set([...before, ...keys]))
  const tick = (done: readonly ProgressRow[]): void => {
    // The browser points at a wrong number of participants.
    const forms = [...(box.current?.querySelectorAll<HTMLFormElement>('form[data-goal=false]') ?? [])]
    if (done.length === 0 || !forms.every((form) => form.reportValidity())) return
    keep(done.map(({ key }) => key))
    setNotice({ text: list.ticked(done.length), undo: ticks.tick(done) })
  }
  /** Saves the open fields that are complete, as their buttons would. */
  const saveTyped = (among: readonly ProgressRow[]): void => {
    const ready = canReport ? among.filter(ticks.canSave) : []
    if (ready.length === 0) return
    keep(ready.map(({ key }) => key))
    const open = ready.filter((row) => canTick(row, today()))
    if (open.length > 0) setNotice({ text: list.ticked(open.length), undo: ticks.tick(open) })
    for (const row of ready) if (!open.includes(row)) ticks.saveDetails(row)
  }
  useLeaving(() => saveTyped(rows))
  const act = (row: ProgressRow, action: RowAction): void => {
    setNotice(null)
    switch (action.kind) {
      case 'open':
        saveTyped([row])
        keep([row.key])
        return onOpen({ key: row.key })
      case 'select':
        return ticks.select([row], action.isOn)
      case 'write':
        return ticks.type([row], {})
      case 'type':
        ticks.select([row], canTick(row, today()))
        return ticks.type([row], action.change)
      case 'save':
        keep([row.key])
        return canTick(row, today()) ? tick([row]) : ticks.saveDetails(row)
      case 'discard':
        return ticks.type([row], null)
      case 'restore':
        return void journal.propose({ kind: 'row-hidden', row: row.key, hidden: false })
      case 'menu':
        return setMenu({ key: row.key, anchor: { current: action.anchor } })
    }
  }
  // A stable callback, so that a tick or a key renders one row.
  const latest = useRef(act)
  useLayoutEffect(() => void (latest.current = act))
  const onAction = useCallback((row: ProgressRow, action: RowAction) => latest.current(row, action), [])

  const add = onlyGoals ? list.addGoal : words.addWork
  const filters: [Filter, string | false][] = [
    ['unreported', `${terms.status.unreported} ${unreported}`],
    ['mine', canReport && list.mine],
    ['all', list.all],
    ['hidden', hidden.length > 0 && `${list.hidden} ${hidden.length}`],
  ]
  const choose = (next: Filter): void => {
    setFilter(next)
    setKept(new Set())
    setWasOptional(optionalKeys(rows))
  }
  const undo = (events: readonly ProgressEvent[]): void => {
    for (const event of events) journal.propose(event)
    setNotice(null)
    box.current?.focus({ preventScroll: true })
  }
  const groupProps = { progress, ticks, canReport, onAction }
  return (
    <>
      <div className="row gap-1 progress-toolbar" data-ticking={selected.length > 0}>
        <div className="row gap-1 grow nowrap tracked-filters" role="group" aria-label={list.filter}>
          {filters.map(
            ([name, label]) =>
              label && (
                <Button
                  key={name}
                  variant="quiet"
                  aria-pressed={name === filter}
                  onClick={() => choose(name)}
                >
                  {label}
                </Button>
              ),
          )}
        </div>
        {canReport && !onlyGoals && (
          <div className="row nowrap tracked-actions">
            {selected.length > 0 && <span className="soft">{list.selected(selected.length)}</span>}
            <Button variant="quiet" className="tracked-clear" onClick={() => ticks.select(rows, false)}>
              {cancel}
            </Button>
            <Button aria-disabled={selected.length === 0} onClick={() => tick(selected)}>
              {list.asPlanned}
            </Button>
          </div>
        )}
        {canReport && (
          <Button
            variant="quiet"
            className="tracked-add"
            aria-label={add}
            onClick={onlyGoals ? onAddGoal : () => setAdding(true)}
          >
            <Plus size={16} aria-hidden /> <span>{add}</span>
          </Button>
        )}
        {children}
      </div>
      <div ref={box} tabIndex={-1} className="box progress-box">
        <ListHead
          rows={canReport ? listed : []}
          ticks={ticks}
          search={rows.length >= SEARCH_FROM || query !== '' ? search : null}
          onSearch={setSearch}
        />
        {filter === 'hidden' && <p className="soft tracked-note">{list.hiddenHint}</p>}
        {(isFoldOpen ? shown : listed).length === 0 && (
          <p className="soft tracked-note">
            {
              list.empty[
                rows.length === 0 ? 'list' : query ? 'search' : filter === 'mine' ? 'mine' : 'unreported'
              ]
            }
          </p>
        )}
        {ROW_KINDS.filter((kind) => groups.has(kind)).map((kind) => (
          <RowGroup key={kind} {...groupProps} kind={kind} rows={inOrder(kind, groups.get(kind) ?? [])} />
        ))}
        {folded.length > 0 && (
          <details className="tracked-optional" open={isFoldOpen}>
            <summary className="soft">{list.optional}</summary>
            <RowGroup {...groupProps} kind="measure" rows={folded} />
          </details>
        )}
      </div>
      <div role="status" className="tracked-status">
        {notice && canReport && selected.length === 0 && (
          <p className="row nowrap tracked-notice">
            {notice.text} <Button onClick={() => undo(notice.undo)}>{words.undo}</Button>
          </p>
        )}
      </div>
      {menu && (
        <ProgressRowMenu
          key={menu.key}
          view={view}
          menu={menu}
          onReport={(row) => act(row, { kind: 'open' })}
          onRemoved={(text, event) => {
            setNotice({ text, undo: [event] })
            box.current?.focus({ preventScroll: true })
          }}
          onClose={() => setMenu(null)}
        />
      )}
      {isAdding && (
        <AddWorkDialog view={view} onAdded={(key) => keep([key])} onClose={() => setAdding(false)} />
      )}
    </>
  )
}
