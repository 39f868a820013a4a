import type { Editor } from '@tiptap/core'
import { useEffect, useState } from 'react'
import { BlockId } from '#shared/plan/ids.ts'
import { countLeading } from '#shared/plan/lib/countLeading.ts'
import type { Plan } from '#shared/plan/plan.ts'

/** A section is active once its heading is within this fraction of the viewport. */
const ACTIVE_FRACTION = 0.3

type Heading = { block: BlockId; position: number }

/** The current positions of these headings, skipping deleted ones and those without an id. */
function currentHeadings(editor: Editor, blocks: ReadonlyMap<unknown, BlockId>): Heading[] {
  const headings: Heading[] = []
  editor.state.doc.forEach((node, position) => {
    const block = blocks.get(node.attrs['id'])
    if (block !== undefined) headings.push({ block, position })
  })
  return headings
}

/**
 * Scroll spy: the last section whose heading has reached the upper viewport. The first at the top, the last at the
 * bottom, null without headings.
 */
export function useActiveSection(editor: Editor | null, plan: Plan | null): BlockId | null {
  const [active, setActive] = useState<BlockId | null>(null)
  const sections = plan === null ? '' : plan.sections.map(({ block }) => block).join(' ')

  useEffect(() => {
    if (editor === null || editor.isDestroyed) return undefined
    const scroller = editor.view.dom.closest('.plan-main')
    if (!(scroller instanceof HTMLElement)) return undefined
    const blocks = new Map<unknown, BlockId>(
      sections.split(' ').flatMap((id) => {
        const { data } = BlockId.safeParse(id)
        return data === undefined ? [] : [[id, data] as const]
      }),
    )
    let frame = 0
    const topOf = ({ position }: Heading): number => {
      const element = editor.view.nodeDOM(position)
      return element instanceof HTMLElement ? element.getBoundingClientRect().top : Number.POSITIVE_INFINITY
    }
    const update = (): void => {
      if (editor.isDestroyed) return
      const { top, height } = scroller.getBoundingClientRect()
      const isEnd = scroller.scrollTop > 0 && scroller.scrollTop + height >= scroller.scrollHeight - 2
      const line = isEnd ? top + height : top + height * ACTIVE_FRACTION
      const headings = currentHeadings(editor, blocks)
      const reached = scroller.scrollTop > 0 ? countLeading(headings, (one) => topOf(one) <= line) : 0
      setActive(headings[Math.max(0, reached - 1)]?.block ?? null)
    }
    const scheduleUpdate = (): void => {
      cancelAnimationFrame(frame)
      frame = requestAnimationFrame(update)
    }
    scheduleUpdate()
    scroller.addEventListener('scroll', scheduleUpdate, { passive: true })
    addEventListener('resize', scheduleUpdate)
    return () => {
      cancelAnimationFrame(frame)
      scroller.removeEventListener('scroll', scheduleUpdate)
      removeEventListener('resize', scheduleUpdate)
    }
  }, [editor, sections])

  return active
}
