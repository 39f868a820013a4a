/** The text while a list of operations is written: its steps so far, and where the caller's entries are now. */
import type { Block } from '#shared/plan/blocks/block.ts'
import { endOfWords } from '#shared/plan/fields/fields.ts'
import type { BlockId } from '#shared/plan/ids.ts'
import { memoizeWeak } from '#shared/plan/lib/memoize.ts'
import type { Sum } from '#shared/plan/plan.ts'
import type { Decision } from '#shared/plan/decisions/decision.ts'
import { rowDecision } from '#shared/plan/decisions/parts.ts'
import {
  type CellContext,
  type EntryKind,
  fieldLinesBelow,
  kindOf,
  MAX_FIELD_LINES,
  type Reading,
} from '#shared/reading/reader/entries.ts'
import type { PlanReading } from '#shared/reading/reader/read.ts'
import { withoutStruck } from '#shared/reading/reader/text.ts'
import { indexAtWords } from '#shared/reading/reader/matchRows.ts'
import { applyStep, type Step, type Text } from './change.ts'
import { excerptAround } from './excerpt.ts'
import { spanAfter } from '../fields/blockText.ts'
import { type Entry, entryIn, entryOfSource } from '../fields/entry.ts'
import type { EntryRef, BlockSpan } from '../operations.ts'

export type ReadText = Text & PlanReading & Pick<Entry, 'isWordsOnly'>

/** A goal or an item as it was read after `since` steps. `index` counts rejected entries too, as an `Entry`'s does. */
export type FoundEntry = { reading: Reading; index: number; since: number }

/** A decision about an entry. It is made for the words that the entry has after the last step. */
export type PendingDecision = { about: FoundEntry; decisionFor: (reading: Reading) => Decision }

/** What a sum of money is to be after the last step. Its `words` are those after `since` steps. */
export type ExpectedSum = {
  words: BlockSpan
  since: number
  /** `unclaimed` is left out unless an entry has it, and `uncounted` if it would be a cost. Null withdraws a decision. */
  role: 'cost' | 'entry' | 'income' | 'stated' | 'subtotal' | 'leftOut' | 'unclaimed' | 'uncounted' | null
  /** The author said so, so the decision is stored even if the rules agree. */
  isDecision?: boolean
  /** No operation is refused for its sake. */
  isOptional?: boolean
  /** For a new cost: the one that it imitates. */
  model?: Sum
}

function passageAfter(passage: BlockSpan, step: Step): BlockSpan {
  const { block, start, end } = passage
  if (step.type === 'edit' && step.block === block) return { block, ...spanAfter(passage, step) }
  if (step.type !== 'copy') return passage
  const { at, from, to } = step
  if (step.source === block && start < to && end > from)
    return { block: step.block, start: Math.max(start, from) + at - from, end: Math.min(end, to) + at - from }
  return step.block === block && start >= at
    ? { block, start: start + to - from, end: end + to - from }
    : passage
}

const rowsById = memoizeWeak(
  ({ text }: PlanReading) => new Map(Array.from(text.cells, ([{ id }, row]) => [id, row])),
)

const indexesById = memoizeWeak(
  ({ blocks }: Text) => new Map(blocks.map(({ id }, at) => [id, at] as const).reverse()),
)

function foundIn({ sourceOf }: PlanReading, block: BlockId, since: number): FoundEntry[] {
  const { goals = [], monthly = [] } = sourceOf(block)?.reading ?? {}
  return [goals, monthly].flatMap((readings) => readings.map((reading, index) => ({ reading, index, since })))
}

export class WorkingCopy {
  /** The text that the operations refer to. */
  readonly first: ReadText
  readonly newId: () => BlockId
  readonly steps: Step[] = []
  blocks: readonly Block[]
  readonly answers: PendingDecision[] = []
  readonly expectedSums: ExpectedSum[] = []
  /** The owners that an entry had, and no longer has. */
  readonly formerOwners: string[] = []
  private readonly rows: [BlockId, CellContext][] = []
  private rowsByCell: Map<BlockId, CellContext> | undefined
  private columns: Set<number | undefined> | undefined
  /** Where each block was last found. One operation looks for its block many times. */
  private readonly indexes = new Map<BlockId, number>()
  private lastRead: ReadText

  constructor(first: ReadText, newId: () => BlockId) {
    this.first = this.lastRead = first
    this.newId = newId
    this.blocks = first.blocks
  }

  apply(step: Step): void {
    this.blocks = applyStep(this.blocks, step, (id) => this.indexOf(id))
    this.steps.push(step)
  }

  /** Takes the steps and answers of `write` back unless it returns true. */
  attempt(write: () => boolean): boolean {
    const { blocks } = this
    const lists = [this.steps, this.answers, this.expectedSums, this.rows].map((list) => ({
      list,
      count: list.length,
    }))
    if (write()) return true
    this.blocks = blocks
    if (lists.some(({ list, count }) => list === this.rows && list.length > count))
      this.rowsByCell = undefined
    for (const { list, count } of lists) list.length = count
    return false
  }

  /** Without `since`, the words are those of the text as it is now. */
  expectSum({ since = this.steps.length, ...sum }: Omit<ExpectedSum, 'since'> & { since?: number }): void {
    this.expectedSums.push({ ...sum, since })
  }

  /** The author's decision about a sum of the caller's text. */
  decideSum(words: BlockSpan, role: ExpectedSum['role']): void {
    this.expectSum({ words, since: 0, role, isDecision: true })
  }

  decideRow(about: FoundEntry, is: 'dropped' | 'kept'): void {
    this.answers.push({ about, decisionFor: (now) => rowDecision(now, is) })
  }

  /** Records what a task's row says now, so that placing other rows needs no new reading of the table. */
  noteRow(block: BlockId, row: CellContext): void {
    this.rows.push([block, row])
    this.rowsByCell?.set(block, row)
    if (row.holds === 'tasks') this.taskColumns().add(this.block(block)?.cell?.column)
  }

  /** The columns in which any table has held a task. Looking here first spares asking about each cell. */
  taskColumns(): Set<number | undefined> {
    return (this.columns ??= new Set(
      [...this.first.text.cells].flatMap(([{ cell }, { holds }]) => (holds === 'tasks' ? cell?.column : [])),
    ))
  }

  /** What each cell's row says, by the caller's reading and `noteRow`. */
  rowsNow(): (block: BlockId) => CellContext | undefined {
    const rows = (this.rowsByCell ??= new Map([...rowsById(this.first), ...this.rows]))
    return (block) => rows.get(block)
  }

  indexOf(id: BlockId): number {
    const { blocks } = this
    const known = this.indexes.get(id) ?? indexesById(this.first).get(id) ?? 0
    // A step shifts the other blocks by a few places, so the search spreads from there.
    for (let away = 0; away <= known || known + away < blocks.length; away++) {
      const index = blocks[known + away]?.id === id ? known + away : known - away
      if (index < 0 || blocks[index]?.id !== id) continue
      this.indexes.set(id, index)
      return index
    }
    return -1
  }

  block(id: BlockId): Block | undefined {
    return this.blocks[this.indexOf(id)]
  }

  /** The text as it is now. The reader is incremental, but a call still takes time in proportion to the plan. */
  read(): ReadText {
    const { blocks, first } = this
    if (this.lastRead.blocks !== blocks)
      this.lastRead = { ...first, blocks, ...first.reread(first.front, blocks) }
    return this.lastRead
  }

  /** A block's goals and items now, rejected ones included. */
  entriesIn(block: BlockId): FoundEntry[] {
    return foundIn(this.read(), block, this.steps.length)
  }

  /** The same in the caller's text. */
  firstEntriesIn(block: BlockId): FoundEntry[] {
    return foundIn(this.first, block, 0)
  }

  passageNow(passage: BlockSpan, since = 0): BlockSpan {
    let now = passage
    for (let at = since, step = this.steps[at]; step; step = this.steps[++at]) now = passageAfter(now, step)
    return now
  }

  /** What an entry has become through the later steps; undefined if it is gone. */
  follow({ reading, index, since }: FoundEntry): FoundEntry | undefined {
    const { block, start, quote } = reading
    // Another entry may be added before this one's full stop.
    const words = this.passageNow({ block, start, end: start + endOfWords(quote) }, since)
    const { goals = [], monthly = [] } = this.read().sourceOf(words.block)?.reading ?? {}
    const alike = kindOf(reading) === 'goal' ? goals : monthly
    const at = indexAtWords(alike, words, index)
    return alike[at] && { reading: alike[at], index: at, since: this.steps.length }
  }

  /** The words of an entry that was found in the text as it is now. */
  entryOf(found: FoundEntry | undefined): Entry | null {
    return found ? this.entryNow(found.reading.block, kindOf(found.reading), found.index) : null
  }

  /** A block's entry in the text as it is now, by an index that counts rejected entries too. */
  entryNow(block: BlockId, kind: EntryKind, index: number): Entry | null {
    const text = this.read()
    const source = text.sourceOf(block)
    return source && { ...entryOfSource(text, source, kind), index }
  }

  /** The entry in a cell of a long table, without a new reading. `like` is one of that table. Null in a short table. */
  entryInExcerpt(id: BlockId, like: Entry, hasAllSharers = false): Entry | null {
    const expected = this.rowsNow()(id)
    const found =
      expected &&
      excerptAround(this.blocks, this.indexOf(id), expected, this.first.text.conventions, hasAllSharers)
    if (!found) return null
    const { block, table, row } = found
    return { ...like, block, text: block.text, table, context: { ...like.context, cell: row } }
  }

  /** Whether an entry of the caller's text still has its words, marks and months. */
  private isUntouched({ block: { id }, context }: Entry): boolean {
    const at = this.indexOf(id)
    const [old, now] = [this.first.blocks[indexesById(this.first).get(id) ?? -1], this.blocks[at]]
    const below = fieldLinesBelow(withoutStruck(this.blocks.slice(at, at + 1 + MAX_FIELD_LINES)), 0)
    return (
      (['text', 'marks', 'months', 'fix'] as const).every((name) => old?.[name] === now?.[name]) &&
      below.map(({ text }) => `\n${text}`).join('') === context.below
    )
  }

  /** The entry that the caller meant, in the text as it is now. */
  entryAt(ref: EntryRef): Entry | null {
    const entry = entryIn(this.first, ref)
    if (entry === null) return null
    // A step leaves the entries of other blocks as they were, so a list of operations needs only one reading.
    if (this.isUntouched(entry)) {
      const own = entry.table ? this.entryInExcerpt(ref.block, entry) : entry
      if (own !== null || this.steps.length === 0) return own ?? entry
    }
    const before = ref.span ? undefined : foundAt(this.firstEntriesIn(ref.block), entry)
    if (before === undefined) return entryIn(this.read(), ref)
    return this.entryOf(this.follow(before))
  }
}

export const foundAt = (
  all: readonly FoundEntry[],
  { kind, index }: { kind: EntryKind; index: number },
): FoundEntry | undefined => all.find((one) => kindOf(one.reading) === kind && one.index === index)
