import { type FocusEvent, type RefObject, useLayoutEffect, useRef, useState } from 'react'
import { type Cursor, cursorAt, elementAt, isSameCell } from './cursor.ts'
import type { ShownGroup } from './rows.ts'

export type GridCursor = {
  grid: RefObject<HTMLDivElement | null>
  /** Null in a table without groups. */
  cursor: Cursor | null
  hasFocus: boolean
  /** Focuses a cell once it is drawn. */
  moveTo: (cursor: Cursor, scrolls?: boolean) => void
  onFocus: (event: FocusEvent) => void
  onBlur: (event: FocusEvent) => void
}

/** A row that has changed its group takes the cursor along. One that is gone leaves it on a heading. */
function locate(groups: readonly ShownGroup[], wanted: Cursor | null): Cursor | null {
  const own = groups.find(({ key }) => key === wanted?.group)
  const holds = ({ rows }: ShownGroup): boolean => rows.some(({ key }) => key === wanted?.row)
  const group = own && (wanted?.row === '' || holds(own)) ? own : groups.find(holds)
  if (wanted && group) return { ...wanted, group: group.key }
  const first = own ?? groups[0]
  return first ? { group: first.key, row: '', column: 'title' } : null
}

/** The grid's current cell, which keeps the focus when its row is drawn anew. */
export function useCursor(groups: readonly ShownGroup[], initial: Cursor | null): GridCursor {
  const grid = useRef<HTMLDivElement>(null)
  const [wanted, setWanted] = useState(initial)
  const [hasFocus, setFocus] = useState(false)
  const request = useRef(initial && { scrolls: true })
  const cursor = locate(groups, wanted)
  useLayoutEffect(() => {
    const isLost = hasFocus && document.activeElement === document.body
    if (cursor !== null && (isLost || request.current)) {
      const cell = elementAt(grid.current, cursor)
      // Somebody else's edit does not scroll the table.
      if (!cell?.contains(document.activeElement)) cell?.focus({ preventScroll: !request.current?.scrolls })
    }
    request.current = null
  })
  return {
    grid,
    cursor,
    hasFocus,
    moveTo: (next, scrolls = true) => {
      request.current = { scrolls }
      setWanted({ ...next })
    },
    onFocus: ({ target, currentTarget }) => {
      const at = currentTarget.contains(target) ? cursorAt(target) : null
      setFocus(at !== null)
      if (at !== null && !isSameCell(at, wanted)) setWanted(at)
    },
    onBlur: ({ target, currentTarget, relatedTarget }) => {
      if (currentTarget.contains(relatedTarget)) return
      // Removing the focused element blurs it too, and so does another window.
      queueMicrotask(() => {
        if (target.isConnected && !currentTarget.contains(document.activeElement)) setFocus(false)
      })
    },
  }
}
