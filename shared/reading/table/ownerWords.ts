/** The words in which a row's owner may stand: its share of its line, the lines below it, and the labels above it. */
import { fieldsIn } from '#shared/plan/fields.ts'
import type { BlockId } from '#shared/plan/ids.ts'
import { memoizeRecent } from '#shared/plan/memoize.ts'
import type { Plan } from '#shared/plan/plan.ts'
import { quoteSpan, sentenceAround } from '../reader/fields/spans.ts'
import { sectionKind } from '../reader/front/sections.ts'
import type { TableBlock, TaskRow } from './table.ts'

/** A text without its labels. A labelled owner goes too, as some row has it already. Each row of a block asks for it. */
const maskFields = memoizeRecent((text: string): string =>
  fieldsIn(text).reduce((rest, { name, start, from, to }) => {
    const end = name === 'owners' ? to : from
    return rest.slice(0, start).padEnd(end) + rest.slice(end)
  }, text),
)

/** The words beside a row's sentence count only this far, since a long paragraph goes on to other matters. */
const REACH = 100

/** `own` is a row's sentence and what follows it, up to the rows beside it. `rest` includes their words. */
export function wordsInLine(
  [before, row, after]: readonly [TaskRow | undefined, TaskRow, TaskRow | undefined],
  { kind, text }: TableBlock,
): { own: string; rest: string } {
  const masked = maskFields(text)
  if (kind === 'monthlyItem' && row.entry.source === 'block') return { own: masked, rest: '' }
  const quote = quoteSpan(row.entry)
  const sentence = sentenceAround(text, quote)
  const [previous, next] = [before, after].map((one) =>
    one?.block === row.block ? quoteSpan(one.entry) : undefined,
  )
  /** A name between two rows is the later row's subject, unless a clause ends after it. */
  const border = (end: number, start: number): number =>
    end + (/^.*[，,；;。.)）]/u.exec(text.slice(end, start))?.[0].length ?? 0)
  const from = previous && previous.end <= quote.start ? border(previous.end, quote.start) : 0
  const to = next && quote.end <= next.start ? border(quote.end, next.start) : text.length
  const start = Math.min(quote.start, Math.max(sentence.start, from))
  return {
    own: masked.slice(start, to - sentence.end > REACH ? sentence.end : to),
    // "Tom will book the hall in May and order food in June" has one owner for both, and so has …以上两项由王芳负责.
    rest: masked.slice(
      previous || start > REACH ? sentence.start : 0,
      text.length - sentence.end > REACH ? sentence.end : undefined,
    ),
  }
}

/** The row-less lines around a block. In a table, `below` has the other cells of its row. */
export type Surroundings = { above: readonly string[]; below: readonly string[] }

const MAX_LINES = 4
/** Tom's jobs, 文体部（王芳）, "Ann will:". */
const LABEL = /[:：]$|^(?:[^\s:：，。.]{1,16} ?){1,3}(?:[（(].*[)）])?$/u
/** Calendar, Our aims, 各分会: a heading of a known kind is no name, and a greeting is none of an owner. */
const isFormal = (text: string): boolean =>
  text.startsWith('各') || (!/[（(:：'’–—-]./u.test(text) && sectionKind(text) !== 'measures')
const tableRowOf = ({ cell }: TableBlock): string => (cell ? `${cell.table} ${cell.row}` : '')

/** The surroundings of each block that has a row. */
export function surroundingsOf(
  plan: Plan,
  blocks: readonly TableBlock[],
  rows: readonly TaskRow[],
): Map<BlockId, Surroundings> {
  const withRows = new Set(rows.map(({ block }) => block))
  const sections = new Map(plan.sections.map((one) => [one.block, one]))
  const cells = new Map<string, string[]>()
  const found = new Map<BlockId, Surroundings>()
  let labels: { level: number; text: string }[] = []
  let below: string[] | null = null
  for (const block of blocks) {
    const { id, kind, text, cell } = block
    if (cell) {
      const others = cells.get(tableRowOf(block)) ?? []
      cells.set(tableRowOf(block), others)
      if (withRows.has(id)) found.set(id, { above: [], below: others })
      else others.push(text)
    } else if (withRows.has(id)) {
      below = []
      found.set(id, { above: labels.map((one) => one.text), below })
    } else if (text !== '' && text.length <= REACH && !plan.title?.includes(text) && block !== blocks[0]) {
      if (kind === 'heading' || /[:：]$/u.test(text)) below = null
      if (below && below.length < (/[:：]/u.test(text) ? MAX_LINES : 1)) below.push(text)
      // The line under a heading may say who leads the section.
      if (kind !== 'heading' && !LABEL.test(text) && (below || labels.length === 0 || !/[:：]./u.test(text)))
        continue
      const level = sections.get(id)?.level ?? Infinity
      labels = [...labels.filter((one) => one.level < level), { level, text: isFormal(text) ? '' : text }]
    }
  }
  return found
}
