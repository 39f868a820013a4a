/**
 * Where the margin's cards stand, in pixels from the top of the sheet.
 *
 * 1. A card stands level with its passage, or else below the card before it.
 * 2. Where that would push a card more than `MAX_DRIFT` away, those that do not fit are folded behind a button.
 * 3. The chosen card is level, and pushes the others up and down.
 */
import { splitRuns } from '#shared/plan/lib/splitRuns.ts'

export const GAP = 8
/** The height of the button for folded cards. */
export const MORE_HEIGHT = 30
/** A card further down would not share a small screen with its passage. */
export const MAX_DRIFT = 400
/** A crowded stretch of this height shows at least one card. */
const STRETCH = 140

export type CardSize = {
  id: string
  /** The top at which it is level with its passage. */
  level: number
  height: number
  /** Folding goes by this, so that choosing a card folds no other. */
  shortHeight: number
  /** It is chosen or has unsent words, and is never folded. */
  isOpen: boolean
}

/** `folded` are the cards behind the button below it. */
export type CardPosition = {
  id: string
  top: number
  height: number
  folded: string[]
  startsStretch: boolean
}

/** Whether the cards that touch each other from `start` on would drift too far. `floor` is where there is room. */
function isCrowded(cards: readonly CardSize[], start: number, floor: number): boolean {
  let top = Math.max(floor, cards[start]?.level ?? 0)
  for (let at = start, card = cards[at]; card !== undefined && card.level <= top; card = cards[++at]) {
    if (top - card.level > MAX_DRIFT) return true
    top += card.shortHeight + GAP
  }
  return false
}

/** A stretch keeps its first card, so that a new line above it or a scroll does not fold other cards. */
const stretchesOf = (cards: readonly CardSize[], starts: ReadonlySet<string>): CardSize[][] =>
  splitRuns(
    cards,
    ({ id, level }, _, first) => level - first.level < STRETCH && (level <= first.level || !starts.has(id)),
  )

function fold(cards: readonly CardSize[], starts: ReadonlySet<string>): CardPosition[] {
  const shown: CardPosition[] = []
  let floor = -Infinity
  let start = 0
  for (const stretch of stretchesOf(cards, starts)) {
    const mayFold = stretch.some((_, at) => isCrowded(cards, start + at, floor))
    start += stretch.length
    const end = (cards[start]?.level ?? Infinity) - MORE_HEIGHT - GAP
    let isFull = false
    for (const [at, { id, level, height, shortHeight, isOpen }] of stretch.entries()) {
      const top = Math.max(floor, level)
      isFull ||= mayFold && (top - level > MAX_DRIFT || (at > 0 && top + shortHeight > end))
      if (!isFull) floor = top + shortHeight + GAP
      if (!isFull || isOpen) shown.push({ id, top: level, height, folded: [], startsStretch: at === 0 })
      else if (shown.at(-1)?.folded.push(id) === 1) floor += MORE_HEIGHT
    }
  }
  return shown
}

const roomFor = ({ height, folded }: CardPosition): number =>
  height + GAP + (folded.length > 0 ? MORE_HEIGHT : 0)

/** The cards to show, from the top down. Cards on one line keep their order. `before` is the last result. */
export function arrangeCards(
  cards: readonly CardSize[],
  chosen: string | null,
  before: readonly CardPosition[] = [],
): CardPosition[] {
  // The first card is first only because those above it were too far from the screen.
  const starts = new Set(before.slice(1).flatMap(({ id, startsStretch }) => (startsStretch ? [id] : [])))
  const shown = fold(
    cards.toSorted((a, b) => a.level - b.level),
    starts,
  )
  let floor = -Infinity
  for (const card of shown) {
    if (card.id !== chosen) card.top = Math.max(card.top, floor)
    floor = card.top + roomFor(card)
  }
  let ceiling = Infinity
  for (const card of shown.toReversed()) {
    if (card.id !== chosen) card.top = Math.min(card.top, ceiling - roomFor(card))
    ceiling = card.top
  }
  return shown
}
