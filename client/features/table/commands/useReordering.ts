import { type DragEvent, useRef } from 'react'
import type { Reorder } from '#shared/writing/operations.ts'
import { useMessages } from '../../../i18n/messages.ts'
import type { GridContext, GridHandlers } from '../gridContext.ts'
import { type GridLine, lineAt } from '../lines.ts'
import type { ShownGroup, ShownRow } from '../rows.ts'
import { commandWords } from './messages.ts'
import { Refused, rowRefOf, type RunCommand } from './runCommand.ts'

type Target = { place: Reorder['place']; other: ShownRow }
type Dragged = { group: string; rows: readonly ShownRow[] }

export type Reordering = {
  /** Moves rows of a group up (-1) or down (1) past their neighbour. */
  shift: (group: ShownGroup, rows: readonly ShownRow[], step: -1 | 1) => void
  dragging: GridHandlers
}

/** Reorders the rows of one group, by a key, a menu or a row's grip. */
export function useReordering({ groups, selection }: GridContext, run: RunCommand): Reordering {
  const words = useMessages(commandWords)
  const dragged = useRef<Dragged | null>(null)
  const marked = useRef<HTMLElement | null>(null)

  const move = ({ group, rows }: Dragged, { place, other }: Target): void =>
    run(({ latest, commit }) => {
      const [anchor = other, ...moved] = latest([other, ...rows])
      const after = commit(
        (place === 'before' ? moved : moved.toReversed()).map((row) => ({
          title: row.cells.title,
          operation: { type: 'reorder', entry: rowRefOf(row), place, other: rowRefOf(anchor) },
        })),
      )
      const line = lineAt(after.groups, { group, row: rows[0]?.id ?? '' })
      if (!line?.row) return ''
      const { kind, cursor, moveTo } = after.selection
      if (kind === 'cell') moveTo({ ...line.place, column: cursor?.row ? cursor.column : 'title' })
      const all = line.group.rows
      return words.moved(line.row.cells.title, all.indexOf(line.row) + 1, all.length)
    })

  const shift: Reordering['shift'] = (group, rows, step) => {
    const ids = new Set(rows.map(({ id }) => id))
    const places = group.rows.flatMap(({ id }, at) => (ids.has(id) ? at : []))
    const other = group.rows[(places.at(step < 0 ? 0 : -1) ?? NaN) + step]
    if (other && places.length === rows.length)
      return move({ group: group.key, rows }, { place: step < 0 ? 'before' : 'after', other })
    run(() => {
      if (places.length < rows.length) throw new Refused(words.oneGroup)
      return words.atEdge
    })
  }

  const lineUnder = ({ target }: DragEvent): (GridLine & { element: HTMLElement }) | undefined => {
    const element = target instanceof Element ? target.closest<HTMLElement>('.task-row') : null
    const group = element?.closest<HTMLElement>('[data-group]')?.dataset['group'] ?? ''
    const line = element && lineAt(groups, { group, row: element.dataset['row'] ?? '' })
    return line ? { ...line, element } : undefined
  }
  /** Draws the line at which the dragged rows would land, without rendering the rows again. */
  const markTarget = (event: DragEvent | null): Target | null => {
    marked.current?.removeAttribute('data-drop')
    const line = event && lineUnder(event)
    const own = dragged.current
    if (!line?.row || line.group.key !== own?.group || own.rows.some(({ id }) => id === line.place.row))
      return null
    const { top, height } = line.element.getBoundingClientRect()
    const place = (event?.clientY ?? 0) < top + height / 2 ? 'before' : 'after'
    marked.current = line.element
    line.element.setAttribute('data-drop', place)
    return { place, other: line.row }
  }
  const accept = (event: DragEvent): void => {
    if (markTarget(event)) event.preventDefault()
  }

  const dragging: GridHandlers = {
    onDragStart: (event) => {
      const line = lineUnder(event)
      if (!line?.row || !(event.target instanceof Element) || !event.target.matches('.task-grip')) return
      const selected = new Set(selection.rows.includes(line.row) ? selection.rows : [line.row])
      dragged.current = { group: line.group.key, rows: line.group.rows.filter((row) => selected.has(row)) }
      event.dataTransfer.effectAllowed = 'move'
      // Firefox starts no drag without data, and text could be dropped into the plan.
      event.dataTransfer.setData('application/x-gongni-row', line.row.id)
      event.dataTransfer.setDragImage(line.element, 0, 0)
    },
    // The browser cancels a drop unless the last of these two events was accepted.
    onDragEnter: accept,
    onDragOver: accept,
    onDragLeave: () => markTarget(null),
    onDrop: (event) => {
      const target = markTarget(event)
      markTarget(null)
      if (target === null || dragged.current === null) return
      event.preventDefault()
      move(dragged.current, target)
    },
    onDragEnd: () => {
      markTarget(null)
      dragged.current = null
    },
  }
  return { shift, dragging }
}
