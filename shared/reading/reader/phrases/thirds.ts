import type { Part } from '#shared/plan/plan.ts'
import { pattern } from '../text/patterns.ts'

/** A third of a month (旬) as the label of the tasks after or below it: 上旬：…, （下旬）…, 中旬. */

const NAME = /[上中下]旬|月[初中底末](?!秋)|全月/u
const LABEL = pattern`^(?:[（(【]${NAME}[）)】]\s*[：:]?\s*|${NAME}(?:\s*[：:]\s*|\s+|$))`
const THIRD = /(?:^|\n)[ \t\u3000]*[（(【]?(?:(上旬|月初)|(中旬|月中)|(下旬|月[底末]))/u

/** The length of the label that starts a line; 0 for none. */
export const thirdLength = (line: string): number => LABEL.exec(line)?.[0].length ?? 0

/** The third that starts any line of a heading. */
export function thirdIn(heading: string): Part | null {
  const match = THIRD.exec(heading)
  return match === null ? null : match[1] ? 'early' : match[2] ? 'mid' : 'late'
}
