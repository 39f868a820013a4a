import type { ResolvedPos } from '@tiptap/pm/model'
import { fieldsIn } from '#shared/plan/fields/fields.ts'
import { typedNumber } from '#shared/plan/numbering/numbering.ts'
import { NODES } from '#shared/text/schema.ts'
import { isListEntry, textMarker } from '../commands/listLines.ts'

/** A bracket, which may hold others, with the punctuation on both sides of it. */
const BRACKET =
  /^([。；;.，, ]{0,2})([（(【[](?:[^（(【[\]】)）\n]|[（(][^（()）\n]*[）)])*[\]】)）])[。；;.，,]?/u

/** The start of the bracket of fields that an offset is inside, or else the offset. */
function outOfFields(text: string, offset: number): number {
  for (const { index } of text.slice(0, offset).matchAll(/[（(【[]/gu)) {
    const bracket = BRACKET.exec(text.slice(index))?.[2] ?? ''
    if (index + bracket.length > offset && fieldsIn(bracket).length > 0) return index
  }
  return offset
}

/** Where Enter ends a line. The brackets around or just behind the cursor belong to the words before it, and stay with them. */
export function afterBrackets({ parent, parentOffset, pos }: ResolvedPos): number {
  if (parent.type.name === NODES.heading || parentOffset <= textMarker(parent).length) return pos
  const text = parent.textBetween(0, parent.content.size, undefined, '\n')
  let end = outOfFields(text, parentOffset)
  for (let match = BRACKET.exec(text.slice(end)); match; match = BRACKET.exec(text.slice(end))) {
    const [whole, lead = '', bracket = ''] = match
    // In prose, a bracket after a full stop may open the next paragraph. （2） opens the next line anywhere.
    const isAttached = isListEntry(parent) || !/[。；;.：:！？]\s*$/u.test(text.slice(0, end) + lead)
    if (fieldsIn(bracket).length === 0 && (!isAttached || typedNumber(bracket) !== null)) break
    end += whole.length
  }
  return pos + end - parentOffset
}
