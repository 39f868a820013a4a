/** The rows that released versions read. Stored scores refer to them, so this reading must never change. */
import { narrow } from '#shared/plan/numerals.ts'
import type { Goal, Plan } from '#shared/plan/plan.ts'
import type { Line } from '../baseline/lines.ts'
import { namesHome } from './scheme.ts'

type Row = { block: string; quote: string; points: number | null }

const POINTS = /[（(]\s*(\d{1,3}(?:\.\d)?)\s*(?:分|points?)\s*[）)]/iu
const POINTS_HEADING = /分值|[标標][准準]分|[满滿]分|配分|points/iu
const TOTAL = /^\s*(?:[合总總小][计計分]|total)/iu

function scoredRow(line: Line): Row | null {
  const { block, text } = line
  if (TOTAL.test(text)) return null
  if (line.type === 'row') {
    const cell = line.cells.find(({ heading }) => POINTS_HEADING.test(heading))
    const points = Number.parseFloat(narrow(cell?.text ?? ''))
    const others = line.cells.filter((one) => one !== cell).map((one) => one.text)
    if (points > 0) return { block, quote: others.join(' ').trim(), points }
  }
  const stated = POINTS.exec(text)
  return stated && { block, quote: text.replace(POINTS, ''), points: Number(stated[1]) }
}

/** A heading's points are a subtotal if the next scored line is inside its section. */
function isSubtotal(heading: Line, following: readonly Line[]): boolean {
  const endsSection = ({ type, section }: Line): boolean =>
    type === 'heading' && (section?.level ?? 0) <= (heading.section?.level ?? 0)
  const next = following.find((line) => endsSection(line) || scoredRow(line) !== null)
  return next !== undefined && !endsSection(next)
}

/** The lines that state points or, without any, its goals and items. */
export function firstReading(
  { title, monthly }: Plan,
  goals: readonly Goal[],
  lines: readonly Line[],
): Row[] {
  if (!namesHome(title)) return []
  const stated = lines.flatMap((line, index) => {
    const row = scoredRow(line)
    return row === null || (line.type === 'heading' && isSubtotal(line, lines.slice(index + 1))) ? [] : [row]
  })
  return stated.length > 0
    ? stated
    : [...goals, ...monthly].map(({ block, quote }) => ({ block, quote, points: null }))
}
