/** Chips are plain elements whose words CSS renders, so they are never copied, searched or read back as text. */
import type { Block } from '#shared/plan/blocks/block.ts'
import { shortHashOf } from '#shared/plan/lib/hash.ts'
import { isTypedListLine, widthInLetters } from '../../editor/layout/listLine.ts'
import type { BlockChips } from '../../editor/readings/chipDecorations.ts'
import type { ChipAction, ChipLine, RowChip } from './chip.ts'

/** In Latin letters: two lines beside the chips. */
const MAX_WIDTH_BESIDE = 84
/** In Latin letters: three such slots fit into the narrowest column. */
const MAX_SHORT_SLOT = 8
const SLOTS = ['lead', 'owners', 'money', 'more'] as const

const actions = new WeakMap<EventTarget, ChipAction>()

export const actionOfChip = (target: EventTarget | null): ChipAction | undefined =>
  target === null ? undefined : actions.get(target)

function span(parent: HTMLElement, className: string): HTMLElement {
  const element = parent.appendChild(document.createElement('span'))
  element.className = className
  return element
}

function drawChip(parent: HTMLElement, { look, words, label, action, avatar }: RowChip): void {
  const element = span(parent, `row-chip chip-${look}`)
  element.title = label
  element.dataset['words'] = words
  if (avatar) {
    element.dataset['initial'] = avatar.initial
    element.style.setProperty('--avatar', avatar.colour)
  }
  actions.set(element, action)
}

function drawLines(element: HTMLElement, lines: readonly ChipLine[]): void {
  for (const { title, chips } of lines) {
    const line = span(element, 'chip-line')
    if (lines.length > 1) line.dataset['title'] = title
    // A cost and an income need the room of the other columns.
    const isCrowded = chips.filter(({ slot }) => slot === 'money').length > 1
    if (isCrowded) line.dataset['crowded'] = ''
    for (const name of SLOTS) {
      const own = chips.filter(({ slot }) => slot === name)
      const parent = name === 'more' ? line : span(line, `chips-${name}`)
      // A chip that may be cut short is a paint layer, which costs time on every key.
      const isShort = widthInLetters(own.map(({ words }) => words).join(' ')) <= MAX_SHORT_SLOT
      if (parent !== line && (isCrowded || !isShort)) parent.dataset['shrinks'] = ''
      for (const chip of own) drawChip(parent, chip)
    }
  }
}

function draw(lines: readonly ChipLine[]): HTMLElement {
  const element = document.createElement('span')
  element.className = 'row-chips'
  // The line menu has the same for a keyboard and a screen reader.
  element.setAttribute('aria-hidden', 'true')
  drawLines(element, lines)
  return element
}

function placeOf(block: Block, lines: readonly ChipLine[]): 'cell' | 'beside' | 'below' {
  if (block.cell) return 'cell'
  // Its comment button is in their column.
  if (block.kind === 'heading') return 'below'
  const isListed = block.list !== undefined || block.kind === 'goal' || block.kind === 'monthlyItem'
  const isShort = lines.length === 1 && widthInLetters(block.text) <= MAX_WIDTH_BESIDE
  return isListed || isShort || isTypedListLine(block) ? 'beside' : 'below'
}

export function blockChipsOf(block: Block, lines: readonly ChipLine[]): BlockChips {
  // A month's task with nothing else to show is not worth a line on a phone.
  const isBare =
    block.kind === 'monthlyItem' &&
    lines.length === 1 &&
    lines.every(({ chips }) => chips.some(({ look }) => look === 'kind'))
  const shown = lines.map(({ title, chips }) => ({ title: lines.length > 1 ? title : '', chips }))
  return {
    key: shortHashOf(JSON.stringify(shown)),
    attributes: {
      'data-chips': placeOf(block, lines),
      ...(isBare && { 'data-bare': '' }),
      ...(lines.length > 1 && { style: `--chip-lines: ${lines.length}` }),
    },
    draw: () => draw(shown),
  }
}
