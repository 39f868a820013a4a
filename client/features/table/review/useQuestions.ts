import { type RefObject, useDeferredValue, useEffect, useSyncExternalStore } from 'react'
import type { BlockId } from '#shared/plan/ids.ts'
import type { Sum } from '#shared/plan/plan.ts'
import { isAskedInTable, type Question } from '#shared/questions/question.ts'
import { type TableTarget, tableTarget } from '../../check/tableTarget.ts'
import type { CursorColumn } from '../cursor.ts'
import type { GridContext } from '../gridContext.ts'
import { type GridLine, lineAt, gridLinesOf } from '../lines.ts'
import type { NotesByRow } from '../rowNotes.ts'
import { askedIn, questionKey, questionNotes } from './asked.ts'

export type Questions = {
  /** The rows' questions. */
  notes: NotesByRow
  count: number
  goTo: (target: TableTarget) => void
  /** Goes to the question about the first of these sums. False if there is none. */
  goToSums: (sums: readonly Sum[]) => boolean
}

const NO_NOTES: NotesByRow = new Map()

/** A note's first answer, or else its link to the text. */
const answerIn = (note: Element | undefined): HTMLElement | null | undefined =>
  note?.querySelector<HTMLElement>('p + button') ?? note?.querySelector<HTMLElement>('button')

const focusHead = (button: HTMLElement | null | undefined): boolean => {
  button?.focus()
  // The browser does not scroll to a question that lies under the sticky head.
  button?.closest('.task-money')?.scrollIntoView({ block: 'center' })
  return button != null
}

/** What the table asks, and the ways to it. A frozen plan asks nothing. */
export function useQuestions(
  grid: GridContext,
  root: RefObject<HTMLElement | null>,
  isFrozen: boolean,
  onGo: (block: BlockId) => void,
): Questions {
  const { typed, groups, selection } = grid
  const questions = isFrozen ? [] : askedIn(typed)

  const inTable = (selector: string): HTMLElement[] => [
    ...(root.current?.querySelectorAll<HTMLElement>(selector) ?? []),
  ]
  const focusRow = (line: GridLine | undefined, column: CursorColumn = 'title'): boolean => {
    if (line) selection.moveTo({ ...line.place, column })
    return line !== undefined
  }
  const focusNext = (): boolean => {
    const keys = new Set(questions.map(({ row }) => row))
    const asked = gridLinesOf(groups).filter(({ row }) => row && keys.has(row.key))
    const notes = inTable('.task-money.tone-warn')
    const inNotes = notes.findIndex((note) => note.contains(document.activeElement))
    const focusNote = (index: number): boolean => focusHead(answerIn(notes[index]))
    // The round goes through the rows and the notes above them. It leaves for the text once those are answered.
    if (inNotes >= 0) return focusNote(inNotes + 1) || focusRow(asked[0]) || focusNote(0)
    const from = (selection.cursor && lineAt(groups, selection.cursor)?.index) ?? -1
    return (
      focusRow(asked.find(({ index }) => index > from)) ||
      focusNote(0) ||
      focusRow(asked[0]) ||
      focusQuestion(questions[0])
    )
  }
  const focusKey = (key: string): boolean => focusRow(gridLinesOf(groups).find(({ row }) => row?.key === key))
  const focusQuestion = (question: Question | undefined): boolean => {
    if (question === undefined) return false
    if (question.row !== null) return focusKey(question.row)
    const note = inTable('.task-money').find(({ dataset }) => dataset['question'] === questionKey(question))
    if (!focusHead(answerIn(note))) onGo(question.block)
    return true
  }
  const focusTarget = (target: TableTarget): boolean => {
    if (target.kind === 'question') return focusQuestion(target.question)
    if (target.kind === 'row') return focusKey(target.row)
    if (target.kind === 'cell') {
      const own = gridLinesOf(groups).filter(({ row }) => row?.block === target.block)
      return focusRow(own.find(({ row }) => row?.entry?.quote === target.quote) ?? own[0], target.column)
    }
    return target.kind === 'total'
      ? focusHead(inTable('.task-total button')[0])
      : target.kind === 'next' && focusNext()
  }
  const goTo = (target: TableTarget): void => {
    if (!focusTarget(target)) focusRow(gridLinesOf(groups)[0])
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
    count: questions.filter(isAskedInTable).length,
    goTo,
    goToSums: (sums) => focusQuestion(questions.find((one) => 'sum' in one && sums.includes(one.sum))),
  }
}
