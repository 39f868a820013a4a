import type { Editor } from '@tiptap/core'
import { flushSync } from 'react-dom'
import type { ResolvedAnchor } from '#shared/text/anchors.ts'
import { blockElementAt, topOf } from '../../../editor/comments/placeOnScreen.ts'
import { isLong } from '../../../editor/layout/longText.ts'
import { NearBlocks } from '../nearBlocks.ts'
import { arrangeCards, type CardPosition, type CardSize } from './arrangeCards.ts'
import type { Card } from './useCards.ts'

/** Of more cards than this, only those near the screen are drawn. */
const MAX_DRAWN = 100
/** For a card that has not been drawn yet, in pixels. */
const ESTIMATED_HEIGHT = 60
/** A card's padding, so that its first line meets the passage's. */
const RAISE = 6

/** The cards to draw, each with those that are folded below it. */
export type Drawn = ReadonlyMap<string, readonly string[]>

/** The field that is being written in, with its top in the scrolled content and in the viewport. */
type Held = { field: Element; inContent: number; onScreen: number }

/** Measures passages and cards, and moves the cards. It writes to their style, so that a moving text renders no React. */
export class MarginLayout {
  private readonly editor: Editor
  private readonly layer: HTMLElement
  private readonly scroller: Element
  private readonly onDrawn: (drawn: Drawn) => void
  private readonly blocks: NearBlocks
  private readonly sizes = new ResizeObserver(() => this.placeIfResized())
  private readonly shortHeights = new Map<string, number>()
  private cards: readonly Card[] = []
  /** Those that are laid out. */
  private nearCards: readonly Card[] = []
  /** The height of each drawn card when it was placed. */
  private readonly heights = new WeakMap<Element, number>()
  private chosen: string | null = null
  private elements = new Map<string, HTMLElement>()
  /** By block id. */
  private passages = new Map<string, Element | null>()
  /** Valid until the text moves. */
  private levels = new WeakMap<ResolvedAnchor, number | null>()
  /** A card stays here when its words are deleted. */
  private lastLevels = new Map<string, number>()
  private held: Held | null = null
  /** How far the chosen card is off its level, because the text could not scroll to hold it still. */
  private offset = 0
  private positions: readonly CardPosition[] = []
  private drawnKey = ''

  constructor(editor: Editor, layer: HTMLElement, onDrawn: (drawn: Drawn) => void) {
    this.editor = editor
    this.layer = layer
    this.scroller = layer.closest('.plan-main') ?? layer
    this.onDrawn = onDrawn
    this.blocks = new NearBlocks(editor, layer, {
      blocks: () => this.findPassages(),
      place: (hasMoved) => {
        this.findNearCards()
        if (hasMoved) this.place(true)
        // Otherwise a frame is painted before the cards that come into view are drawn, and another after.
        else flushSync(() => this.place())
      },
    })
    this.scroller.addEventListener('scroll', this.onWriting, { passive: true })
    layer.addEventListener('focusin', this.onWriting)
  }

  /** For after each render. */
  update(cards: readonly Card[], chosen: string | null): void {
    if (this.editor.isDestroyed) return
    if (chosen !== this.chosen) this.offset = 0
    this.chosen = chosen
    const isNew = cards !== this.cards
    if (isNew) {
      this.cards = cards
      this.blocks.observe()
      this.findNearCards()
    }
    const before = new Set(this.elements.values())
    const elements = [...this.layer.querySelectorAll<HTMLElement>('[data-card]')]
    this.elements = new Map(elements.map((element) => [element.dataset['card'] ?? '', element]))
    for (const element of elements) if (!before.delete(element)) this.sizes.observe(element)
    for (const element of before) this.sizes.unobserve(element)
    if (isNew) this.place()
    else this.placeIfResized()
  }

  destroy(): void {
    this.blocks.destroy()
    this.sizes.disconnect()
    this.scroller.removeEventListener('scroll', this.onWriting)
    this.layer.removeEventListener('focusin', this.onWriting)
  }

  private readonly onWriting = (): void => {
    if (this.field() === null) this.held = null
    else this.place(true)
  }

  private field(): Element | null {
    return this.elements.get(this.chosen ?? '')?.querySelector('textarea:focus') ?? null
  }

  private drawsAll(): boolean {
    return this.cards.length <= MAX_DRAWN && !isLong(this.editor.state.doc.childCount)
  }

  private findPassages(): Element[] {
    this.passages = new Map()
    for (const { place } of this.drawsAll() ? [] : this.cards)
      if (place !== undefined && !this.passages.has(place.block))
        this.passages.set(place.block, blockElementAt(this.editor.view, place))
    return [...this.passages.values()].filter((element) => element !== null)
  }

  private findNearCards(): void {
    const isNear = ({ place, isOpen }: Card): boolean => {
      const passage = place && this.passages.get(place.block)
      return isOpen || (passage ? this.blocks.near.has(passage) : false)
    }
    this.nearCards = this.drawsAll() ? this.cards : this.cards.filter(isNear)
  }

  private placeIfResized(): void {
    if ([...this.elements.values()].some((one) => one.offsetHeight !== this.heights.get(one))) this.place()
  }

  private measure(place: ResolvedAnchor | undefined, origin: number): number | null {
    const top = topOf(this.editor.view, place)
    return top === null ? null : Math.round(top - origin) - RAISE
  }

  /** Places are in the text's order, so those after the first on a block's last commented line need no measuring. */
  private findLevels(origin: number): void {
    const places = this.nearCards.flatMap(({ place }) => (place && !this.levels.has(place) ? [place] : []))
    for (const inBlock of Map.groupBy(places, ({ block }) => block).values()) {
      const lowest = inBlock.length > 2 ? this.measure(inBlock.at(-1), origin) : null
      let level: number | null = null
      for (const place of inBlock) {
        if (level === null || level !== lowest) level = this.measure(place, origin)
        this.levels.set(place, level)
      }
    }
  }

  private levelOf({ id, place, isOpen }: Card, origin: number): number | undefined {
    const level = place && this.levels.get(place)
    if (typeof level === 'number' || !isOpen) return level ?? undefined
    // A card without a passage appears where the user is looking.
    const { top, height } = this.scroller.getBoundingClientRect()
    return this.lastLevels.get(id) ?? (id === this.chosen ? top + height / 8 - origin : undefined)
  }

  /** Scrolls by as much as a colleague's edit or reply would move the field that is being written in. */
  private holdField({ id, level }: CardSize, origin: number): void {
    const { scroller, held } = this
    const [field, card] = [this.field(), this.elements.get(id)]
    if (!card?.querySelector('textarea')) this.offset = 0
    this.held = null
    if (field === null || card === undefined) return
    const { scrollTop } = scroller
    const inCard = field.getBoundingClientRect().top - card.getBoundingClientRect().top
    const inContent = scrollTop + origin + level + inCard
    if (held?.field === field && Math.abs(inContent - held.inContent) >= 1) {
      scroller.scrollTop = inContent - held.onScreen
      this.offset = held.onScreen - (inContent - scroller.scrollTop)
    }
    this.held = { field, inContent, onScreen: inContent - scroller.scrollTop + this.offset }
  }

  private place(hasMoved = false): void {
    if (hasMoved) this.levels = new WeakMap()
    if (this.editor.isDestroyed || this.layer.offsetParent === null) return
    // All reads come before the writes, for a single layout.
    const origin = this.layer.getBoundingClientRect().top
    for (const element of this.elements.values()) this.heights.set(element, element.offsetHeight)
    this.findLevels(origin)
    const sizes: CardSize[] = []
    for (const card of this.nearCards) {
      const { id, isOpen } = card
      const level = this.levelOf(card, origin)
      if (level === undefined) continue
      const height = this.elements.get(id)?.offsetHeight
      if (height !== undefined && !isOpen) this.shortHeights.set(id, height)
      const shortHeight = this.shortHeights.get(id) ?? ESTIMATED_HEIGHT
      sizes.push({ id, level, isOpen, shortHeight, height: height ?? shortHeight })
    }
    this.lastLevels = new Map(sizes.filter(({ isOpen }) => isOpen).map(({ id, level }) => [id, level]))
    const chosen = sizes.find(({ id }) => id === this.chosen)
    if (chosen !== undefined) {
      this.holdField(chosen, origin)
      chosen.level += this.offset
    }
    const positions = arrangeCards(sizes, this.chosen, this.positions)
    this.positions = positions
    for (const { id, top } of positions) this.elements.get(id)?.style.setProperty('margin-top', `${top}px`)
    const key = positions.map(({ id, folded }) => [id, folded[0], folded.length]).join()
    if (key === this.drawnKey) return
    this.drawnKey = key
    this.onDrawn(new Map(positions.map(({ id, folded }) => [id, folded])))
  }
}
