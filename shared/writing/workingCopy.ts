/** The text while a list of operations is written: its steps so far, and where the caller's entries are now. */
import type { Block } from '#shared/plan/block.ts'
import { endOfWords, type FieldName } from '#shared/plan/fields.ts'
import type { BlockId } from '#shared/plan/ids.ts'
import { kindOf, quoteSpan, type Reading } from '#shared/reading/reader/fields/spans.ts'
import type { EntryKind } from '#shared/reading/reader/fields/values.ts'
import type { PlanReading } from '#shared/reading/reader/read.ts'
import type { Span } from '#shared/reading/reader/text/clauses.ts'
import { applyStep, type Step, type Text } from './change.ts'
import { spanAfter } from './fields/blockText.ts'
import { type Entry, entryIn } from './fields/entry.ts'
import type { EntryRef, Passage } from './operations.ts'

export type ReadText = Text & PlanReading & Pick<Entry, 'isWordsOnly'>

/** A goal or an item as it was read after `since` steps. `index` counts rejected entries too, as an `Entry`'s does. */
export type Found = { reading: Reading; index: number; since: number }

function passageAfter(passage: Passage, step: Step): Passage {
  const { block, start, end } = passage
  if (step.type === 'edit' && step.block === block) return { block, ...spanAfter(passage, step) }
  if (step.type !== 'copy' || step.source !== block || start >= step.to || end <= step.from) return passage
  const shift = step.at - step.from
  return { block: step.block, start: Math.max(start, step.from) + shift, end: Math.min(end, step.to) + shift }
}

/** The reading that shares most of these words. Of several with the same words, the one nearest to `index`. */
export function bestMatch(readings: readonly Reading[], words: Span, index: number): number {
  const scores = readings.map((reading, at) => {
    const { start, end } = quoteSpan(reading)
    const shared = Math.min(end, words.end) - Math.max(start, words.start)
    const share = shared / (Math.max(end, words.end) - Math.min(start, words.start))
    return shared > 0 ? share + 1e-6 / (1 + Math.abs(at - index)) : 0
  })
  const best = Math.max(0, ...scores)
  return best === 0 ? -1 : scores.indexOf(best)
}

function foundIn({ sourceOf }: PlanReading, block: BlockId, since: number): Found[] {
  const { goals = [], monthly = [] } = sourceOf(block)?.reading ?? {}
  return [goals, monthly].flatMap((readings) => readings.map((reading, index) => ({ reading, index, since })))
}

export class WorkingCopy {
  /** The text that the operations refer to. */
  readonly first: ReadText
  readonly newId: () => BlockId
  readonly steps: Step[] = []
  blocks: readonly Block[]
  /** The entries that the author confirmed by entering a value. */
  readonly confirmed: Found[] = []
  /** The values that she entered in a sentence or a row, where no label shows it. */
  readonly entered: { about: Found; field: FieldName }[] = []
  /** The owners that an entry had, and no longer has. */
  readonly formerOwners: string[] = []
  private readonly visited = new Set<BlockId>()
  private lastRead: ReadText

  constructor(first: ReadText, newId: () => BlockId) {
    this.first = this.lastRead = first
    this.newId = newId
    this.blocks = first.blocks
  }

  apply(step: Step): void {
    this.blocks = applyStep(this.blocks, step)
    this.steps.push(step)
    if (step.type === 'mark') this.visited.add(step.block)
  }

  /** Takes the steps of `write` back unless it returns true. */
  attempt(write: () => boolean): boolean {
    const [blocks, count, entered] = [this.blocks, this.steps.length, this.entered.length]
    if (write()) return true
    this.blocks = blocks
    this.steps.length = count
    this.entered.length = entered
    return false
  }

  indexOf(id: BlockId): number {
    return this.blocks.findIndex((block) => block.id === id)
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
  entriesIn(block: BlockId): Found[] {
    return foundIn(this.read(), block, this.steps.length)
  }

  /** The same in the caller's text. */
  firstEntriesIn(block: BlockId): Found[] {
    return foundIn(this.first, block, 0)
  }

  passageNow(passage: Passage, since = 0): Passage {
    return this.steps.slice(since).reduce(passageAfter, passage)
  }

  /** What an entry has become through the later steps; undefined if it is gone. */
  follow({ reading, index, since }: Found): Found | undefined {
    const { block, start, quote } = reading
    // Another entry may be added before this one's full stop.
    const words = this.passageNow({ block, start, end: start + endOfWords(quote) }, since)
    const alike = this.entriesIn(words.block).filter((one) => kindOf(one.reading) === kindOf(reading))
    const readings = alike.map((one) => one.reading)
    return alike[bestMatch(readings, words, index)]
  }

  /** The words of an entry that was found in the text as it is now. Null if the plan lists none like it. */
  entryOf({ reading, index }: Found): Entry | null {
    const entry = entryIn(this.read(), { block: reading.block, kind: kindOf(reading), index: 0 })
    return entry && { ...entry, index }
  }

  /** The entry that the caller meant, in the text as it is now. */
  entryAt(ref: EntryRef): Entry | null {
    const entry = entryIn(this.first, ref)
    const isFirstVisit = !this.visited.has(ref.block)
    this.visited.add(ref.block)
    if (entry === null || this.steps.length === 0) return entry
    // Other blocks do not bear on a goal or item block, so a list of them needs only one reading of the plan.
    const isStandalone = entry.block.kind === 'goal' || entry.block.kind === 'monthlyItem'
    if (isStandalone && isFirstVisit) return this.indexOf(ref.block) < 0 ? null : entry
    const before = ref.span ? undefined : foundAt(this.firstEntriesIn(ref.block), entry)
    if (before === undefined) return entryIn(this.read(), ref)
    const now = this.follow(before)
    return now ? this.entryOf(now) : null
  }
}

export const foundAt = (
  all: readonly Found[],
  { kind, index }: { kind: EntryKind; index: number },
): Found | undefined => all.find((one) => kindOf(one.reading) === kind && one.index === index)
