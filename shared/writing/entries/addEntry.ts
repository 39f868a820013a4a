/** Adds a goal or an item where the plan keeps the others: in its table, or else as a block of its own. */
import { type Block, hasNoText } from '#shared/plan/blocks/block.ts'
import type { BlockId } from '#shared/plan/ids.ts'
import { memoizeWeak } from '#shared/plan/lib/memoize.ts'
import type { Plan } from '#shared/plan/plan.ts'
import { type EntryKind, parseField } from '#shared/reading/reader/entries.ts'
import { readPlan } from '#shared/reading/reader/read.ts'
import { signatureLines } from '#shared/reading/render/signatures.ts'
import { entriesInText, type Entry, entryIn, newEntry } from '../fields/entry.ts'
import { rewriteEntry } from '../fields/rewrite.ts'
import { differingFields, langFor, monthsInWords } from '../fields/fieldWords.ts'
import { markLikeList, renumberLists } from './listNumbers.ts'
import { addToMonthRow, monthCellsOf } from '../schedule/monthRows.ts'
import type { AddEntry, OperationRefusal } from '../operations.ts'
import { endOfEntry, placeInProse, placeInSchedule } from '../schedule/schedule.ts'
import { labelLikeNeighbours } from '../schedule/scheduleLabels.ts'
import { addRow, taskCellsNow } from '../schedule/tableRows.ts'
import type { ReadText, WorkingCopy } from '../change/workingCopy.ts'
import { writeFields } from './writeFields.ts'

const HEADINGS: Record<Plan['lang'], Record<EntryKind, string>> = {
  'zh-Hans': { goal: '工作目标', monthlyItem: '月度安排' },
  'zh-Hant': { goal: '工作目標', monthlyItem: '月度安排' },
  en: { goal: 'Goals', monthlyItem: 'Schedule' },
}

type Addition = AddEntry & { kind: EntryKind; months: readonly number[] }
type Range = readonly [from: number, to: number]

const isEmptyLine = (block: Block | undefined): boolean => block?.kind === 'paragraph' && block.text === ''

/** The index after the first `count` blocks, but before the empty lines that they end with. */
export const endOf = (blocks: readonly Block[], count: number): number =>
  blocks.findLastIndex((block, index) => index < count && !isEmptyLine(block)) + 1

/** The index of the signature, or the text's end. */
export const bodyEndIndex = (blocks: readonly Block[]): number =>
  Math.min(blocks.length, ...[...signatureLines(blocks)].filter((index) => blocks[index]?.cell === undefined))

/** The blocks from the heading above an index to the next heading or the signature. */
export function sectionAround(blocks: readonly Block[], at: number): Range {
  const signature = signatureLines(blocks)
  const isBoundary = ({ kind, cell }: Block, index: number): boolean =>
    kind === 'heading' || (signature.has(index) && !cell)
  const to = blocks.findIndex((block, index) => index > at && isBoundary(block, index))
  return [
    blocks.findLastIndex((block, index) => index <= at && isBoundary(block, index)) + 1,
    to < 0 ? blocks.length : to,
  ]
}

/** The place among the blocks of its kind in a range; null if that has none. */
function amongOthers(
  { blocks, first }: WorkingCopy,
  { kind, months }: Addition,
  range: Range,
): number | null {
  if (kind === 'monthlyItem')
    return placeInSchedule(first.plan, blocks, { month: months[0], part: null }, range)
  const last = blocks.findLastIndex(
    (block, index) => index >= range[0] && index < range[1] && block.kind === kind,
  )
  return last < 0 ? null : endOfEntry(blocks, last)
}

/** After the block with the cursor, or its list or table. Null in a schedule, which keeps its order and has no goals. */
function atCursor({ blocks }: WorkingCopy, { kind, cursor }: Addition): number | null {
  const at = blocks.findIndex(({ id }) => id === cursor)
  const own = blocks[at]
  const isInSchedule =
    own?.kind === 'monthlyItem' || (kind === 'monthlyItem' && blocks.some((one) => one.kind === kind))
  if (own === undefined || isInSchedule || own.level === 0 || hasNoText(blocks)) return null
  if (isEmptyLine(own)) return at
  const isWithin = ({ list, cell }: Block): boolean =>
    own.list ? list !== undefined : own.cell !== undefined && cell?.table === own.cell.table
  const end = blocks.findIndex((block, index) => index > at && !isWithin(block))
  return end < 0 ? blocks.length : end
}

/** Where a plan keeps such entries: with the others, at the end of their section, or in a new section. */
function usualPlace(copy: WorkingCopy, entry: Addition): { at: number; isNewSection: boolean } {
  const { blocks } = copy
  const { kind, near } = entry
  const asked = near && copy.block(near) && sectionAround(blocks, copy.indexOf(near))
  const at = asked
    ? (amongOthers(copy, entry, asked) ?? endOf(blocks, asked[1]))
    : amongOthers(copy, entry, [0, blocks.length])
  if (at !== null) return { at, isNewSection: false }
  const { sections } = copy.read().plan
  const own = sections.find((section) => section.kind === (kind === 'goal' ? 'goals' : 'schedule'))
  const later = sections.find(({ level, kind: other }, index) =>
    own
      ? level <= own.level && index > sections.indexOf(own)
      : level === 1 &&
        (kind === 'goal' ? !['guiding', 'principles', 'other'].includes(other) : other === 'closing'),
  )
  const end = later ? copy.indexOf(later.block) : bodyEndIndex(blocks)
  return { at: endOf(blocks, end), isNewSection: own === undefined }
}

/** A section that is not headed as a schedule is taken for one if this many of its paragraphs go by month. */
const MIN_DATED_PARAGRAPHS = 3

/** The usual place, unless the schedule is written as paragraphs, among which an item goes by its month. */
function placeInOrder(copy: WorkingCopy, entry: Addition): ReturnType<typeof usualPlace> {
  const { first, blocks } = copy
  const usual = usualPlace(copy, entry)
  const [month] = entry.months
  const places = usual.isNewSection
    ? first.plan.sections.map(({ block }) =>
        placeInProse(first, blocks, month, copy.indexOf(block), MIN_DATED_PARAGRAPHS),
      )
    : [placeInProse(first, blocks, month, usual.at - 1)]
  const [at, other] = places.filter((place) => place !== null)
  return at === undefined || other !== undefined ? usual : { at, isNewSection: false }
}

const AUTOMATIC = { number: null, lead: null, tail: null }

export const newHeading = (id: BlockId, text: string): Block => ({
  id,
  kind: 'heading',
  level: 1,
  text,
  ...AUTOMATIC,
})

function addBlock(copy: WorkingCopy, entry: Addition, text: string, lang: Plan['lang']): void {
  const { id, kind, months } = entry
  const here = atCursor(copy, entry)
  const { at, isNewSection } = here === null ? placeInOrder(copy, entry) : { at: here, isNewSection: false }
  const block: Block = {
    id,
    kind,
    text,
    ...AUTOMATIC,
    fix: null,
    ...(kind === 'monthlyItem' && { months, monthHeading: null }),
  }
  const heading = isNewSection ? [newHeading(copy.newId(), HEADINGS[lang][kind])] : []
  const { blocks } = copy
  const next = blocks[at]
  copy.apply({ type: 'insert', blocks: [...heading, block], before: next?.id ?? null })
  if (next && isEmptyLine(next)) copy.apply({ type: 'remove', block: next.id })
  if (kind === 'monthlyItem') labelLikeNeighbours(copy, id)
  else markLikeList(copy, id)
  renumberLists(copy, blocks, id)
}

const tablesOfCells = memoizeWeak(
  ({ text }: ReadText) => new Map(Array.from(text.cells.keys(), ({ id, cell }) => [id, cell?.table])),
)
const blocksWithItems = memoizeWeak(({ monthly }: Plan) => new Set(monthly.map(({ block }) => block)))

/** The table that holds `near`. Without that, the one with the most items, or with this month's if other items are blocks. */
function tableFor(copy: WorkingCopy, { near, months }: Addition): number | undefined {
  if (near !== undefined) return copy.block(near)?.cell?.table
  const { plan } = copy.first
  const tables = tablesOfCells(copy.first)
  if (tables.size === 0) return undefined
  const blocks = copy.blocks.filter(({ kind }) => kind === 'monthlyItem')
  const hasMonth = (one: { months?: readonly number[] }): boolean =>
    months.length > 0 && one.months?.join() === months.join()
  if (blocks.some(hasMonth)) return undefined
  const items = Map.groupBy(blocks.length > 0 ? plan.monthly.filter(hasMonth) : plan.monthly, ({ block }) =>
    tables.get(block),
  )
  items.delete(undefined)
  return [...items].toSorted(([, a], [, b]) => b.length - a.length)[0]?.[0]
}

/** The item of a new row. Null if that row changes how the others read. */
function addedAlone(copy: WorkingCopy, id: BlockId, blocks: readonly Block[]): Entry | null {
  const before = copy.first.reread(copy.first.front, blocks).plan.monthly
  const others = copy.read().plan.monthly.filter(({ block }) => block !== id)
  const isAlone =
    others.length === before.length &&
    before.every((item, at) => others[at] && differingFields(item, others[at]).length === 0)
  return isAlone ? copy.entryNow(id, 'monthlyItem', 0) : null
}

/** False if the plan keeps its items in no table, or the new one would not read back right there. */
function addToTable(copy: WorkingCopy, addition: Addition, lang: Plan['lang']): boolean {
  const { id, months, changes: all } = addition
  const table = tableFor(copy, addition)
  if (table === undefined) return false
  const changes = months.length === 0 ? all : { due: monthsInWords(months, null, lang), ...all }
  const monthCells = monthCellsOf(copy, table)
  if (monthCells !== null && addToMonthRow(copy, monthCells, { id, months, changes })) return true
  const [listed, known] = [blocksWithItems(copy.first.plan), tablesOfCells(copy.first)]
  const tasks = taskCellsNow(copy, table).filter(({ block }) => listed.has(block.id) || !known.has(block.id))
  const { what = '', ...fields } = changes
  const { block: like } = tasks.find(({ block }) => listed.has(block.id)) ?? {}
  const sample = like && entryIn(copy.first, { block: like.id, kind: 'monthlyItem', index: 0 })
  const { blocks: before } = copy
  return copy.attempt(() => {
    addRow(copy, tasks, months, { id, text: what })
    const entry = (sample && copy.entryInExcerpt(id, { ...sample, index: 0 })) ?? addedAlone(copy, id, before)
    const [item, second] = entry
      ? entriesInText(entry).flatMap(({ reading }) => ('task' in reading ? reading : []))
      : []
    if (!entry || !item || second) return false
    // The row names its month as the others do, which a bare month is not to replace.
    const { due, ...rest } = fields
    const isDated = item.months.join() === months.join()
    writeFields(copy, entry, isDated && due === monthsInWords(months, null, lang) ? rest : fields)
    return true
  })
}

export function addEntry(
  copy: WorkingCopy,
  operation: AddEntry & { kind: EntryKind },
): OperationRefusal | null {
  const { id, kind, changes } = operation
  const { plan, front, text } = copy.first
  if (!changes.what?.trim()) return 'needsWhat'
  const lang = langFor(changes.what, plan)
  const blank = newEntry(kind, operation.months)
  const result = rewriteEntry(
    {
      ...blank,
      context: { ...blank.context, ...text.conventions },
      printing: copy.first.front.fields ?? 'typed',
    },
    changes,
    lang,
  )
  // A lunar festival has its month only in the plan's year.
  const isLunar = result.entry.months.length === 0 && parseField(kind, 'due', changes.due ?? '') !== null
  const [dated] = isLunar
    ? readPlan({ ...front, period: plan.period }, [{ id, kind, text: result.text }]).monthly
    : []
  const months = kind === 'goal' ? [] : (dated?.months ?? result.entry.months)
  // A month's last row may be prose, but the month's new items belong in the schedule.
  const beside = operation.near && copy.block(operation.near)?.kind
  const near =
    !operation.months?.length || beside === 'monthlyItem' || beside === 'cell' ? operation.near : undefined
  const addition = { ...operation, months, near }
  if (kind === 'goal' || !addToTable(copy, addition, lang)) addBlock(copy, addition, result.text, lang)
  return null
}
