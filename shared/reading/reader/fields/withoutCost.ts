/** 负责人：王芳 450元: in a line that is one row, a sum behind another field's value is the row's cost, and no part of that value. */
import type { LabelledField } from '#shared/plan/fields/fields.ts'

/** What stands between a value and the sum, with the 每人 of a rate. */
const BEFORE_SUM = /(?:[\s,，.。;；/／｜（(【】[\]–—-]{1,4}(?:每?人均?|约|about |approx\.? )?)?$/u

export function withoutCost(
  text: string,
  field: LabelledField,
  sumStarts: readonly number[] = [],
): LabelledField {
  const { name, from, to } = field
  const start = sumStarts.find((one) => from < one && one < to)
  if (start === undefined || name === 'budget' || name === 'target') return field
  const end = from + text.slice(from, start).search(BEFORE_SUM)
  return end > from ? { ...field, to: end } : field
}
