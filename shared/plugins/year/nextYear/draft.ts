import type { Block, Front } from '#shared/plan/blocks/block.ts'
import { isoMonth } from '#shared/plan/calendar/days.ts'
import { parseMonth } from '#shared/plan/calendar/spans.ts'
import type { BlockId } from '#shared/plan/ids.ts'
import { lunarFestivalsIn } from '#shared/plan/calendar/lunar.ts'
import type { Month, Plan } from '#shared/plan/plan.ts'
import { contentOfNodes } from '#shared/reading/inputs/planJson.ts'
import { withBasis } from '#shared/reading/reader/entries.ts'
import { readPlan } from '#shared/reading/reader/read.ts'
import type { Progress } from '../progress/rollUp.ts'
import { PROGRESS_WORDS } from '../progress/words.ts'
import type { DraftNote } from '#shared/text/draftNotes.ts'
import { NODES } from '#shared/text/schema.ts'
import type { NodeJson } from '#shared/text/toNodes.ts'
import { addSection, carryOver, type Leftovers, leftovers, resultNotes } from './carryOver.ts'
import {
  type NodeTextEdit,
  editNode,
  editedText,
  type ParagraphNode,
  paragraphNodes,
  nodeJsonText,
} from './editNodes.ts'
import { festivalMove, followFestival, redateSentence } from './festivals.ts'
import { ordinalFinder } from './ordinals.ts'
import { nextTitle, periodsOf, renamePeriod, termIn } from './reviewAndPlan.ts'
import { moveScheduleNode } from './schedule.ts'
import { otherHalf, otherMonths, otherTerm, seasonalWord } from './terms.ts'
import { NOTE_WORDS } from './words.ts'
import { changesTerm, type Shift, shiftLabel, shiftOf, shiftYears, wholeYears } from './years.ts'

export type NextYearSource = {
  front: Front
  nodes: readonly NodeJson[]
  progress: Progress | null
  /** Those of the summary's priorities that somebody chose to add. */
  priorities?: readonly string[]
}
export type NextYearDraft = {
  front: Front
  nodes: NodeJson[]
  blocks: Block[]
  notes: DraftNote[]
  /** Null if the source names no year, so that nothing was re-dated. */
  shift: Shift | null
  shiftedYears: number
  /** The paragraphs that review past work. They are kept as they were, for rewriting. */
  rewrites: number
  /** Whether the months moved by six. */
  isOtherTerm: boolean
  /** Null without reports. */
  leftovers: Leftovers | null
}
type Note = Omit<DraftNote, 'block'>

const DATE_WITH_WEEKDAY = /\d{1,2}[日号號]\s?[（(]?(?:[周週]|星期)[一二三四五六日天][）)]?/gu

/** 2025年工作回顾. Other headings of a review may state its results. */
const REVIEW_HEADING = /回[顾顧]|[总總小][结結]|情[况況]|主要工作|[问問][题題]|不足/u

const clone = (node: NodeJson): NodeJson => ({
  ...node,
  ...(node.content && { content: node.content.map(clone) }),
})
const startMonth = ({ period }: Plan): Month => Number(period.from?.slice(5) ?? 1)

/** Re-dates an item's month heading. For the other term, its months move by six. */
function shiftMonths(node: NodeJson, shift: Shift): void {
  const { monthHeading: heading, months: stored } = node.attrs ?? {}
  const months = typeof stored === 'string' && stored !== '' ? stored.split(',').map(Number) : []
  const isMoved = changesTerm(shift) && months.length > 0
  if (isMoved) node.attrs = { ...node.attrs, months: months.map(otherHalf).join() }
  if (typeof heading !== 'string') return
  const by = Math.floor(shift.by) + Number(isMoved && (months[0] ?? 0) > 6)
  const dated = shiftLabel(heading, { ...shift, by })
  const moved = isMoved ? otherMonths(dated) : dated
  // A heading in other words, such as 第一季度, gives way to the automatic one.
  node.attrs = { ...node.attrs, monthHeading: isMoved && moved === dated ? null : moved }
}

function shiftFront(front: Front, { period }: Plan, shift: Shift): Front {
  const { documentNumber } = front
  const month = (value: string | null): string | null => value && isoMonth(parseMonth(value) + 12 * shift.by)
  return {
    ...front,
    ...(documentNumber && {
      documentNumber: documentNumber.replace(
        /(?:19|20)\d\d/u,
        (year) => `${Number(year) + wholeYears(shift)}`,
      ),
    }),
    period: front.period && {
      from: month(period.from),
      to: month(period.to),
      text: period.text && shiftLabel(period.text, shift),
    },
  }
}

/** Re-dates a paragraph's lunar festivals in place. What cannot be re-dated safely is flagged for review. */
function redateFestivals(
  nodes: NodeJson[],
  { node, block }: ParagraphNode,
  plan: Plan,
  shift: Shift,
): Note[] {
  const words = NOTE_WORDS[plan.lang]
  const { day, comma } = PROGRESS_WORDS[plan.lang]
  const sentences = [...nodeJsonText(node).matchAll(/[^。；;\n]+/gu)]
  const edits: NodeTextEdit[] = []
  const notes: Note[] = []
  for (const { 0: sentence, index } of sentences) {
    const move = festivalMove(sentence, plan.period, shift)
    if (move === null) continue
    const item = plan.monthly.find((one) => one.block === block && one.quote.includes(move.name))
    // Prose that only names the festival is dated when it is read.
    const isPlaced = item !== undefined && (Boolean(node.attrs?.['months']) || !nodes.includes(node))
    if (!isPlaced && !/[\d一二三四五六七八九十]月/u.test(sentence)) continue
    const dates = redateSentence(sentence, index, move)
    edits.push(...(dates ?? []))
    let isSettled = dates !== null
    let isChanged = editedText(sentence, dates ?? [], index) !== sentence
    const [month, ...otherMonths] = isPlaced ? item.months : []
    if (item && dates && month !== undefined) {
      const target = dates[0]?.month ?? followFestival(month, move)
      const hasFinerTime = dates.length === 0 && (item.part !== null || item.time !== null)
      const mayMove = sentences.length === 1 && otherMonths.length === 0 && !item.fixed.includes('months')
      // A festival that moves before the first month stays at the top of the schedule.
      const start = target === startMonth(plan) - 1 ? target : startMonth(plan)
      isSettled =
        !hasFinerTime &&
        (item.months.includes(target) || (mayMove && moveScheduleNode(nodes, node, target, start)))
      isChanged ||= !item.months.includes(target)
    }
    const date = words.festival(move.name, day(move.to.month, move.to.day))
    const quote = move.name
    if (!isSettled) notes.push({ kind: 'review', quote, text: date + comma + words.checkDate })
    else if (isChanged) notes.push({ kind: 'festival', quote, text: date + comma + words.redated })
  }
  editNode(node, edits)
  return notes
}

/** Drafts the plan for `by` years later, which `choicesFor` offers. Block ids and formatting are kept. */
export function draftNextYear(source: NextYearSource, by: number, newId: () => BlockId): NextYearDraft {
  const nodes = source.nodes.map(clone)
  const plan = readPlan(source.front, contentOfNodes(source.front, nodes).blocks)
  const words = NOTE_WORDS[plan.lang]
  const chosen = shiftOf(plan, by)
  const periods = chosen && periodsOf(plan.title ?? '', chosen)
  // September's work stays in September when a half-year's plan becomes a year's.
  const shift = chosen && periods?.isWholeYear ? { ...chosen, by: Math.ceil(by) } : chosen
  const years = shift?.by ?? by
  const review = new Set(plan.review)
  const isOtherTerm = shift !== null && changesTerm(shift)
  const notes: DraftNote[] = []
  let [shiftedYears, rewrites] = [0, 0]

  const isReview = (block: BlockId | undefined): boolean => block !== undefined && review.has(block)
  const paragraphs = paragraphNodes(nodes)
  // Before any item moves and hands its heading to the next.
  if (shift) for (const { node, block } of paragraphs) if (!isReview(block)) shiftMonths(node, shift)
  const ordinalsIn = ordinalFinder(
    paragraphs.map(({ node, block }) => (isReview(block) ? '' : nodeJsonText(node))),
    years,
  )
  for (const paragraph of paragraphs) {
    const { node, block } = paragraph
    const text = nodeJsonText(node)
    const isTitle = node.attrs?.['level'] === 0 || text.trim() === plan.title
    const isHeading = node.type === NODES.heading
    if (chosen && periods && (isTitle || (isHeading && (isReview(block) || termIn(text))))) {
      const period = isReview(block) ? periods.reviewed : periods.planned
      const renamed = isTitle ? nextTitle(text, chosen) : renamePeriod(text, period)
      if (renamed !== text) {
        editNode(node, [{ start: 0, end: text.length, text: renamed }])
        shiftedYears++
        continue
      }
    }
    // Re-dating last year's facts would claim them for the new year.
    if (block !== undefined && isReview(block) && !(isHeading && REVIEW_HEADING.test(text))) {
      if (text.trim() === '') continue
      notes.push({ kind: 'review', block, quote: text, text: words.rewrite })
      rewrites++
      continue
    }
    const own = ordinalsIn(text).map((one): Note => ({
      ...one,
      kind: 'review',
      text: words.ordinal(one.quote),
    }))
    if (shift !== null) {
      const { edits, kept } = shiftYears(text, shift, isTitle || isReview(block))
      editNode(node, edits)
      shiftedYears += edits.length
      for (const one of kept) own.push({ ...one, kind: 'review', text: words.keptYear(one.quote) })
      const half = periods?.isWholeYear && termIn(text)
      if (half) own.push({ kind: 'review', quote: half, text: words.wholeYear(half) })
      if (isOtherTerm) {
        // Elsewhere, 上学期 alone may mean the term before.
        const dated = nodeJsonText(node)
        const isNamed = ({ start }: NodeTextEdit): boolean =>
          isTitle || /(?:\d年|[学學]年)度?第?$/u.test(dated.slice(0, start))
        editNode(node, otherTerm(dated).filter(isNamed))
        const quote = !isTitle && seasonalWord(nodeJsonText(node))
        if (quote) own.push({ kind: 'review', quote, text: words.season(quote) })
      } else own.push(...redateFestivals(nodes, paragraph, plan, shift))
    } else if (node.attrs?.['months']) {
      for (const { name } of lunarFestivalsIn(text))
        own.push({ kind: 'review', quote: name, text: words.checkFestival(name) })
    }
    for (const [quote] of nodeJsonText(node).matchAll(DATE_WITH_WEEKDAY))
      own.push({ kind: 'review', quote, text: words.weekday })
    if (block !== undefined) notes.push(...own.map((note) => ({ ...note, block })))
  }
  // Without any report, nothing is known about what was finished.
  const progress = source.progress?.reports.length ? source.progress : null
  const start = isOtherTerm ? otherHalf(startMonth(plan)) : startMonth(plan)
  const priorities = (source.priorities ?? []).map((text) => ({
    type: NODES.paragraph,
    attrs: { id: newId() },
    content: [{ type: 'text', text }],
  }))
  if (progress)
    notes.push(...resultNotes(progress, isOtherTerm), ...carryOver(nodes, progress, start, years, newId))
  addSection(nodes, words.prioritiesHeading, priorities, newId)

  const front = shift === null ? source.front : shiftFront(source.front, plan, shift)
  if (chosen && source.front.title) front.title = nextTitle(source.front.title, chosen)
  if (periods?.isWholeYear) front.period = null
  const { blocks } = contentOfNodes(front, nodes)
  if (shift && front.period && source.front.period?.basis !== undefined) {
    const { title } = readPlan(front, blocks)
    front.period = withBasis(front.period, { title, blocks }, source.front.period.isChosen)
  }
  const top = paragraphs[0]?.block
  if (front.documentNumber && top !== undefined)
    notes.unshift({ kind: 'review', block: top, quote: front.documentNumber, text: words.documentNumber })
  return {
    front,
    nodes,
    blocks,
    notes,
    shift: chosen,
    shiftedYears,
    rewrites,
    isOtherTerm,
    leftovers: progress && leftovers(progress),
  }
}
