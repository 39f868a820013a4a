/** The rules of an event that the schedule above them lists give its time again, and no second item. */
import type { Block } from '#shared/plan/blocks/block.ts'
import { memoizeWeak } from '#shared/plan/lib/memoize.ts'
import type { MonthlyItem } from '#shared/plan/plan.ts'
import { datesIn } from '../phrases/dates.ts'
import { pattern, withFlags, words } from '../text/patterns.ts'
import { toSimplified } from '../text/toSimplified.ts'
import { EVENT_LINES } from './eventTime.ts'
import { markerLength } from './proseTask.ts'
import { EVENT, TIME_LABEL } from './scheme.ts'
import { startsWithAction } from './workWords.ts'

export const RULES_NOUNS = words`规程 规则 须知 细则`
const MAX_LABEL = 60
/** Rules are compared with this many items above them, which keeps reading linear. */
const MAX_LISTED = 100
/** One of the groups is the event's name. */
const RULES_LABEL = withFlags(
  'i',
  pattern`^(?:附件?\d?[:：]\s?)?(?:([^，。；:：]{2,}?)${EVENT}{0,2}${[RULES_NOUNS, '方案', '办法']}|(.+) rules|rules (?:for|of) (?:the )?(.+?))\s?[:：]?$`,
)

/** The 跳绳 of ★跳绳比赛规程：, in lower case; null unless the line heads an event's rules. */
export function eventOfRules(line: string): string | null {
  const text = line.length > MAX_LABEL ? '' : toSimplified(line.slice(markerLength(line)))
  const name = RULES_LABEL.exec(text)?.slice(1).find(Boolean)
  if (name === undefined) return null
  // 制定评比细则, 5月起草棋赛方案 and "Review the club rules" are work.
  const isWork = startsWithAction(text) || datesIn(text).length > 0 || / (?:the|our) /u.test(name)
  return isWork ? null : name.toLowerCase()
}

const eventOfBlock = memoizeWeak(({ kind, level, text }: Block): string | null =>
  kind === 'paragraph' || (kind === 'heading' && level) ? eventOfRules(text) : null,
)

const isTimeLine = ({ text }: Block): boolean => TIME_LABEL.test(toSimplified(text.slice(markerLength(text))))

const NAME_END = pattern`(?<=..)${EVENT}$`

function isItemOf(event: string, { task }: MonthlyItem): boolean {
  const words = toSimplified(task).toLowerCase()
  return words.includes(event) || event.includes(words.replace(NAME_END, ''))
}

/** The items that were read from the heading or the time of such rules, and that have their event's month. */
export function repeatedInRules(items: readonly MonthlyItem[], blocks: readonly Block[]): MonthlyItem[] {
  if (!blocks.some(eventOfBlock)) return []
  const byBlock = Map.groupBy(items, ({ block }) => block)
  const above: MonthlyItem[] = []
  return blocks.flatMap((block, at) => {
    const [event, own] = [eventOfBlock(block), byBlock.get(block.id) ?? []]
    if (event === null) {
      above.push(...own)
      return []
    }
    const below = blocks.slice(at + 1, at + 1 + EVENT_LINES)
    const end = below.findIndex(({ kind, level = 0 }) => kind === 'heading' && level <= (block.level ?? 2))
    const times = below.slice(0, end < 0 ? undefined : end).filter(isTimeLine)
    const listed = above.slice(-MAX_LISTED).filter((item) => isItemOf(event, item))
    return [...own, ...times.flatMap(({ id }) => byBlock.get(id) ?? [])].filter(({ months }) =>
      listed.some((item) => item.months.some((month) => months.includes(month))),
    )
  })
}
