/** The widths of an annex's columns. Most of its cells are short or empty, so the titles get most of the room. */
import { plainSum, toShares } from '#shared/plan/blocks/columns.ts'
import { isCompactAnnex } from '#shared/reading/render/annex.ts'
import type { RenderedTable } from '#shared/reading/render/tree.ts'
import { renderedText } from '#shared/reading/render/walk.ts'
import { TABLE_POINTS } from './annexLayout.ts'
import { textWidth } from './characters.ts'

const TITLE_COLUMN = 1
/** The width in em of a wide Latin letter, and of a cell's padding. */
const LETTER_EMS = 0.6
const PADDING_EMS = 1.2
/** A Chinese cell of up to this many em stays on one line, and a longer one has lines of this length. */
const LINE_EMS = { values: 4, notes: 5 }
/** An English page has narrower margins and a smaller font, so it is this many times as wide in em. */
const ENGLISH_ROOM = 1.22

const isChinese = (text: string): boolean => /\p{Script=Han}/u.test(text)
const widest = (widths: readonly number[]): number => widths.reduce((most, one) => Math.max(most, one), 0)

/** The width at which no Latin word or figure breaks, and Chinese is still readable. */
function leastWidth(text: string, line: number): number {
  const words = Array.from(text.matchAll(/[!-~£€]{1,14}/gu), ([word]) => word.length * LETTER_EMS)
  return widest([...words, isChinese(text) ? Math.min(textWidth(text), line) : 0])
}

/** `available` is the width of a Chinese page in em. */
export function annexShares(table: RenderedTable, available: number): number[] {
  const { rows, columns } = table
  const cells = rows.flat().filter(({ columnSpan }) => columnSpan === 1)
  const texts = Array.from({ length: columns }, (_, at) =>
    cells.flatMap(({ column, blocks }) => (column === at ? renderedText(blocks) : [])),
  )
  const chineseRoom = isCompactAnnex(table) ? TABLE_POINTS.usual / TABLE_POINTS.compact : 1
  const room = available * (isChinese(texts[0]?.[0] ?? '') ? chineseRoom : ENGLISH_ROOM)
  const needs = texts.map(([heading = '', ...values], at) => {
    const line = at === columns - 1 ? LINE_EMS.notes : LINE_EMS.values
    // A heading may wrap before its currency.
    const least = widest([...heading.split(/(?=（)/u), ...values].map((text) => leastWidth(text, line)))
    const excess = values.map((text) => Math.max(0, textWidth(text) * 1.1 - least))
    return { least: least + PADDING_EMS, wanted: widest(excess), overflow: plainSum(excess) }
  })
  const spare = Math.max(0, room - plainSum(needs.map(({ least }) => least)))
  const allOverflow = plainSum(needs.map(({ overflow }) => overflow)) || 1
  // The spare room goes where the most text would wrap. The titles take what the others do not need.
  const widths = needs.map(({ least, wanted, overflow }, at) =>
    at === TITLE_COLUMN ? 0 : least + Math.min(wanted, (spare * overflow) / allOverflow),
  )
  // If another column would be wider than the titles, the two share their room. Otherwise every column would shrink.
  const [rest, most] = [room - plainSum(widths), widest(widths)]
  const rival = widths.indexOf(most)
  const shared = Math.max(needs[rival]?.least ?? 0, Math.min(most, (rest + most) / 2))
  const fitted = widths.with(rival, shared)
  return toShares(fitted.with(TITLE_COLUMN, Math.max(room - plainSum(fitted), ...fitted)))
}
