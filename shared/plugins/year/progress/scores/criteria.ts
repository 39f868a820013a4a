import { narrow } from '#shared/plan/numbering/numerals.ts'
import type { Goal, Plan } from '#shared/plan/plan.ts'
import type { Criterion } from '#shared/record/progress/baseline.ts'
import { carryKeys, numberer } from '../baseline/carryKeys.ts'
import type { BaselineLine } from '../baseline/lines.ts'
import { readCriteria } from './readCriteria.ts'
import { hasScoreSheet, namesHome } from './scheme.ts'

// The first reading takes every line with points. It is the fallback for a text in which `readCriteria` finds none.

type Row = { block: string; quote: string; points: number | null }

const POINTS = /[（(]\s*(\d{1,3}(?:\.\d)?)\s*(?:分|points?)\s*[）)]/iu
const POINTS_HEADING = /分值|[标標][准準]分|[满滿]分|配分|points/iu
const TOTAL = /^\s*(?:[合总總小][计計分]|total)/iu

function scoredRow(line: BaselineLine): Row | null {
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
function isSubtotal(heading: BaselineLine, following: readonly BaselineLine[]): boolean {
  const endsSection = ({ type, section }: BaselineLine): boolean =>
    type === 'heading' && (section?.level ?? 0) <= (heading.section?.level ?? 0)
  const next = following.find((line) => endsSection(line) || scoredRow(line) !== null)
  return next !== undefined && !endsSection(next)
}

/** The lines that state points or, without any, its goals and items. */
function firstReading(
  { title, monthly }: Plan,
  goals: readonly Goal[],
  lines: readonly BaselineLine[],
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

/** Keys of the first reading start with s, and the others with c. */
export const isFirstReading = ({ key }: Criterion): boolean => key.startsWith('s')

export const isCurrentCriterion = ({ removed, superseded }: Criterion): boolean => !removed && !superseded

/** The criteria of one adopted version. A row that both readings find has the first reading's key. */
export function criteriaOf(
  plan: Plan,
  goals: readonly Goal[],
  lines: readonly BaselineLine[],
  version: number,
): Criterion[] {
  if (!hasScoreSheet(plan.title)) return []
  const number = numberer()
  const track = (kind: string, block: string) => ({
    key: number(`${kind}${version}.${block}`),
    removed: false,
    block,
  })
  const first = firstReading(plan, goals, lines).map((row) => ({ ...row, ...track('s', row.block) }))
  const read = readCriteria(lines, first.length + 1)
  if (read.length === 0) return first
  const unused = new Map(first.map((row) => [row.key, row]))
  const rows = read.map(({ line, text, group, points }): Criterion => {
    const same = unused.get(`s${version}.${line.block}.0`)
    if (same === undefined || points === null || same.points !== points)
      return { ...track('c', line.block), quote: text, points, group }
    unused.delete(same.key)
    return { ...same, text, group }
  })
  return [...rows, ...[...unused.values()].map((row) => ({ ...row, superseded: true as const }))]
}

/** Carries keys within each reading, so that scores stay with the row that they were entered for. */
export function amendCriteria(
  previous: readonly Criterion[],
  next: readonly Criterion[],
  traits: readonly ((row: Criterion) => string)[],
): Criterion[] {
  const carry = (isFirst: boolean): Criterion[] => {
    const own = (rows: readonly Criterion[]) => rows.filter((row) => isFirstReading(row) === isFirst)
    return carryKeys(own(previous), own(next), traits)
  }
  const [first, others] = [carry(true), carry(false)]
  return [...next.flatMap((row) => (isFirstReading(row) ? first : others).splice(0, 1)), ...first, ...others]
}
