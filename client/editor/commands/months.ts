/** Items that the author drags or pastes under another month's heading. */
import type { Node } from '@tiptap/pm/model'
import { Transform } from '@tiptap/pm/transform'
import { withoutFields } from '#shared/plan/fix.ts'
import { fixChanges, fixIn } from '#shared/plan/fixAttributes.ts'
import { langOf } from '#shared/plan/lang.ts'
import { editsOfMove } from '#shared/writing/setFields.ts'
import { inlineText } from './replaceText.ts'

/** The calendar months of an item, 1 to 12. */
export const monthsOf = (node: Node): number[] =>
  String(node.attrs['months'] ?? '')
    .split(',')
    .filter((part) => part !== '')
    .map(Number)

/** Copies an item for another heading, with that month as its time, and without its explicit number and old heading. */
export function withMonths(item: Node, months: readonly number[]): Node {
  const text = inlineText(item)
  const tr = new Transform(item)
  for (const { from, to, text: words } of editsOfMove(text, monthsOf(item), months, langOf([text]))) {
    const marks = to > from ? tr.doc.nodeAt(from)?.marks : tr.doc.resolve(from).marks()
    tr.replaceWith(from, to, words === '' ? [] : item.type.schema.text(words, marks))
  }
  const { attrs } = item
  const fix = Object.fromEntries(fixChanges(attrs, withoutFields(fixIn(attrs), ['months', 'part'])))
  const place = { number: attrs['number'] === '' ? '' : null, monthHeading: null, lead: null, tail: null }
  return item.type.create({ ...attrs, ...fix, ...place, months: months.join() }, tr.doc.content)
}
