/** The lines from which an edited text may take a new period. A year in running text gives none (RULES R20). */
import type { Block } from '#shared/plan/blocks/block.ts'
import { narrow } from '#shared/plan/numbering/numerals.ts'
import type { StoredPeriod } from '#shared/plan/blocks/storedPeriod.ts'
import { toSimplified } from '../text/toSimplified.ts'
import { cleanedTitle } from './front.ts'
import { isPeriodLine } from './period.ts'
import { explicitPeriod } from './periodOfLine.ts'

/** 起止时间：…, 三、活动时间, 本计划自…, Plan period: …, This plan runs from …. */
const NAMES_PERIOD =
  /^(?:[一二三四五六七八九十]、)?\s?(?:(?:起止|计划|学期|活动|实施|竞赛)(?:时间|日期|周期|期限)|本(?:计划|方案)|(?:plan )?period\b|th(?:is|e) plan\b)/iu
/** （2027年度）. Without its brackets, it could be the start of any sentence. */
const SUBTITLE = /^[（(]\d{4}[-–—~至/\d\s年度学期第一二上下半春秋季]*[)）]$/u
const LINES_UNDER_TITLE = 2

const plain = (block: Block | undefined): string => toSimplified(narrow(block?.text.trim() ?? ''))

/** Tests for the title, the lines that gave the stored period, and those that state a period as such. */
export function periodSources(
  stored: StoredPeriod,
  title: string | null,
  blocks: readonly Block[],
): (block: Block) => boolean {
  const titleAt = blocks.findIndex(({ text }) => cleanedTitle(text) === title)
  return (block) => {
    const [at, line] = [blocks.indexOf(block), plain(block)]
    if (at === titleAt || stored.lines?.includes(block.id)) return true
    // Cut and paste, or Enter, puts the same words into another block.
    if (stored.from !== null && stored.text && block.text.includes(stored.text)) return true
    if (NAMES_PERIOD.test(line)) return explicitPeriod(line) !== null || !/\d/u.test(line)
    if (at > titleAt && at <= titleAt + LINES_UNDER_TITLE) return isPeriodLine(line) || SUBTITLE.test(line)
    return isPeriodLine(line) && NAMES_PERIOD.test(plain(blocks[at - 1]))
  }
}
