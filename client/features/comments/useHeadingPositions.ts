import type { Editor } from '@tiptap/core'
import { type RefObject, useEffect } from 'react'
import { NearBlocks } from './nearBlocks.ts'
import { monthKey } from './threadGroups.ts'

const HEADINGS = ':scope > :is(h1, h2, h3, h4, h5, .month-heading)'

/** The `data-heading` of a heading's button. A month's heading has no id, so it goes by the item below it. */
function keyOf(heading: Element): string {
  let block: Element | null = heading
  while (block !== null && !block.hasAttribute('data-id')) block = block.nextElementSibling
  const id = block?.getAttribute('data-id') ?? ''
  return block === heading ? id : monthKey(id)
}

/** The middle of a heading's first line in the viewport. */
function middleOf(heading: Element): number {
  const { paddingTop, lineHeight } = getComputedStyle(heading)
  return (
    heading.getBoundingClientRect().top + Number.parseFloat(paddingTop) + Number.parseFloat(lineHeight) / 2
  )
}

/** Places each child of `layer` beside the heading that its `data-heading` names. Returns the function that stops. */
function followHeadings(editor: Editor, layer: HTMLElement): () => void {
  let placed = [...layer.querySelectorAll<HTMLElement>('[data-heading]')]
  const buttons = new Map(placed.map((button) => [button.dataset['heading'], button]))
  const text = editor.view.dom
  const blocks = (): Element[] => [...text.querySelectorAll(HEADINGS)]
  const place = (): void => {
    // All reads come before the writes, for a single layout.
    const origin = layer.getBoundingClientRect().top
    const tops = new Map<HTMLElement, number>()
    for (const heading of headings.near) {
      const button = heading.isConnected && buttons.get(keyOf(heading))
      if (button) tops.set(button, middleOf(heading) - origin)
    }
    for (const button of placed) if (!tops.has(button)) button.removeAttribute('data-placed')
    for (const [button, top] of tops) {
      button.style.top = `${top}px`
      button.toggleAttribute('data-placed', true)
    }
    placed = [...tops.keys()]
  }
  const headings = new NearBlocks(editor, layer, { blocks, place })
  // The keyboard reaches buttons whose headings are far from the screen.
  const reveal = (): void => {
    const heading = blocks().find((one) => buttons.get(keyOf(one))?.contains(document.activeElement))
    if (heading === undefined || headings.near.has(heading)) return
    heading.scrollIntoView({ block: 'center' })
    headings.near.add(heading)
    place()
  }
  layer.addEventListener('focusin', reveal)
  return () => {
    layer.removeEventListener('focusin', reveal)
    headings.destroy()
  }
}

/** Keeps the buttons of `layer` level with their headings. `headings` changes with the buttons. */
export function useHeadingPositions(
  editor: Editor,
  layer: RefObject<HTMLElement | null>,
  headings: string,
): void {
  useEffect(() => {
    if (editor.isDestroyed || layer.current === null || headings === '') return undefined
    return followHeadings(editor, layer.current)
  }, [editor, layer, headings])
}
