/** Asks whether a row is work at all: "We do not meet in August". The typed plan keeps it until the author answers. */
import { fieldsIn, isFieldLine } from '#shared/plan/fields.ts'
import { memoize } from '#shared/plan/memoize.ts'
import { isMarked } from '#shared/plan/readAs.ts'
import { verdictKey } from '#shared/plan/verdicts.ts'
import type { Entry } from '../budget/total.ts'
import { remarkSign } from '../reader/items/remarks.ts'
import { namesWork } from '../reader/items/workWords.ts'
import { hasOtherLabel } from '../reader/phrases/details.ts'
import { isOpenAnswer } from '../reader/values/open.ts'
import { parseTime } from '../reader/values/time.ts'
import type { ReadPlan } from './leftovers.ts'
import type { TaskRow } from './table.ts'

/** A verdict that a row is work. It outlasts a change of the row's fields. */
export const workKey = (entry: Entry): string =>
  verdictKey({
    block: entry.block,
    quote: 'task' in entry ? (entry.title ?? entry.task) : entry.metric,
    metric: 'work',
  })

/** "Timing: June", 待定: the words give values, and name nothing. */
function hasNoTitle(words: string): boolean {
  const value = hasOtherLabel(words) && !namesWork(words) ? words.replace(/^\w+: /u, '') : words
  const time = parseTime(value)
  return isFieldLine(words) || isOpenAnswer(words) || (time !== null && !time.dates[0]?.isFestival)
}

const readsAsRemark = memoize(
  (words): boolean => hasNoTitle(words) || (fieldsIn(words).length === 0 && remarkSign(words) !== undefined),
)

/** A test for the rows of this text. */
export function remarkTest({ blocks, front }: ReadPlan, rows: readonly TaskRow[]): (row: TaskRow) => boolean {
  const cells = new Set(blocks.flatMap(({ id, cell }) => (cell ? id : [])))
  const hasSections = rows.filter(({ section }) => section !== null).length > rows.length / 2
  return ({ entry, section, months }) => {
    if (isMarked(entry) || cells.has(entry.block)) return false
    // 【项目安排】 takes the times of all the tasks below it.
    const isGroup = section?.level === 1 && section.block === entry.block && months.length > 2
    const isBare = entry.owners.length === 0 && !entry.amount
    // Above the first section, a date or a figure is more often background.
    const isOpening = hasSections && section === null && entry.source === 'prose' && isBare
    const isDoubtful =
      'task' in entry
        ? isOpening || isGroup || (readsAsRemark(entry.quote) && (isBare || hasNoTitle(entry.quote)))
        : (isOpening && entry.comparator === '=') ||
          (section?.kind === 'budget' && entry.source === 'prose' && isBare)
    return (
      isDoubtful && ![workKey(entry), verdictKey(entry)].some((key) => front?.verdicts?.[key] === 'right')
    )
  }
}
