/** A line of a list is a goal or an item, whose marker is an attribute, or a paragraph that starts with its marker. */
import { type Attrs, Fragment, type Node } from '@tiptap/pm/model'
import type { Transaction } from '@tiptap/pm/state'
import { listMarker } from '#shared/plan/numbering/paragraphNumbers.ts'
import { NODES } from '#shared/text/schema.ts'
import { inlineText } from './replaceText.ts'
import { newBlockId } from '../schema/ids.ts'

export const isParagraph = (node?: Node | null): boolean => node?.type.name === NODES.paragraph
export const isItem = (node?: Node | null): boolean => node?.type.name === NODES.monthlyItem
export const isListEntry = (node?: Node | null): boolean => isItem(node) || node?.type.name === NODES.goal

/** The number or dash in a paragraph's text. */
export const textMarker = (node: Node): string => (isParagraph(node) ? listMarker(inlineText(node)) : '')

export const isListNode = (node?: Node | null): boolean =>
  Boolean(node && (isListEntry(node) || textMarker(node)))

/** The line with another marker; null is an entry's automatic number. `words` replace its own. */
export function withMarker(
  node: Node,
  marker: string | null,
  words = node.content.cut(textMarker(node).length),
  attrs: Attrs = node.attrs,
): Node {
  const { type } = node
  const start = isParagraph(node) && marker ? type.schema.text(marker, node.firstChild?.marks) : null
  return type.create({ ...attrs, number: marker }, Fragment.from(start).append(words))
}

/** The marker as it is stored. */
export const markerOf = (node: Node): string | null =>
  isParagraph(node) ? textMarker(node) : (node.attrs['number'] as string | null)

/** A new line with the kind, month and layout of `node`. */
export function lineLike(node: Node, marker: string | null, words = Fragment.empty): Node {
  const { months, textAlign, indent } = node.attrs
  // In a paragraph, a hyphen without a space is a marker only before a letter.
  return withMarker(node, marker === '-' && isParagraph(node) ? '- ' : marker, words, {
    id: newBlockId(),
    months,
    textAlign,
    indent,
  })
}

/** What belongs to the first place of a month or a page, and not to the line that stands there. */
export const PLACE = ['monthHeading', 'page', 'lead'] as const

/** Inserts lines above the one at `start`. The first of them takes its month heading and its page break. */
export function insertAbove(tr: Transaction, start: number, lines: readonly Node[]): void {
  const attrs = tr.doc.nodeAt(start)?.attrs ?? {}
  const names = PLACE.filter((name) => attrs[name] !== undefined && attrs[name] !== null)
  for (const name of names) tr.setNodeAttribute(start, name, null)
  tr.insert(start, lines)
  for (const name of names) tr.setNodeAttribute(start, name, attrs[name])
}

/** Marks a transaction whose numbers come from a command, so that none is taken for a number that she typed. */
export const SUPPLIES_NUMBERS = 'suppliesNumbers'
