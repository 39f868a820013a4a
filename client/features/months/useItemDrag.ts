import { type PointerEvent, useCallback, useEffect, useState } from 'react'
import type { MonthlyItem } from '#shared/plan/plan.ts'

/** Marks a drop target. Its value is the month, or '' for no month. */
export const DROP = 'data-drop-month'

export type ItemDrag = {
  /** The dragged item and the month under the pointer. */
  dragging: { item: MonthlyItem; over: string | null } | null
  /** For the handle's onPointerDown. */
  start: (event: PointerEvent<HTMLElement>, item: MonthlyItem) => void
}

/** Drags an item to a month by pointer. Escape, or dropping outside a month, cancels. */
export function useItemDrag(onDrop: (item: MonthlyItem, month: number | null) => void): ItemDrag {
  const [dragging, setDragging] = useState<ItemDrag['dragging']>(null)
  const start = useCallback<ItemDrag['start']>((event, item) => {
    if (event.button !== 0) return
    event.preventDefault()
    setDragging({ item, over: null })
  }, [])
  useEffect(() => {
    if (dragging === null) return undefined
    const move = (event: globalThis.PointerEvent): void => {
      const target = document.elementFromPoint(event.clientX, event.clientY)?.closest(`[${DROP}]`) ?? null
      // Scroll partly hidden months into view, so that a drag can reach those off screen.
      target?.scrollIntoView({ block: 'nearest' })
      const over = target?.getAttribute(DROP) ?? null
      if (over !== dragging.over) setDragging({ item: dragging.item, over })
    }
    const end = (): void => {
      setDragging(null)
      if (dragging.over !== null) onDrop(dragging.item, dragging.over === '' ? null : Number(dragging.over))
    }
    const cancel = (): void => setDragging(null)
    const key = (event: KeyboardEvent): void => {
      if (event.key === 'Escape') cancel()
    }
    window.addEventListener('pointermove', move)
    window.addEventListener('pointerup', end)
    window.addEventListener('pointercancel', cancel)
    window.addEventListener('keydown', key)
    return () => {
      window.removeEventListener('pointermove', move)
      window.removeEventListener('pointerup', end)
      window.removeEventListener('pointercancel', cancel)
      window.removeEventListener('keydown', key)
    }
  }, [dragging, onDrop])
  return { dragging, start }
}
