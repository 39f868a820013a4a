import { type ReactNode, useDeferredValue, useEffect, useRef, useSyncExternalStore } from 'react'
import type { BlockId } from '#shared/plan/ids.ts'
import type { Sum } from '#shared/plan/plan.ts'
import type { Question } from '#shared/questions/question.ts'
import { type TableTarget, tableTarget } from '../../check/tableTarget.ts'
import type { CursorColumn } from '../cursor.ts'
import type { GridContext } from '../gridContext.ts'
import { type GridLine, lineAt, gridLinesOf } from '../lines.ts'
import type { NotesByRow } from '../rowNotes.ts'
import { askedIn, questionKey, questionNotes } from './asked.ts'
import { listedLines } from './listedLines.ts'
import { focusedLine, focusLine, SumList } from './SumList.tsx'

export type Questions = {
  /** The rows' questions. */
  notes: NotesByRow
  count: number
  goTo: (target: TableTarget) => void
  /** Goes to the question about the first of these sums. False if there is none. */
  goToSums: (sums: readonly Sum[]) => boolean
  /** The list below the rows. */
  element: ReactNode
}

const NO_NOTES: NotesByRow = new Map()
const MONEY_ANSWER = '.task-money.tone-warn button'

/** What the table asks, and the ways to it. A frozen plan asks nothing. */
export function useQuestions(
  grid: GridContext,
  isFrozen: boolean,
  onGo: (block: BlockId) => void,
): Questions {
  const { typed, groups, selection } = grid
  const questions = isFrozen ? [] : askedIn(typed)
  const root = useRef<HTMLDivElement>(null)

  const focusHead = (selector: string): boolean => {
    const button = selection.grid.current?.closest('.tasks')?.querySelector<HTMLElement>(selector)
    button?.focus()
    // The browser does not scroll to a question that lies under the sticky head.
    button?.closest('.task-money')?.scrollIntoView({ block: 'center' })
    return button != null
  }
  const focusRow = (line: GridLine | undefined, column: CursorColumn = 'title'): boolean => {
    if (line) selection.moveTo({ ...line.place, column })
    return line !== undefined
  }
  // A line beyond the first page is not drawn yet.
  const focusListed = (index: number): boolean =>
    index >= 0 && (focusLine(root.current, index) || focusLine(root.current, 0))
  const focusNext = (): boolean => {
    const keys = new Set(questions.map(({ row }) => row))
    const asked = gridLinesOf(groups).filter(({ row }) => row && keys.has(row.key))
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
  const focusKey = (key: string): boolean => focusRow(gridLinesOf(groups).find(({ row }) => row?.key === key))
  const focusQuestion = (question: Question | undefined): boolean => {
    if (question === undefined) return false
    if (question.row !== null) return focusKey(question.row)
    const key = questionKey(question)
    return focusListed(listedLines(typed).findIndex((line) => line.questions.some((one) => one.key === key)))
  }
  const focusTarget = (target: TableTarget): boolean => {
    if (target.kind === 'question') return focusQuestion(target.question)
    if (target.kind === 'row') return focusKey(target.row)
    if (target.kind === 'cell') {
      const own = gridLinesOf(groups).filter(({ row }) => row?.block === target.block)
      return focusRow(own.find(({ row }) => row?.entry?.quote === target.quote) ?? own[0], target.column)
    }
    return target.kind === 'total' ? focusHead('.task-total button') : target.kind === 'next' && focusNext()
  }
  const goTo = (target: TableTarget): void => {
    if (!focusTarget(target) && !focusRow(gridLinesOf(groups)[0])) focusListed(0)
  }

  const request = useSyncExternalStore(tableTarget.subscribe, tableTarget.get)
  // A table that opens for a request waits until the dialog that sent it has given up the focus.
  const isDrawn = useDeferredValue(true, request === null)
  useEffect(() => {
    if (request === null || !isDrawn) return
    tableTarget.set(null)
    goTo(request)
  })
  return {
    notes: isFrozen ? NO_NOTES : questionNotes(typed),
    count: questions.length,
    goTo,
    goToSums: (sums) => focusQuestion(questions.find((one) => 'sum' in one && sums.includes(one.sum))),
    element: !isFrozen && <SumList {...{ grid, root, onGo }} />,
  }
}
