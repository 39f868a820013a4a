/** 另外，每月送生日券, after a schedule's last month, is work of the whole year and no task of that month. */
import type { NewBlock } from '../items/monthRun.ts'
import { itemsInProse } from '../items/prose.ts'
import { repetitionIn } from '../phrases/recurrence.ts'
import { isAllYear } from '../values/time.ts'

/** Whether a sentence's only time is the whole year, or a frequency that cannot repeat within one month. */
function outlastsMonth(text: string): boolean {
  if (isAllYear(text.split(/[，,:：]/u)[0])) return true
  // 三是… counts on in the month's own list.
  const found = /^[一二三四五六七八九]是/u.test(text) ? null : repetitionIn(text)
  // "Monthly meeting" names one event of its month.
  if (!found?.recurrence || /day|week/u.test(found.recurrence.every)) return false
  if (found.text.endsWith('ly') && found.start === 0 && text[found.end] === ' ') return false
  const items = itemsInProse(text)
  return items.length > 0 && items.every(({ months }) => months.length === 0)
}

/** Makes paragraphs of such unnumbered tasks in the last month of each schedule, unless an earlier month has them too. */
export function releaseYearRound(blocks: NewBlock[]): void {
  const seen = new Set<string>()
  let [months, lastMonth] = [0, [] as number[]]
  const endSchedule = (): void => {
    for (const at of months > 1 ? lastMonth : []) {
      const { lead, text = '' } = blocks[at] ?? {}
      if (outlastsMonth(text)) blocks[at] = { kind: 'paragraph', lead, text }
    }
    ;[months, lastMonth] = [0, []]
  }
  for (const [at, block] of blocks.entries()) {
    if (block.kind === 'heading') endSchedule()
    if (block.kind !== 'monthlyItem') continue
    if (block.monthHeading) [months, lastMonth] = [months + 1, []]
    else if (!block.number && block.months?.length && !seen.has(block.text)) lastMonth.push(at)
    seen.add(block.text)
  }
  endSchedule()
}
