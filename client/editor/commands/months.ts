/** Items that come under another month's heading: she drags or pastes them, or retypes the heading. */
import type { Node } from '@tiptap/pm/model'
import { Transform } from '@tiptap/pm/transform'
import { packCorrections, removalOf } from '#shared/plan/decisions/correction.ts'
import { langOf } from '#shared/plan/blocks/lang.ts'
import { correctionsOf } from '#shared/reading/reader/entries.ts'
import type { TextEdit } from '#shared/text/punctuation.ts'
import { editsOfMove } from '#shared/writing/entries/setFields.ts'
import { inlineText } from './replaceText.ts'

/** The calendar months of an item, 1 to 12. */
export const itemMonths = (node: Node): number[] =>
  String(node.attrs['months'] ?? '')
    .split(',')
    .filter((part) => part !== '')
    .map(Number)

/** The edits of an item's words, and the attributes, that make these months its time. */
export function changeOfMonths(
  item: Node,
  months: readonly number[],
): { edits: TextEdit[]; attrs: Record<string, unknown> } {
  const text = inlineText(item)
  const times = correctionsOf(packCorrections(item.attrs)).filter(({ field }) => field === 'due')
  return {
    edits: editsOfMove(text, itemMonths(item), months, langOf([text])),
    attrs: { ...removalOf(times), months: months.join() },
  }
}

/** Copies an item for another heading, with that month as its time, and without its explicit number and old heading. */
export function withMonths(item: Node, months: readonly number[]): Node {
  const { edits, attrs } = changeOfMonths(item, months)
  const tr = new Transform(item)
  for (const { from, to, text: words } of edits) {
    const marks = to > from ? tr.doc.nodeAt(from)?.marks : tr.doc.resolve(from).marks()
    tr.replaceWith(from, to, words === '' ? [] : item.type.schema.text(words, marks))
  }
  const place = {
    number: item.attrs['number'] === '' ? '' : null,
    monthHeading: null,
    lead: null,
    tail: null,
  }
  return item.type.create({ ...item.attrs, ...attrs, ...place }, tr.doc.content)
}
