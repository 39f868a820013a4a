/**
 * Blocks → the typed Plan. Pure and deterministic (RULES R1). A block's reading depends only on the block
 * and its context (readBlock.ts), and a run's only on its blocks and the state before it (blockRun.ts), so
 * `makeReader` caches both (RULES R2).
 */
import { type Block, type Front, isSetSignature } from '#shared/plan/blocks/block.ts'
import type { BlockId } from '#shared/plan/ids.ts'
import { langOfBlocks } from '#shared/plan/blocks/lang.ts'
import { splitRuns } from '#shared/plan/lib/splitRuns.ts'
import { sum } from '#shared/plan/lib/sum.ts'
import { mastheadOf } from '#shared/plan/blocks/masthead.ts'
import { type BlockLabel, blockLabels, memoizedBlockLabels } from '#shared/plan/numbering/numbering.ts'
import { allAbout, decidedBlocks, decisionOn, type Decisions } from '#shared/plan/decisions/decisions.ts'
import { ownerAnswersOf } from '#shared/plan/decisions/owners.ts'
import {
  isDrop,
  isRightAsRead,
  reasonToAsk,
  partRefOf,
  rowState,
  withoutDropped,
} from '#shared/plan/decisions/parts.ts'
import type { MonthlyItem, Period, Plan, Section } from '#shared/plan/plan.ts'
import { type BlockRun, type PlanText, readRun, type SectionCounts } from './blockRun.ts'
import { droppedIn } from './dropped.ts'
import { withEnteredTargets } from './enteredTargets.ts'
import { withDates } from './entryDates.ts'
import { hasOwnField, type Reading } from './fields/spans.ts'
import { followDecisions } from './followDecisions.ts'
import { issuedOn, frontMatterLines, signedOnIn, cleanedTitle } from './front/front.ts'
import { keptPeriod, wholePeriod } from './front/keptPeriod.ts'
import { periodSources } from './front/periodSources.ts'
import { organisationIn } from './front/organisation.ts'
import { datesOneEvent, periodIn, scheduleOf } from './front/period.ts'
import { reviewRange } from './front/review.ts'
import { doubtLostDashes } from './goals/doubts.ts'
import { dropPastGoals } from './goals/tense.ts'
import { withLineAnswers } from './lineAnswers.ts'
import { linesWithSums } from './sums/lines.ts'
import { applyPeriod } from './items/applyPeriod.ts'
import { cellContexts, isSameCellContext } from './tables/cells.ts'
import { EVENT_LINES } from './items/eventTime.ts'
import { flagAmbiguousMonths } from './items/monthDoubts.ts'
import { withoutTableNotes } from './tables/tableNotes.ts'
import { withoutMisread } from './misread.ts'
import { withCurrency } from './phrases/amounts.ts'
import { conventionsOf } from './phrases/conventions.ts'
import { type BlockContext, type BlockReading, readBlock } from './readBlock.ts'
import { INITIAL_READER_STATE, isSameState, isEqualByValue, type ReaderState } from './items/readerState.ts'
import { withoutSettledDoubt } from './settledDoubts.ts'
import { withSums } from './sums/account.ts'
import { withoutStruck } from './text/struck.ts'
import { isKeptTwin, type Twin } from './twins.ts'

/** A date in a table's first column is data. A 落款 is on the right, or across the row. */
const startsRow = ({ cell }: Block): boolean => cell?.column === 0 && (cell.columns ?? 1) === 1

/** The number of blocks that are read and cached together. */
const RUN_LENGTH = 64
/** What a block hands on to those below it shows within this many. */
const FOLLOWING_BLOCKS = 16
/** A section with this many items, making up half of its blocks, is a schedule whatever its heading. */
const MIN_SCHEDULE_ITEMS = 3

/** Indexes of blocks whose id already occurred. A merge can leave a block twice; it counts once (RULES T4). */
function duplicatesIn(blocks: readonly Block[]): Set<number> {
  const seen = new Set<string>()
  const duplicates = new Set<number>()
  for (const [index, { id }] of blocks.entries()) {
    if (seen.has(id)) duplicates.add(index)
    else seen.add(id)
  }
  return duplicates
}

function markSchedules(sections: readonly Section[], counts: readonly SectionCounts[]): Section[] {
  // A section may span several runs.
  const mostlyItems = splitRuns(counts, ({ section }) => section === null).flatMap((parts) => {
    const items = sum(parts.map((part) => part.items))
    const blocks = sum(parts.map((part) => part.blocks))
    return items >= MIN_SCHEDULE_ITEMS && items * 2 >= blocks ? [parts[0].section] : []
  })
  const schedules = new Set(mostlyItems)
  return sections.map((section) =>
    section.kind === 'measures' && schedules.has(section) ? { ...section, kind: 'schedule' } : section,
  )
}

/** Faster than `flat`, which matters on every keystroke. */
const concat = <T>(lists: readonly (readonly T[])[]): T[] => ([] as T[]).concat(...lists)

/** Reads a run, or takes it from a cache. */
type RunReader = (range: readonly [number, number], startState: ReaderState) => BlockRun

function withoutTwins(plan: Plan, twins: readonly Twin[]): Plan {
  if (twins.length === 0) return plan
  const places = new Set(twins.map(({ goal }) => `${goal.block} ${goal.start}`))
  return { ...plan, goals: plan.goals.filter(({ block, start }) => !places.has(`${block} ${start}`)) }
}

/** A row that may be one that a member dropped is asked about. Another doubt is a question already. */
const withLostAnswer = <T extends Reading>(entry: T, decisions: Decisions): T =>
  entry.doubt === null && reasonToAsk(partRefOf(entry), decisions) && !isRightAsRead(entry, decisions)
    ? { ...entry, doubt: { reason: 'reworded', readings: [] } }
    : entry

/** The stored period, or else the one that the text gives. */
function periodOf(front: Front, title: string | null, text: PlanText, runs: readonly BlockRun[]): Period {
  const { blocks, cells } = text
  const stored = front.period
  const kept = stored && keptPeriod(stored, { title, blocks })
  if (kept) return kept
  const isSource = stored === null ? () => true : periodSources(stored, title, blocks)
  const lines = frontMatterLines(
    blocks,
    (block) => cells.has(block) || datesOneEvent(block) || !isSource(block),
  )
  const schedule = scheduleOf(runs)
  if (stored === null) return periodIn(title, lines, schedule)
  // Dated stages count only if such lines gave the stored period.
  const read = periodIn(title, lines, stored.lines ? schedule : { ...schedule, stages: () => [] })
  return wholePeriod(read, title, schedule)
}

/** The `front` that it returns also has the decisions as they apply to the present words. */
function assemble(stored: Front, text: PlanText, runAt: RunReader): { plan: Plan; front: Front } {
  const { blocks, labels, cells, review } = text
  const { currency } = text.conventions
  const runs: BlockRun[] = []
  let state = INITIAL_READER_STATE
  for (let from = 0; from < blocks.length; from += RUN_LENGTH) {
    const run = runAt([from, Math.min(from + RUN_LENGTH, blocks.length)], state)
    runs.push(run)
    state = run.endState
  }
  const sections = concat(runs.map((run) => run.sections))
  const titleLine = runs.find((run) => run.title !== null)?.title ?? null
  const title = stored.title ?? (titleLine === null ? null : cleanedTitle(titleLine))
  const lines = frontMatterLines(blocks, (block) => cells.has(block))
  const period = periodOf(stored, title, text, runs)
  let texts: ReadonlyMap<string, string> | undefined
  const textOf = (entry: { block: string }): string =>
    (texts ??= new Map(blocks.map(({ id, text }) => [id, text]))).get(entry.block) ?? ''
  // What the author gave a field is planned work, whatever its words say about time.
  const isEntered = (entry: Reading): boolean =>
    entry.words !== undefined && hasOwnField(textOf(entry), entry)
  const goals = dropPastGoals(concat(runs.map((run) => run.goals)), period, isEntered).map((goal) =>
    withCurrency(goal, currency),
  )
  let cellIds: ReadonlySet<string> | undefined
  const isInTable = ({ block }: MonthlyItem): boolean =>
    (cellIds ??= new Set(Array.from(cells.keys(), ({ id }) => id))).has(block)
  const monthly = concat(runs.map((run) => applyPeriod(run.monthly, period, isInTable, isEntered))).map(
    (item) => withCurrency(item, currency),
  )
  const hasLostDash = runs.some((run) => run.hasLostDash) || allAbout('lostDash', stored.decisions).length > 0
  const outline = {
    period,
    sections: markSchedules(sections, concat(runs.map((run) => run.counts))),
    ...(review && { review: blocks.slice(review.from, review.to).map(({ id }) => id) }),
  }
  const found = { runs, textOf, lines: () => linesWithSums(outline, text) }
  const decisions = stored.decisions && followDecisions(stored.decisions, found)
  const front = decisions === stored.decisions ? stored : { ...stored, decisions }
  const asked = decidedBlocks(front === stored ? undefined : decisions, ({ about }) => about === 'question')
  const settled = <T extends Reading>(entries: T[]): T[] =>
    withoutDropped(entries, decisions).map((one) => {
      const own = one.doubt === null ? one : withoutSettledDoubt(one, textOf(one), front)
      return decisions && asked.has(one.block) ? withLostAnswer(own, decisions) : own
    })
  const dropped = decisions ? droppedIn([...goals, ...monthly], blocks, decisions) : []
  const plan = {
    lang: langOfBlocks(blocks),
    title,
    organisation:
      front.organisation ?? organisationIn(title, [...Object.values(mastheadOf(front)), ...lines], sections),
    period,
    signedOn:
      signedOnIn(blocks.filter(isSetSignature).map(({ text }) => text)) ??
      signedOnIn(frontMatterLines(blocks, (block) => cells.has(block) || startsRow(block))) ??
      issuedOn(title, lines),
    sections: outline.sections,
    goals: withEnteredTargets(settled(hasLostDash ? doubtLostDashes(goals) : goals), decisions),
    monthly: settled(flagAmbiguousMonths(monthly, blocks, labels)),
    ...(dropped.length > 0 && { dropped }),
    ...(outline.review && { review: outline.review }),
    // A summary's dates and figures are results, not commitments.
    ...(front.summary && { goals: [], monthly: [] }),
  }
  const all = withoutMisread(withDates(plan, text), blocks, isEntered, front.decisions)
  const isConfirmed = (item: MonthlyItem): boolean => isEntered(item) || rowState(item, decisions) === 'kept'
  const dated =
    cells.size === 0 ? all : { ...all, monthly: withoutTableNotes(all.monthly, isInTable, isConfirmed) }
  if (front.summary) return { plan: dated, front }
  const hidden = concat(runs.map((run) => run.twins)).filter((twin) => !isKeptTwin(twin, decisions))
  return { plan: withSums(withoutTwins(dated, hidden), text, decisions), front }
}

type Setting = Pick<PlanText, 'labels' | 'review' | 'conventions'>

/** The same labels array means the same blocks in the same order; only their text can differ. */
const isSameSetting = (a: Setting, b: Setting): boolean =>
  a.labels === b.labels && isEqualByValue([a.review, a.conventions], [b.review, b.conventions])

/** What an edit cannot have changed is taken from the `last` version of the text. */
function planTextOf(
  front: Front,
  written: readonly Block[],
  labels: Setting['labels'],
  last?: PlanText,
): PlanText {
  const blocks = withLineAnswers(withoutStruck(written), front.decisions)
  const conventions = conventionsOf(
    blocks,
    front.period,
    decisionOn({ about: 'dates' }, front.decisions)?.order,
  )
  const setting = { labels, review: front.summary ? null : reviewRange(blocks), conventions }
  const previous = last && isSameSetting(last, setting) ? last : null
  return {
    blocks,
    ...setting,
    rejected: decidedBlocks(front.decisions, isDrop),
    ownerAnswers: ownerAnswersOf(front.decisions),
    duplicates: previous?.duplicates ?? duplicatesIn(blocks),
    cells:
      previous && hasSameCells(previous.blocks, blocks) ? previous.cells : cellContexts(blocks, conventions),
  }
}

/** Reads the whole plan from scratch. */
export function readPlan(front: Front, written: readonly Block[], read = readBlock): Plan {
  const text = planTextOf(front, written, blockLabels(front, written))
  return assemble(front, text, (range, startState) => readRun(text, range, startState, read)).plan
}

const isSameContext = (a: BlockContext, b: BlockContext): boolean =>
  (Object.keys(b) as (keyof BlockContext)[]).every((field) =>
    field === 'cell' ? isSameCellContext(a.cell, b.cell) : isEqualByValue(a[field], b[field]),
  )

/** Moving a row makes new blocks of the cells around it. Their places reach a reading only through the context. */
function readsAlike(a: Block, b: Block): boolean {
  if (a === b) return true
  if (a.text !== b.text) return false
  const names = Object.keys({ ...a, ...b }) as (keyof Block)[]
  return names.every((name) => name === 'cell' || isEqualByValue(a[name], b[name]))
}

/** The line before a table counts too: it may give the unit of its amounts. */
const hasSameCells = (a: readonly Block[], b: readonly Block[]): boolean =>
  b.every((block, index) => block === a[index] || (block.kind !== 'cell' && b[index + 1]?.kind !== 'cell'))

/** Whether a range holds the same blocks. A cell's context must match too, since other rows determine it. */
function isSameRange(a: PlanText, b: PlanText, [from, to]: readonly [number, number]): boolean {
  for (let index = from; index < Math.min(to + EVENT_LINES, b.blocks.length); index++) {
    const block = b.blocks[index]
    if (block === undefined || a.blocks[index] !== block) return false
    if (a.rejected.has(block.id) !== b.rejected.has(block.id)) return false
    if (!isEqualByValue(a.ownerAnswers.get(block.id), b.ownerAnswers.get(block.id))) return false
    if (block.kind === 'cell' && !isSameCellContext(a.cells.get(block) ?? null, b.cells.get(block) ?? null))
      return false
  }
  return true
}

/** How a block was read. */
export type BlockSource = { block: Block; context: BlockContext; reading: BlockReading }

/** A merge goes back and forth between a block's versions: the base, both sides, and its own. */
const KEPT_READINGS = 4

const byBlock = (sources: readonly BlockSource[]): Map<BlockId, BlockSource[]> =>
  Map.groupBy(sources, ({ block }) => block.id)

type CachedRun = { startState: ReaderState; run: BlockRun; sources: BlockSource[] }

function readSources(
  text: PlanText,
  range: readonly [number, number],
  startState: ReaderState,
  read: (block: Block, context: BlockContext) => BlockSource,
): Omit<CachedRun, 'startState'> {
  const sources: BlockSource[] = []
  const run = readRun(text, range, startState, (block, context) => {
    const source = read(block, context)
    sources.push(source)
    return source.reading
  })
  return { run, sources }
}

export type PlanReading = {
  plan: Plan
  /** As it was given, with each line's decisions also on its present words. */
  front: Front
  labels: readonly BlockLabel[]
  text: PlanText
  /** In text order. A block that only gives the fields of another is left out. */
  sources: () => BlockSource[]
  /** The `sources`, and then the readings that the reader keeps of each block's last few versions. */
  cached: () => BlockSource[]
  /** Null if the block is gone, or is left out of `sources`. */
  sourceOf: (id: BlockId) => BlockSource | null
  /** The run of blocks around one, as it would read if that block were replaced by `edited`. */
  readAround: (edited: Block) => BlockRun
  /** Reads another version of the text, with the same cache. */
  reread: (front: Front, blocks: readonly Block[]) => PlanReading
}

/**
 * An incremental `readPlan`: it reads a block again only if its content or its context changed.
 * `labels` stays the same array until a number or month heading changes. It starts with another reader's `known` blocks.
 */
export function makeReader(
  known: readonly BlockSource[] = [],
): (front: Front, blocks: readonly Block[]) => PlanReading {
  let readings = byBlock(known)
  const readCached = (block: Block, context: BlockContext): BlockSource => {
    const earlier = readings.get(block.id) ?? []
    const same = earlier.find((one) => readsAlike(one.block, block) && isSameContext(one.context, context))
    if (same) return same.block === block ? same : { block, context, reading: same.reading }
    const source = { block, context, reading: readBlock(block, context) }
    readings.set(block.id, [source, ...earlier.slice(0, KEPT_READINGS - 1)])
    return source
  }
  const labelsOf = memoizedBlockLabels()
  let last: { text: PlanText; runs: Map<number, CachedRun> } | null = null
  return function reread(front, written) {
    const text = planTextOf(front, written, labelsOf(front, written), last?.text)
    const { blocks, labels } = text
    const previous = last && isSameSetting(last.text, text) ? last : null
    const runs = new Map<number, CachedRun>()
    const assembled = assemble(front, text, (range, startState) => {
      const [from] = range
      const old = previous?.runs.get(from)
      const isValid =
        previous !== null &&
        old !== undefined &&
        isSameState(old.startState, startState) &&
        isSameRange(previous.text, text, range)
      const own = isValid ? old : readSources(text, range, startState, readCached)
      runs.set(from, { ...own, startState })
      return own.run
    })
    last = { text, runs }
    const sources = (): BlockSource[] => concat(Array.from(runs.values(), (run) => run.sources))
    // The readings of deleted blocks would otherwise stay for as long as the plan is open.
    if (readings.size > 2 * blocks.length) readings = byBlock(sources())
    let byId: Map<BlockId, BlockSource[]> | undefined
    const sourceOf = (id: BlockId): BlockSource | null => (byId ??= byBlock(sources())).get(id)?.[0] ?? null
    const readAround: PlanReading['readAround'] = (edited) => {
      const index = blocks.findIndex(({ id }) => id === edited.id)
      const from = index - (index % RUN_LENGTH)
      const range = [from, Math.min(blocks.length, index + FOLLOWING_BLOCKS)] as const
      const startState = runs.get(from)?.startState ?? INITIAL_READER_STATE
      return readRun(
        { ...text, blocks: blocks.with(index, edited) },
        range,
        startState,
        (block, context) => readCached(block, context).reading,
      )
    }
    const cached = (): BlockSource[] => [...new Set(concat([sources(), ...readings.values()]))]
    return { ...assembled, labels, text, sources, cached, sourceOf, readAround, reread }
  }
}
