import { Decoration } from '@tiptap/pm/view'
import { tailsIn } from '#shared/plan/fields/fields.ts'
import type { Span } from '#shared/reading/reader/text.ts'

/** The brackets after a sentence that hold only labelled fields. Any other words in them are in no chip. */
export const foldableLabels = (text: string): Span[] =>
  tailsIn(text).flatMap(({ start, end, isBracketed, fields }) => {
    const gaps = [...fields, { start: end }].map((next, at) =>
      text.slice(fields[at - 1]?.to ?? start, next.start),
    )
    return isBracketed && start > 0 && !/[\p{L}\p{N}]/u.test(gaps.join('')) ? { start, end } : []
  })

/** CSS hides them while the cursor is elsewhere. */
export const foldDecorations = (text: string): Decoration[] =>
  foldableLabels(text).map(({ start, end }) => Decoration.inline(start, end, { class: 'folds' }))
