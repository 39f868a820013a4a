/** Recognises a typed month heading. It needs the grammar of time, so it loads with the reader. */
import type { Node } from '@tiptap/pm/model'
import type { Block, Front } from '#shared/plan/block.ts'
import { blockLabels, typedNumber } from '#shared/plan/numbering.ts'
import { renderedLines } from '#shared/reading/reader/items/monthDoubts.ts'
import { isMonthNumber, monthNumbers } from '#shared/reading/reader/items/monthNumbers.ts'
import { monthHeadingOf } from '#shared/reading/reader/phrases/monthHeadings.ts'
import { NODES } from '#shared/text/schema.ts'

type Text = { front: Front; blocks: readonly Block[] }

/** A line with more months is a sentence, not a month heading. */
const MAX_MONTHS = 3

/** A typed month heading (三月份：), optionally followed by the first item. */
export type MonthLine = {
  months: string
  heading: string
  number: string | null
  rest: number
  isAlone: boolean
}

/** Parses a month heading: it ends with a colon or, on a line of its own, with 月份 or an English name or year. */
function parseMonthLine(line: string): MonthLine | null {
  const ownNumber = typedNumber(line)
  const whole = monthHeadingOf(line)?.months ?? []
  // 3、4月份： names two months, while 3、三月份： is item 3 of a list.
  const skipped =
    ownNumber?.level === 3 && (whole.length < 2 || whole[0] !== ownNumber.value) ? ownNumber.text.length : 0
  const found = monthHeadingOf(line.slice(skipped))
  if (found === null || found.months.length > MAX_MONTHS || line.includes('\n')) return null
  const heading = line.slice(0, skipped + found.length)
  const isAlone = heading.length === line.length
  if (!/[：:]\s*$/u.test(heading) && !(isAlone && /(?:月份|[a-z.]|[a-z] \d{4})\s*$/iu.test(heading)))
    return null
  const number = typedNumber(line.slice(heading.length))?.text ?? null
  const rest = heading.length + (number?.length ?? 0)
  return { months: found.months.join(), heading, number, rest, isAlone }
}

/** Typing 七、八月份： triggers the heading rule at 七、. Recovers the months, unless 七、 is the expected number. */
function monthLineFromHeading(plan: Text, { attrs }: Node): MonthLine | null {
  const at = plan.blocks.findIndex(({ id }) => id === attrs['id'])
  if (at < 0) return null
  const blocks = plan.blocks.slice(0, at + 1)
  const lines = renderedLines(blocks, blockLabels(plan.front, blocks))
  const text = lines.at(-1)?.text ?? ''
  const line = parseMonthLine(text)
  if (line === null || !isMonthNumber(monthNumbers(lines, typedNumber), lines.length - 1)) return null
  const before = text.length - (blocks[at]?.text.length ?? 0)
  return { ...line, rest: line.rest - before }
}

/** The month heading that a top-level block of the text is, or starts with. */
export function monthLineOf(text: Text, node: Node): MonthLine | null {
  if (node.type.name === NODES.heading)
    return node.attrs['level'] === 1 ? monthLineFromHeading(text, node) : null
  return node.type.name === NODES.goal
    ? null
    : parseMonthLine(node.textBetween(0, node.content.size, undefined, '\n'))
}
