/** Stores what an imported text says of its period, where the reader alone would take it wrongly. */
import type { Block } from '#shared/plan/blocks/block.ts'
import type { BlockId } from '#shared/plan/ids.ts'
import { labelledPeriod, namesTwoYears } from '#shared/reading/reader/entries.ts'
import { applyToText, type Text } from '../change/change.ts'
import { chosenPeriod, NO_PERIOD } from '../period.ts'
import { readText, write } from '../write.ts'

const OPENING_BLOCKS = 6

/** The blocks above the first section, list or table. */
function openingOf(blocks: readonly Block[]): Block[] {
  const first = blocks.slice(0, OPENING_BLOCKS)
  const end = first.findIndex(({ kind, level }) => kind !== 'paragraph' && level !== 0)
  return end < 0 ? first : first.slice(0, end)
}

/** 执行期间：116年3月1日至116年10月31日 gives the period, and no tasks. */
function withPeriodLine(text: Text, newId: () => BlockId): Text {
  const line = openingOf(text.blocks).find((block) => labelledPeriod(block.text))
  const { from, to } = (line && labelledPeriod(line.text)) ?? {}
  if (!line || !from || !to) return text
  const read = readText(text)
  const plain = { type: 'plain', of: { block: line.id, start: 0, end: line.text.length } } as const
  const hasRows = read.plan.monthly.some(({ block }) => block === line.id)
  const { front, blocks } = hasRows ? applyToText(text, write(read, [plain], newId).change) : text
  const own = read.plan.period
  // The reader may have taken only a year from this line. A title's period stands.
  const isMissed =
    own.from === null || (!read.plan.title?.includes(own.text ?? '') && (own.from !== from || own.to !== to))
  const period = isMissed ? chosenPeriod(from, to, read.plan, blocks) : front.period
  return { front: { ...front, period }, blocks }
}

/** "Budget 2027-2028" is not the year 2028. It has no period until its schedule says in which month it starts. */
function withoutSecondYear(text: Text): Text {
  if (text.front.period !== null || !openingOf(text.blocks).some((block) => namesTwoYears(block.text)))
    return text
  const { title, period, monthly } = readText(text).plan
  const isSecondYear = namesTwoYears(title ?? '') && period.text === title?.slice(-4)
  const isDated = monthly.some(({ months }) => months.length > 0)
  return isSecondYear && !isDated ? { ...text, front: { ...text.front, period: NO_PERIOD } } : text
}

export const withImportedPeriod = (text: Text, newId: () => BlockId): Text =>
  text.front.period === null ? withoutSecondYear(withPeriodLine(text, newId)) : text
