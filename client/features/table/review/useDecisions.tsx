import { type ReactNode, useDeferredValue, useEffect, useRef, useSyncExternalStore } from 'react'
import type { BlockId } from '#shared/plan/ids.ts'
import type { Sum } from '#shared/plan/plan.ts'
import type { Decision } from '#shared/reading/table/decisions.ts'
import type { TypedPlanState } from '../../../editor/readings/typedPlan.ts'
import { type TableTarget, tableTarget } from '../../check/tableTarget.ts'
import type { Column } from '../cursor.ts'
import type { GridContext } from '../gridContext.ts'
import { type Line, lineAt, linesOf } from '../lines.ts'
import type { NotesByRow } from '../rowNotes.ts'
import { decisionsIn, isLeftover } from './leftoverAnswers.ts'
import { focusedLine, focusLine, Leftovers } from './Leftovers.tsx'
import { questionNotes } from './rowQuestions.ts'

export type Decisions = {
  /** The rows' questions, for those who can edit. */
  notes: NotesByRow
  /** Null until the plan has been searched for the first time. */
  count: number | null
  goTo: (target: TableTarget) => void
  /** Goes to the first of these sums in the list. False if none is listed. */
  goToSums: (sums: readonly Sum[]) => boolean
  /** The list below the rows. */
  element: ReactNode
}

const NO_NOTES: NotesByRow = new Map()
const MONEY_ANSWER = '.task-money.tone-warn button'
const ABOUT_SUMS = new Set<Decision['kind']>(['budget', 'sum', 'overall', 'wrong-total'])

/** What the table asks, and the ways to it. A frozen plan asks nothing. */
export function useDecisions(
  grid: GridContext,
  isFrozen: boolean,
  onGo: (block: BlockId) => void,
): Decisions {
  const { editor, typed, groups, selection } = grid
  // The list needs a search of the whole plan, so it waits until an edit is drawn.
  const drawn = useDeferredValue<TypedPlanState | null>(typed, null)
  const listed = isFrozen ? null : drawn
  const decisions = listed ? decisionsIn(listed) : []
  const leftovers = decisions.filter(isLeftover)
  const root = useRef<HTMLDivElement>(null)

  const focusHead = (selector: string): boolean => {
    const button = selection.grid.current?.closest('.tasks')?.querySelector<HTMLElement>(selector)
    button?.focus()
    // The browser does not scroll to a question that lies under the sticky head.
    button?.closest('.task-money')?.scrollIntoView({ block: 'center' })
    return button != null
  }
  const focusRow = (line: Line | undefined, column: Column = 'title'): boolean => {
    if (line) selection.moveTo({ ...line.place, column })
    return line !== undefined
  }
  // A line beyond the first page is not drawn yet.
  const focusListed = (index: number): boolean =>
    index >= 0 && (focusLine(root.current, index) || focusLine(root.current, 0))
  const focusNext = (): boolean => {
    const keys = new Set(decisions.flatMap((one) => ('row' in one ? one.row : [])))
    const asked = linesOf(groups).filter(({ row }) => row && keys.has(row.key))
    const inList = focusedLine(root.current)
    const fromStart = (): boolean => focusRow(asked[0]) || focusListed(0)
    // The round goes through the rows, the list and the question in the head.
    if (inList >= 0) return focusLine(root.current, inList + 1) || focusHead(MONEY_ANSWER) || fromStart()
    if (document.activeElement?.matches(MONEY_ANSWER)) return fromStart() || focusHead(MONEY_ANSWER)
    const from = (selection.cursor && lineAt(groups, selection.cursor)?.index) ?? -1
    return (
      focusRow(asked.find(({ index }) => index > from)) ||
      focusListed(0) ||
      focusHead(MONEY_ANSWER) ||
      focusRow(asked[0])
    )
  }
  const focusTarget = (target: TableTarget): boolean => {
    if ('row' in target) return focusRow(linesOf(groups).find(({ row }) => row?.key === target.row))
    if ('key' in target) return focusListed(leftovers.findIndex(({ key }) => key === target.key))
    if (target.kind === 'cell') {
      const own = linesOf(groups).filter(({ row }) => row?.block === target.block)
      return focusRow(own.find(({ row }) => row?.entry?.quote === target.quote) ?? own[0], target.column)
    }
    if (target.kind === 'sums')
      return focusTarget(decisions.find(({ kind }) => ABOUT_SUMS.has(kind)) ?? { kind: 'next' })
    if (target.kind === 'combination') return focusHead(MONEY_ANSWER)
    return target.kind === 'total' ? focusHead('.task-total button') : target.kind === 'next' && focusNext()
  }
  const goTo = (target: TableTarget): void => {
    if (!focusTarget(target) && !focusRow(linesOf(groups)[0])) focusListed(0)
  }

  const request = useSyncExternalStore(tableTarget.subscribe, tableTarget.get)
  useEffect(() => {
    if (request === null || drawn !== typed) return
    tableTarget.set(null)
    goTo(request)
  })
  return {
    notes: editor ? questionNotes(typed) : NO_NOTES,
    count: drawn && decisions.length,
    goTo,
    goToSums: (sums) => focusListed(leftovers.findIndex((line) => 'sum' in line && sums.includes(line.sum))),
    element: listed && <Leftovers {...{ grid, root, onGo }} typed={listed} />,
  }
}
