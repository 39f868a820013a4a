import type { Editor } from '@tiptap/core'
import { useEffect, useState } from 'react'
import type { BlockId } from '#shared/plan/ids.ts'
import { lazyDialog } from '../../ui/lazyDialog.tsx'
import { MONTH_HEADING_CLICK } from '../../editor/readings/monthHeading.ts'

const HeadingPopover = lazyDialog(() => import('./HeadingPopover.tsx'))

/** Opens the month picker when a month heading is clicked. */
export function MonthHeadingPicker({ editor }: { editor: Editor }) {
  const [target, setTarget] = useState<{ block: BlockId; anchor: HTMLElement } | null>(null)
  useEffect(() => {
    const open = (event: Event): void => {
      if (event instanceof CustomEvent && event.target instanceof HTMLElement)
        setTarget({ block: event.detail as BlockId, anchor: event.target })
    }
    document.addEventListener(MONTH_HEADING_CLICK, open)
    return () => document.removeEventListener(MONTH_HEADING_CLICK, open)
  }, [])
  return (
    target && (
      <HeadingPopover key={target.block} editor={editor} {...target} onClose={() => setTarget(null)} />
    )
  )
}
