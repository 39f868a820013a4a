/** Finds the blocks that the user sees, without measuring the rest of the text. */

const BLOCK = '.tiptap [data-id]'
/** Points of the screen at which a block is looked for. Some fall between blocks, or outside the text. */
const SAMPLES = 8

export function isOnScreen(element: Element, screen: DOMRect): boolean {
  const { top, bottom } = element.getBoundingClientRect()
  return bottom > screen.top && top < screen.bottom
}

function hitBlock(text: Element, screen: DOMRect): Element | null {
  const { left, width } = text.getBoundingClientRect()
  for (let index = 0.5; index < SAMPLES; index++) {
    const hits = document.elementsFromPoint(left + width / 2, screen.top + (screen.height * index) / SAMPLES)
    const block = hits.find((hit) => text.contains(hit))?.closest(BLOCK)
    if (block) return block
  }
  return null
}

/** The blocks before or after `start`, nearest first, up to the screen's edge. */
function* neighbours(
  text: Element,
  screen: DOMRect,
  start: Element,
  step: 'previousNode' | 'nextNode',
): Generator<Element> {
  const walker = document.createTreeWalker(text, NodeFilter.SHOW_ELEMENT)
  walker.currentNode = start
  for (let node = walker[step](); node instanceof Element; node = walker[step]()) {
    if (!node.hasAttribute('data-id')) continue
    if (!isOnScreen(node, screen)) return
    yield node
  }
}

/** In the text's order. `known` is any one of them, and saves a hit test, which costs more than all else in a scroll. */
export function blocksOnScreen(text: Element, screen: DOMRect, known?: Element): Element[] {
  const start = known ?? hitBlock(text, screen)
  if (start === null) return []
  const before = [...neighbours(text, screen, start, 'previousNode')]
  return [...before.toReversed(), start, ...neighbours(text, screen, start, 'nextNode')]
}
