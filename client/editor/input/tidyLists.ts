/** After each of her edits, lists count on and each month has its heading once (RULES T2). */
import { isChangeOrigin } from '@tiptap/extension-collaboration'
import type { Node, Schema } from '@tiptap/pm/model'
import type { EditorState, Transaction } from '@tiptap/pm/state'
import type { Block } from '#shared/plan/blocks/block.ts'
import { keepNumbers } from '#shared/plan/numbering/keepNumbers.ts'
import { memoizeWeak } from '#shared/plan/lib/memoize.ts'
import { blockLabels, sameRun } from '#shared/plan/numbering/numbering.ts'
import { listMarker, paragraphNumber, renumbered } from '#shared/plan/numbering/paragraphNumbers.ts'
import { listLineOf, renumber } from '#shared/plan/numbering/renumber.ts'
import { inlineText, KEEPS_IDS } from '../commands/replaceText.ts'
import { type LabelledText, labelledTextOf } from '../readings/typedPlan.ts'
import { SUPPLIES_NUMBERS } from '../commands/listLines.ts'
import { pluginExtension } from '../pluginExtension.ts'

/** The entries that were alone, and so had no automatic number, until Enter gave them a 1. Alone again, they lose it. */
export const singlesOf = memoizeWeak((_schema: Schema) => new Set<unknown>())

const isAutomatic = (block?: Block): boolean => block?.number === null && block.kind !== 'heading'
const monthsOf = (block?: Block): string | undefined => block?.months?.join()

/** Calls `visit` for each item, with the item above it if that is of the same month and section. */
function mapItems(
  blocks: readonly Block[],
  visit: (item: Block, above: Block | undefined, index: number) => Block,
): Block[] {
  let last: Block | undefined
  return blocks.map((block, index) => {
    if (block.kind === 'heading') last = undefined
    if (!monthsOf(block)) return block
    return (last = visit(block, monthsOf(last) === monthsOf(block) ? last : undefined, index))
  })
}

/** A month's heading passes to the next item when the first one leaves, and a paragraph among the items repeats none. */
function withMonthHeadings(before: LabelledText, blocks: readonly Block[]): Block[] {
  const heads = new Map<unknown, Block | undefined>()
  mapItems(before.blocks, (item, above, index) => {
    heads.set(item.id, before.labels[index]?.monthHeading ? item : heads.get(above?.id))
    return item
  })
  const headed = new Set(blocks.map(({ id, monthHeading }) => monthHeading && id))
  return mapItems(blocks, (item, above, index) => {
    const [head, other] = [heads.get(item.id), heads.get(above?.id)]
    if (item.monthHeading || head?.id === item.id) return item
    // 3月上旬 and 3月下旬 are two headings of one month.
    if (
      head &&
      monthsOf(head) === monthsOf(item) &&
      (!above || (other && other !== head && !headed.has(head.id)))
    )
      return { ...item, monthHeading: head.monthHeading ?? null }
    return above && !sameRun(blocks[index - 1], item) ? { ...item, monthHeading: '' } : item
  })
}

/** The edit's text with its lists renumbered. A paragraph's new marker is given as its `number`. */
function withNumbers(
  before: LabelledText,
  blocks: readonly Block[],
  isSupplied: boolean,
  singles: Set<unknown>,
): Block[] {
  const labels = blockLabels(before.front, blocks)
  const old = new Map(
    before.blocks.map((block, at) => [block.id as unknown, listLineOf(block, before.labels[at])]),
  )
  const automatic = new Set(before.blocks.map((block) => isAutomatic(block) && block.id))
  const lines = blocks.map((block, at) => {
    const [line, was] = [listLineOf(block, labels[at]), old.get(block.id)]
    // A numbered line that became a heading with that number was never part of a list.
    if (block.level && was?.marker && was.marker === labels[at]?.number) old.set(block.id, line)
    if (!was || !automatic.has(block.id) || !isAutomatic(block)) return line
    // An automatic number is counted like any other, from what it showed.
    return was.marker && (line.marker || !singles.has(block.id)) ? { ...line, marker: was.marker } : line
  })
  const numbers = renumber([...old.values()], lines, ({ id, text }, isNewList) => {
    const was = old.get(id)
    return !isSupplied && (was ? was.marker !== text : isNewList)
  })
  const wanted = lines.map(({ marker }, at) => {
    const [number, value] = [paragraphNumber(marker), numbers.get(at)]
    return number && value !== undefined
      ? { number: value === number.value ? marker : renumbered(number, value) }
      : undefined
  })
  const stored = blocks.map((block, at) =>
    isAutomatic(block) || !wanted[at] || wanted[at].number === lines[at]?.marker
      ? block
      : { ...block, ...wanted[at] },
  )
  return keepNumbers(
    before.front,
    stored,
    wanted.map((one, at) => (isAutomatic(blocks[at]) ? one : undefined)),
  )
}

/** The transaction that tidies the lists of `after`, or null if they are tidy. */
export function tidyLists(before: EditorState, after: EditorState, isSupplied: boolean): Transaction | null {
  const [old, now] = [labelledTextOf(before), labelledTextOf(after)]
  if (!old || !now) return null
  const tidy = withNumbers(old, withMonthHeadings(old, now.blocks), isSupplied, singlesOf(after.schema))
  const changed = new Map(
    tidy.flatMap((block, at) => (block === now.blocks[at] ? [] : [[block.id as unknown, block]])),
  )
  const { tr } = after
  after.doc.forEach((node, offset) => {
    const block = changed.get(node.attrs['id'])
    if (!block) return
    const at = tr.mapping.map(offset)
    // An entry that is being typed has its number in its text, as a paragraph has.
    const typed = node.attrs['number'] || node.attrs['number'] === null ? '' : listMarker(block.text)
    if (typed && block.number)
      tr.replaceWith(at + 1, at + 1 + typed.length, after.schema.text(block.number, node.firstChild?.marks))
    for (const name of typed ? (['monthHeading'] as const) : (['monthHeading', 'number'] as const))
      if (block[name] !== undefined && block[name] !== node.attrs[name])
        tr.setNodeAttribute(at, name, block[name])
  })
  return tr.docChanged ? tr.setMeta(KEEPS_IDS, true) : null
}

/** Remote changes arrive tidy, and find-and-replace must change nothing else. */
const isExempt = (tr: Transaction): boolean => isChangeOrigin(tr) || tr.getMeta(KEEPS_IDS) === true

const hasSameLists = (before: Node, after: Node): boolean =>
  before.childCount === after.childCount &&
  before.children.every((node, index) => {
    const now = after.child(index)
    return (
      node === now || (node.sameMarkup(now) && listMarker(inlineText(node)) === listMarker(inlineText(now)))
    )
  })

export const TidyLists = pluginExtension('tidyLists', () => ({
  appendTransaction: (transactions, before, after) =>
    before.doc === after.doc || transactions.some(isExempt) || hasSameLists(before.doc, after.doc)
      ? null
      : tidyLists(
          before,
          after,
          transactions.some((tr) => tr.getMeta(SUPPLIES_NUMBERS)),
        ),
}))
