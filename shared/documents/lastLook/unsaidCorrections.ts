import type { Block } from '#shared/plan/blocks/block.ts'
import type { Finding } from '#shared/plan/check/check.ts'
import { narrow } from '#shared/plan/numbering/numerals.ts'
import type { Goal, MonthlyItem, Plan } from '#shared/plan/plan.ts'
import { saysPending } from '#shared/reading/reader/entries.ts'
import { deadlineOf, figuresIn, monthPhrases, thirdIn } from '#shared/reading/reader/values.ts'
import { toSimplified } from '#shared/reading/reader/text.ts'

/** Whether a person could find a corrected value in the block. Corrected owners and amounts are printed after it. */
function isSaid(reading: Goal | MonthlyItem, field: string, block: Block): boolean {
  const text = toSimplified(`${block.monthHeading ?? ''}${block.text}`)
  const dates = monthPhrases(text)
  const namesMonth = (month: number): boolean =>
    [block, ...dates].some(({ months }) => months?.includes(month))
  if ('task' in reading) {
    const { months, part, recurrence, pending } = reading
    if (field === 'months') return months.every(namesMonth)
    if (field === 'part')
      return part === null || thirdIn(text) === part || dates.some((date) => date.part === part)
    if (field === 'recurrence') return text.includes(toSimplified(recurrence?.text ?? ''))
    return field !== 'pending' || pending === saysPending(text)
  }
  const { value, valueMax, deadline } = reading
  if (field === 'deadline' && deadline !== null)
    return deadline.month === null ? deadlineOf(text)?.part === deadline.part : namesMonth(deadline.month)
  const figure = field === 'value' ? value : field === 'valueMax' ? valueMax : null
  const digits = narrow(text).match(/\d+(?:,\d{3})*(?:\.\d+)?/gu) ?? []
  return (
    figure === null ||
    digits.some((written) => Number(written.replaceAll(',', '')) === figure) ||
    figuresIn(text).some((one) => one.value === figure || one.valueMax === figure)
  )
}

/** Corrections that the data would have and the printed plan would not. */
export function unsaidCorrections({ goals, monthly }: Plan, blocks: readonly Block[]): Finding[] {
  const corrected = new Map(blocks.filter(({ fix, marks }) => fix || marks).map((block) => [block.id, block]))
  return [...goals, ...monthly].flatMap((reading): Finding[] => {
    const block = corrected.get(reading.block)
    if (block === undefined || reading.fixed.every((field) => isSaid(reading, field, block))) return []
    // Once for a block, whose goals share their deadline.
    corrected.delete(block.id)
    return [{ kind: 'fix-unsaid', block: block.id, quote: reading.quote }]
  })
}
