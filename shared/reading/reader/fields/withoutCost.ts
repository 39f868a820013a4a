/** 负责人：王芳 450元: in a line that is one row, a sum behind another field's value is the row's cost, and no part of that value. */
import type { Block } from '#shared/plan/blocks/block.ts'
import type { LabelledField } from '#shared/plan/fields/fields.ts'
import { lineRowOf } from '../items/rowOfLine.ts'
import { rowSums } from '../sums/rowSums.ts'

/** What stands between a value and the sum, with the 每人 of a rate. */
const BEFORE_SUM = /(?:[\s,，.。;；/／｜（(【】[\]–—-]{1,4}(?:每?人均?|约|about |approx\.? )?)?$/u

export function withoutCost(block: Block, field: LabelledField): LabelledField {
  const { name, from, to } = field
  const row = lineRowOf(block)
  if (name === 'budget' || name === 'target' || (row !== 'goal' && row !== 'task')) return field
  const own = rowSums(block).find(({ sum }) => from < sum.start && sum.start < to)
  const end = own ? from + block.text.slice(from, own.sum.start).search(BEFORE_SUM) : to
  return end > from ? { ...field, to: end } : field
}
