import type { Editor } from '@tiptap/core'
import { useCallback, useEffect, useMemo, useRef, useState } from 'react'
import type { Block } from '#shared/plan/block.ts'
import type { BlockId } from '#shared/plan/ids.ts'
import type { MonthlyItem, Part, Plan } from '#shared/plan/plan.ts'
import { type TermMonth, termOf } from '#shared/plan/term.ts'
import { moveToMonth } from '../../editor/commands/months.ts'
import { useMessages } from '../../i18n/messages.ts'
import { monthWords } from './messages.ts'
import { readingWords } from '../../i18n/readings.ts'
import { PageLink } from '../../ui/PageLink.tsx'
import { foundIn } from '../fix/foundIn.ts'
import { makeBlock } from '../../editor/commands/makeBlock.ts'
import { useItemDrag } from './useItemDrag.ts'
import { festivalDays } from './festivalDays.ts'
import type { ItemEdits } from './ItemRow.tsx'
import { layOutMonths, type MonthSlot } from './monthLayout.ts'
import { DropGroup, ItemList, MonthCard } from './MonthCard.tsx'
import { MovePopover, type MoveTarget } from './MovePopover.tsx'
import './months.css'

type MonthsPanelProps = {
  typed: { plan: Plan; blocks: readonly Block[] }
  editor: Editor | null
  editable: boolean
  /** The address at which the year fills the page, if there is one. */
  page: string | undefined
  onGo: (block: BlockId) => void
  now?: () => Date
}

const orderOf = (term: readonly TermMonth[]): number[] => term.map(({ month }) => month)
const clock = (): Date => new Date()

/** 年历: the months of the plan's period with their items; moving an item here moves its block in the text. */
export function MonthsPanel({ typed, editor, editable, page, onGo, now = clock }: MonthsPanelProps) {
  const words = useMessages(monthWords)
  const { plan } = typed
  const term = useStableValue(useMemo(() => termOf(plan.period, plan.monthly), [plan]))
  const layout = useMemo(() => layOutMonths(plan.monthly, term), [plan, term])
  const { edits, popover, dragging, status, panel } = useItemEdits(typed, term, editable ? editor : null)
  const found = useMemo(() => foundIn(typed), [typed])
  const today = now()
  const isNow = ({ month, year }: TermMonth): boolean =>
    month === today.getMonth() + 1 && (year === null || year === today.getFullYear())
  const go = useCallback((item: MonthlyItem): void => onGo(item.block), [onGo])
  const empty = plan.monthly.length === 0
  const { recurring, undated, months } = layout
  // Months without items come last, so that the panel opens on the work.
  const free = months.filter(({ lanes }) => lanes.length === 0)
  const card = (slot: MonthSlot) => (
    <MonthCard
      key={slot.month}
      slot={slot}
      festivals={plan.lang === 'en' ? [] : festivalDays(slot)}
      isNow={isNow(slot)}
      edits={edits}
      dragging={dragging}
      found={found}
      onGo={go}
    />
  )
  return (
    <div className="panel stack months" ref={panel}>
      {page !== undefined && (
        <PageLink className="page-link small" to={page}>
          {words.wholePage}
        </PageLink>
      )}
      {empty ? (
        <div className="panel-empty">
          <p>{words.empty}</p>
          {edits !== null && <p>{words.hint}</p>}
        </div>
      ) : (
        <p className="panel-summary">
          {words.summary(
            plan.monthly.length,
            undated.length,
            plan.monthly.filter((item) => item.pending).length,
          )}
        </p>
      )}
      <p className="sr-only" role="status">
        {status}
      </p>
      {recurring.length > 0 && (
        <DropGroup month={undefined} heading={words.recurring} dragging={dragging}>
          <ItemList
            items={recurring}
            edits={edits}
            found={found}
            span={term.length === 12 ? 'year' : 'period'}
            onGo={go}
          />
        </DropGroup>
      )}
      <div className="months-grid">{months.filter(({ lanes }) => lanes.length > 0).map(card)}</div>
      {(undated.length > 0 || dragging !== null) && (
        <DropGroup month={null} heading={words.undated} dragging={dragging}>
          <ItemList items={undated} edits={edits} found={found} onGo={go} />
        </DropGroup>
      )}
      {(!empty || edits !== null) && free.length > 0 && (
        <div className="months-free">
          <p className="hint">{words.nothing}</p>
          {free.map(card)}
        </div>
      )}
      {popover}
    </div>
  )
}

/** Keeps the previous reference while the value is deeply equal. */
function useStableValue<T>(value: T): T {
  const [stable, setStable] = useState(value)
  const isSame = JSON.stringify(value) === JSON.stringify(stable)
  if (!isSame) setStable(value)
  return isSame ? stable : value
}

/** Item actions, their status message, and focus handling for a moved row. */
function useItemEdits(typed: MonthsPanelProps['typed'], term: readonly TermMonth[], editor: Editor | null) {
  const words = useMessages(monthWords)
  const reading = useMessages(readingWords)
  const [status, setStatus] = useState('')
  const [target, setTarget] = useState<MoveTarget | null>(null)
  const panel = useRef<HTMLDivElement>(null)
  /** The last moved or converted item. Its row is focused after the next reading. */
  const moved = useRef<BlockId | null>(null)
  const previousTyped = useRef(typed)
  const move = useCallback(
    (item: MonthlyItem, month: number | null, part: Part | null) => {
      if (editor === null) return
      moveToMonth(editor, item.block, month === null ? [] : [month], part, orderOf(term))
      moved.current = item.block
      const destination =
        month === null ? words.noMonth : part === null ? reading.month(month) : reading.monthPart(month, part)
      setStatus(words.moved(item.task, destination))
    },
    [editor, words, reading, term],
  )
  useEffect(() => {
    const isNew = previousTyped.current !== typed
    previousTyped.current = typed
    if (!isNew || moved.current === null) return
    panel.current?.querySelector<HTMLElement>(`[data-item="${moved.current}"] .months-move`)?.focus()
    moved.current = null
  }, [typed])
  const drop = useCallback(
    (item: MonthlyItem, month: number | null) => {
      const isUnchanged = month === null ? item.months.length === 0 : item.months.join() === `${month}`
      if (!isUnchanged) move(item, month, month === null ? null : item.part)
    },
    [move],
  )
  const { dragging, start } = useItemDrag(drop)
  const edits: ItemEdits | null = useMemo(
    () =>
      editor === null
        ? null
        : {
            startDrag: start,
            openMovePopover: setTarget,
            convert: (item) => {
              if (makeBlock(editor, item.block, 'monthlyItem')) moved.current = item.block
            },
          },
    [editor, start],
  )
  const popover = <MovePopover target={target} term={term} onMove={move} onClose={() => setTarget(null)} />
  return { edits, popover, dragging, status, panel }
}
