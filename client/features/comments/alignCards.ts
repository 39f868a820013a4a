/** A thread's position on screen, or null if it has none in the text. */
export type TopOf = (thread: string) => number | null

/** Pixels between cards (--gap). */
const GAP = 12
/** The panel is never left blank: a card that would show fewer pixels is pulled into view. */
const MIN_VISIBLE = 80

const itemsOf = (list: HTMLElement): HTMLElement[] => [...list.querySelectorAll<HTMLElement>(':scope > li')]

/** The index of the first thread at or below `height`, or else the last. `threads` must be in text order. */
export function firstBelow(threads: readonly { id: string }[], topOf: TopOf, height: number): number {
  let [low, high] = [0, threads.length - 1]
  while (low < high) {
    const middle = (low + high) >> 1
    if ((topOf(threads[middle]?.id ?? '') ?? Infinity) >= height) high = middle
    else low = middle + 1
  }
  return low
}

/** Spaces cards to match their anchors in the text. They stay in normal flow, so they cannot overlap. */
export function spaceCards(list: HTMLElement, text: Element, panel: Element, topOf: TopOf): void {
  // All reads come before the writes, for a single layout.
  const cards = itemsOf(list).map((item) => ({
    item,
    top: topOf(item.dataset['id'] ?? ''),
    height: item.offsetHeight,
  }))
  const maxSpace = panel.clientHeight
  let nextTop = list.getBoundingClientRect().top + panel.scrollTop - text.scrollTop
  for (const { item, top, height } of cards) {
    const space = Math.max(0, (top ?? nextTop) - nextTop)
    item.style.setProperty('--space', `${Math.min(space, maxSpace)}px`)
    nextTop += space + height + GAP
  }
}

/** Scrolls the panel to align a card with its anchor. With `keepVisible`, the card stays fully in view. */
export function scrollCardToAnchor(
  list: HTMLElement,
  panel: Element,
  thread: string,
  top: number | null,
  keepVisible: boolean,
): void {
  const item = itemsOf(list).find(({ dataset }) => dataset['id'] === thread)
  if (item === undefined) return
  if (top !== null) panel.scrollBy(0, item.getBoundingClientRect().top - top)
  const view = panel.getBoundingClientRect()
  if (keepVisible || top === null || top < view.top || top > view.bottom - MIN_VISIBLE)
    item.scrollIntoView({ block: 'nearest' })
}
