import { type MouseEvent, useEffect, useRef, useState } from 'react'
import { useListener } from '../../lib/useListener.ts'
import { type Cursor, cursorAt, elementAt, focusCell, isDataCell, isSameCell, isTouch } from './cursor.ts'
import type { GridContext, GridHandlers } from './gridContext.ts'
import type { Activate } from './useRowActions.tsx'

/** These take their own clicks. */
const CONTROLS = 'button, a, select, label, input, .task-editor'

/** `activates` is true if releasing the button on the same cell opens it. */
type Press = { at: Cursor; activates: boolean; isDown: boolean; isSecond?: boolean }

/**
 * A press selects a cell and a drag a range. A click on the active cell, a double click or a tap opens it.
 * `opensAtOnce` names the cells that need only one click.
 */
export function useGridMouse(
  { selection, editor }: GridContext,
  activate: Activate,
  opensAtOnce: (at: Cursor) => boolean,
): GridHandlers {
  const press = useRef<Press | null>(null)
  // The first click may have moved the rows or the page, so a second one means the same cell wherever it lands.
  const onWindowMouse = (event: globalThis.MouseEvent): void => {
    const { type, detail, shiftKey } = event
    const last = press.current
    if (last === null) return
    if (type === 'mousedown') {
      const isSecond = detail === 2 && !shiftKey && !isTouch()
      press.current = isSecond ? { ...last, isSecond } : null
    } else last.isDown = false
    if (!press.current?.isSecond) return
    event.preventDefault()
    event.stopPropagation()
    if (type !== 'click') return
    press.current = null
    const cell = elementAt(selection.grid.current, last.at)
    if (cell) activate(last.at, cell)
  }
  useListener(['mousedown', 'mouseup', 'click'], onWindowMouse, { capture: true })
  return {
    onMouseDown: (event) => {
      const { target, shiftKey, button } = event
      const at = cursorAt(target)
      if (button !== 0 || !isDataCell(at) || !(target instanceof Element) || target.closest(CONTROLS)) return
      const wasActive = selection.hasFocus && selection.kind === 'cell' && isSameCell(at, selection.cursor)
      const activates = !shiftKey && (wasActive || isTouch() || opensAtOnce(at))
      press.current = { at, activates, isDown: true }
      if (isTouch()) return
      // A drag selects cells, not their text.
      event.preventDefault()
      const anchor = shiftKey && isDataCell(selection.cursor) ? selection.cursor : at
      // Leaving an open cell saves it, which must not happen while React commits.
      if (!isSameCell(anchor, cursorAt(document.activeElement)))
        focusCell(elementAt(selection.grid.current, anchor), false)
      if (shiftKey) return selection.extendTo(at)
      selection.clear()
      selection.moveTo(at, false)
    },
    onMouseOver: ({ target, buttons }) => {
      const at = press.current?.isDown && buttons === 1 ? cursorAt(target) : null
      if (!press.current || !isDataCell(at) || isSameCell(at, selection.corner)) return
      press.current.activates = false
      selection.extendTo(at)
    },
    onClick: (event) => {
      const { target, shiftKey } = event
      if (!(target instanceof HTMLElement)) return
      const box = target.closest('.task-select')?.querySelector('[data-cell=select]') ?? null
      const control = target.closest<HTMLElement>('button')
      const at = cursorAt(box ?? control)
      if (press.current?.activates && event.detail > 0) activate(press.current.at, target)
      else if (at && box && editor) {
        // The label's own click on the box would come after the rows have moved.
        if (target !== box) event.preventDefault()
        selection.toggle(at, shiftKey)
        if (target !== box) selection.moveTo(at, false)
      } else if (at && control) activate(at, control)
      // A screen reader clicks without a press.
      else if (event.detail === 0 && !target.closest(CONTROLS)) {
        const cell = cursorAt(target)
        if (cell) activate(cell, target)
      }
    },
  }
}

type Held<T> = { held: T | null; hold: (event: MouseEvent, value: T) => void; release: () => void }

/** Keeps a value from a press until its click, so that rows do not move away under the pointer. */
export function useHeld<T>(): Held<T> {
  const [held, setHeld] = useState<T | null>(null)
  const isHeld = held !== null
  useEffect(() => {
    if (!isHeld) return undefined
    let timer: ReturnType<typeof setTimeout> | undefined
    // Not every press ends in a click, and a drop must see the rows that it makes.
    const releaseSoon = (): void => {
      timer = setTimeout(() => setHeld(null))
    }
    const ends = ['mouseup', 'pointerup', 'dragstart', 'contextmenu', 'keydown']
    for (const name of ends) addEventListener(name, releaseSoon, true)
    return () => {
      clearTimeout(timer)
      for (const name of ends) removeEventListener(name, releaseSoon, true)
    }
  }, [isHeld])
  return {
    held,
    hold: ({ target, currentTarget, button }, value) => {
      // A popover's events arrive through a portal, and an open cell holds the rows itself.
      const isInside = target instanceof Element && currentTarget.contains(target)
      if (button === 0 && isInside && !target.closest('.task-editor')) setHeld(value)
    },
    release: () => setHeld(null),
  }
}
