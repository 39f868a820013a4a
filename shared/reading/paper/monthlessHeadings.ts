import type { Block, Front } from '#shared/plan/blocks/block.ts'
import { sameRun } from '#shared/plan/numbering/numbering.ts'
import type { MonthlyItem, Plan } from '#shared/plan/plan.ts'
import { isAllYear } from '../reader/values.ts'

const MONTHLESS_HEADINGS = {
  chinese: { repeats: '全年：', other: '其他：' },
  english: { repeats: 'All year:', other: 'Other:' },
}

const repeats = ({ recurrence }: MonthlyItem): boolean => recurrence !== null

/** Headings for items that were added without a month, which on paper would belong to the month above them. */
function plainHeadings(blocks: readonly Block[], { lang, monthly }: Plan, isOngoing = repeats): string[] {
  const words = MONTHLESS_HEADINGS[lang === 'en' ? 'english' : 'chinese']
  const undated = new Map(monthly.filter(({ months }) => months.length === 0).map((one) => [one.block, one]))
  let above = ''
  return blocks.map(({ id, kind, months = [], text, monthHeading }) => {
    if (months.length > 0) above = months.join()
    // A row of a typed table, and a line such as 每月：…, state their own time.
    if (kind !== 'monthlyItem' || /[^:：\s][\t |｜]+$/u.test(monthHeading ?? '')) above = ''
    const item = months.length === 0 && !/[\t|｜]|^[^（(]{1,12}[:：]/u.test(text) && undated.get(id)
    const heading = item && (isOngoing(item) ? words.repeats : words.other)
    if (!heading || above === '' || above === heading) return ''
    above = heading
    return heading
  })
}

const withoutColon = (text: string): string => text.trim().replace(/[:：]$/u, '')

/** The same headings in the style of the plan's own, and without one that a line of the text has already given. */
function fittedHeadings(blocks: readonly Block[], plan: Plan): string[] {
  const headings = plainHeadings(blocks, plan, (item) => repeats(item) || isAllYear(item.words?.due))
  const own = blocks.find(({ monthHeading }) => monthHeading)?.monthHeading?.trim()
  const hasColon = own === undefined || own !== withoutColon(own)
  const allYear = MONTHLESS_HEADINGS[plan.lang === 'en' ? 'english' : 'chinese'].repeats
  const isUnderAllYear = (index: number): boolean => {
    for (let at = index - 1; at >= 0; at--) {
      const block = blocks[at]
      if (block && isAllYear(withoutColon(block.text))) return true
      if (!block || headings[at] !== '' || !sameRun(blocks[at - 1], block)) break
    }
    return false
  }
  return headings.map((heading, index) => {
    if (heading === '' || (heading === allYear && isUnderAllYear(index))) return ''
    return hasColon ? heading : withoutColon(heading)
  })
}

/** Each block's heading, or '', on paper and on screen. A plan without the setting `fields` must print as it always has. */
export const monthlessHeadings = ({ fields }: Front, blocks: readonly Block[], plan: Plan): string[] =>
  fields ? fittedHeadings(blocks, plan) : plainHeadings(blocks, plan)
