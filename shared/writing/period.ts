/** Decides which period to store for a text. See docs/develop/reader.md#the-period. */
import type * as Y from 'yjs'
import { type Block, type Front, hasNoText } from '#shared/plan/blocks/block.ts'
import type { Period, Plan } from '#shared/plan/plan.ts'
import { isReadPeriod, type StoredPeriod } from '#shared/plan/blocks/storedPeriod.ts'
import { conventionsOf, keptPeriod, usualPeriod, withBasis } from '#shared/reading/reader/entries.ts'
import { makeReader } from '#shared/reading/reader/read.ts'
import { blocksOfDoc } from '#shared/text/fromDoc.ts'
import { writePeriod } from '#shared/text/period.ts'

type Text = { front: Front; blocks: readonly Block[] }
type Read = (front: Front, blocks: readonly Block[]) => { plan: Plan }

/** Stored for an edited plan without a period, so that the reader takes none from its running text. */
export const NO_PERIOD: StoredPeriod = { from: null, to: null, text: null, basis: '-' }
/** An edit that puts more blocks than these on a blank page brings a whole plan. */
const FEW_BLOCKS = 5

const planWith = (period: StoredPeriod | null, { front, blocks }: Text, read: Read): Plan =>
  read({ ...front, period }, blocks).plan

/** Records where Q1 starts, so that a later sentence about a financial year moves no row. */
function withQuarters(
  period: StoredPeriod,
  { blocks }: Text,
  kept: StoredPeriod | null = null,
): StoredPeriod {
  const { isEnglish, firstMonth } = conventionsOf(blocks, kept)
  return isEnglish && !period.isChosen ? { ...period, firstMonth } : period
}

/** `kept` is the stored period, if it still holds. */
const toStore = (
  { period, title }: Plan,
  text: Text,
  kept: StoredPeriod | null = null,
): StoredPeriod | null =>
  period.from === null
    ? null
    : withQuarters(withBasis(period, { title, blocks: text.blocks }, kept?.isChosen), text, kept)

const rowsOf = ({ goals, monthly }: Plan): string => JSON.stringify([goals, monthly])

const covers = (outer: Period, inner: Period): boolean =>
  outer.from === null || (outer.from <= (inner.from ?? '') && (outer.to ?? '') >= (inner.to ?? ''))

/** The period to store for a text as it stands, so that no row changes. Null if it gives none. */
export function periodOfText(text: Text, read: Read = makeReader()): StoredPeriod | null {
  const stored = text.front.period
  if (stored !== null && stored.basis === undefined) return stored
  const { plan } = read(text.front, text.blocks)
  if (stored === null) {
    if (plan.period.from === null) return null
    // A half-written term gets room for its other months.
    const whole = planWith({ ...NO_PERIOD, lines: text.blocks.map(({ id }) => id) }, text, read)
    return toStore(covers(whole.period, plan.period) && rowsOf(whole) === rowsOf(plan) ? whole : plan, text)
  }
  const head = { title: plan.title, blocks: text.blocks }
  const kept = keptPeriod(stored, head)
  const next = toStore(plan, text, kept && stored)
  // While she retypes the year there is none, and the stored period waits for the new one.
  if (next === null || (kept !== null && next.basis === '')) return stored
  return kept !== null && stored.lines !== undefined ? stored : next
}

/** A new title that names a school year or term gives a period, even if the schedule has no month headings. */
function orUsual(period: StoredPeriod | null, text: Text, read: Read, before?: Text): StoredPeriod | null {
  const plan = planWith(period, text, read)
  const usual = plan.period.from === null ? usualPeriod(plan.title) : null
  if (usual === null || (before && read(before.front, before.blocks).plan.title === plan.title)) return period
  return toStore({ ...plan, period: usual }, text)
}

/** The front matter of a new plan. */
export function withPeriod(front: Front, blocks: readonly Block[], read: Read = makeReader()): Front {
  const text = { front, blocks }
  return { ...front, period: orUsual(periodOfText(text, read), text, read) }
}

/** The period to store after an edit. A draft that had none keeps what it read before. */
export function periodAfter(before: Text, after: Text, read: Read = makeReader()): StoredPeriod | null {
  const stored = after.front.period
  const isWholePlan = hasNoText(before.blocks) && after.blocks.length > before.blocks.length + FEW_BLOCKS
  if (isWholePlan && (stored === null || isReadPeriod(stored)))
    return withPeriod({ ...after.front, period: null }, after.blocks, read).period
  const period = stored ?? periodOfText(before, read) ?? withQuarters(NO_PERIOD, before)
  return orUsual(periodOfText({ ...after, front: { ...after.front, period } }, read), after, read, before)
}

/** The period that a writer chose. */
export const chosenPeriod = (from: string, to: string, plan: Plan, blocks: readonly Block[]): StoredPeriod =>
  withBasis({ from, to, text: plan.period.text }, { title: plan.title, blocks }, true)

/** Makes an edit outside the editor, and stores the period with it. An edit that changes no block stores none. */
export function keepingPeriod(doc: Y.Doc, edit: () => void): void {
  const before = blocksOfDoc(doc)
  doc.transact(() => {
    edit()
    const after = blocksOfDoc(doc)
    if (JSON.stringify(after.blocks) !== JSON.stringify(before.blocks))
      writePeriod(doc, periodAfter(before, after))
  })
}
