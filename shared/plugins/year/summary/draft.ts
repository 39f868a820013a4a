import { type Block, DEFAULT_NUMBERING, ENGLISH_NUMBERING, type Front } from '#shared/plan/blocks/block.ts'
import { shortHashOf } from '#shared/plan/lib/hash.ts'
import { BlockId } from '#shared/plan/ids.ts'
import { imageAttrs } from '#shared/plan/blocks/image.ts'
import type { SummaryKind } from '#shared/plan/blocks/summaryRef.ts'
import type { Progress } from '../progress/rollUp.ts'
import { PROGRESS_WORDS } from '../progress/words.ts'
import type { SummaryAnswers } from '#shared/record/summaryAnswers.ts'
import type { Stamps } from '#shared/text/draftedFrom.ts'
import { type Context, createContext } from './context.ts'
import type { SummaryEntry } from './entries.ts'
import { stampsOf } from './factSheet.ts'
import { summarySigner, summaryPeriodOf, signatureOf, summaryTitleOf } from './frame.ts'
import { type SummaryOutline, summaryOutlineOf, type SummaryTheme } from './outline.ts'
import { goalLine, summaryTableLines } from './table.ts'
import { asName, asSentence, hasSameLetters, answerPoints, paragraphs, withoutName } from './text.ts'
import type { OfferedSentence } from './themes.ts'

const LISTED_STATUSES = ['done', 'under-way', 'postponed', 'cancelled', 'not-started'] as const
const MAX_PHOTOS_PER_PART = 3
/** The longer side, in CSS pixels. */
const PHOTO_SIDE = 340
const COLUMN_WIDTHS = [500, 200, 300]

/** A block without its id. One that starts a section has a `name`, which gives its id. */
type DraftBlock = Omit<Block, 'id'> & { name?: string }

export type DraftOptions = {
  answers?: SummaryAnswers
  /** Signs if the plan names nobody. */
  committee?: string
  /** Appends the table. Without it, each goal's result gets a sentence. */
  table?: boolean
}
export type SummaryDraft = { front: Front; blocks: Block[]; draftedFrom: Stamps }

const paragraph = (text: string): DraftBlock => ({ kind: 'paragraph', text })

const headingOf = (name: string, text: string): DraftBlock => ({
  kind: 'heading',
  level: 1,
  number: null,
  text,
  name,
})

const section = (name: string, text: string, body: readonly DraftBlock[]): DraftBlock[] =>
  body.length === 0 ? [] : [headingOf(name, text), ...body]

const ticked = (offered: readonly OfferedSentence[]): string[] =>
  offered.flatMap(({ text, isTicked }) => (isTicked ? text : []))

/** A sentence for each status, naming its rows. */
function statusLists({ words }: Context, entries: readonly SummaryEntry[], isAfterDone: boolean): string[] {
  return LISTED_STATUSES.flatMap((status) => {
    const names = new Set(entries.flatMap(({ row, name }) => (row.status === status ? name : [])))
    const frame = status === 'done' && isAfterDone ? words.moreDone : words.listed[status]
    return names.size > 0 ? frame(words.list([...names])) + words.stop : []
  })
}

const isDone = ({ row }: SummaryEntry): boolean => row.status === 'done'
const hasSentences = ({ sentences }: SummaryEntry): boolean => sentences.length > 0

/** The rows' own sentences, then lists of the rows that have none. `earlier` rows were told above. */
function tell(
  context: Context,
  entries: readonly SummaryEntry[],
  earlier: readonly SummaryEntry[],
): string[] {
  const told = entries.filter(hasSentences)
  const listed = entries.filter((one) => !hasSentences(one))
  return [
    ...told.map(({ sentences }) => sentences.join(context.words.space)),
    ...statusLists(context, listed, [...earlier, ...told].some(isDone)),
  ]
}

/** The plan's ticked sentences, the starred rows, then the others. */
function passagesOf(context: Context, { name, approach, entries }: SummaryTheme): string[] {
  // The heading names such a row already.
  const rows = entries.filter((one) => hasSentences(one) || !isDone(one) || !hasSameLetters(one.name, name))
  const starred = rows.filter(({ isStarred }) => isStarred)
  const others = rows.filter(({ isStarred }) => !isStarred)
  return [...ticked(approach), ...tell(context, starred, []), ...tell(context, others, starred)]
}

/** A goal without a sentence is in the table, or else gets one from its result. */
function withGoalsTold(context: Context, theme: SummaryTheme, hasTable: boolean): SummaryTheme {
  const { words, lang } = context
  const { verdict, comma } = PROGRESS_WORDS[lang]
  const entries = theme.entries.flatMap((entry) => {
    const { goal } = entry.row
    if (goal === null || hasSentences(entry)) return entry
    if (hasTable) return []
    const [name, , result] = goalLine(context, goal)
    const judged = goal.actual === null ? result : verdict[goal.verdict] + comma + result
    return { ...entry, sentences: [words.goal(name, judged) + words.stop] }
  })
  return { ...theme, entries }
}

function partOf(context: Context, theme: SummaryTheme, hasPhotos: boolean): DraftBlock[] {
  const texts = paragraphs(context, passagesOf(context, theme))
  const name = `part-${shortHashOf(theme.id)}`
  // It was only ticked. An empty line below it would outlast a pasted version.
  if (texts.length === 0 && theme.entries.length > 0) return [headingOf(name, theme.name)]
  return section(name, theme.name, [
    ...texts.map((text) => paragraph(withoutName(text, theme.name))),
    ...(hasPhotos ? photos(theme.entries) : []),
  ])
}

function photos(entries: readonly SummaryEntry[]): DraftBlock[] {
  const captioned = entries.flatMap(({ row, photo }): DraftBlock[] => {
    if (photo === undefined) return []
    const text = asName(row.title)
    const { width = PHOTO_SIDE, height = PHOTO_SIDE } = photo
    const image = imageAttrs(photo, null, width * Math.min(1, PHOTO_SIDE / Math.max(width, height)))
    return [{ ...paragraph(text), align: 'center', images: [{ ...image, alt: text, place: 'before' }] }]
  })
  return captioned.slice(0, MAX_PHOTOS_PER_PART)
}

/** The highlights and honours that were typed, unless `body` has them word for word. */
function achievements({ words }: Context, answers: SummaryAnswers, body: string): string[] {
  const untold = (text = ''): string[] => answerPoints(text).filter((line) => !body.includes(asName(line)))
  const honours = untold(answers.honours).map(asName)
  return [
    ...untold(answers.highlights?.join('\n')).map((line) => asSentence(line, words)),
    ...(honours.length > 0 ? [words.honours(words.list(honours)) + words.stop] : []),
  ]
}

function closing({ words }: Context, { shortcomings = '', priorities = '' }: SummaryAnswers): DraftBlock[] {
  const [gaps, steps] = [answerPoints(shortcomings), answerPoints(priorities)]
  const list = (lead: string, lines: readonly string[]): DraftBlock[] => {
    const points = lines.map((line, at) => words.point(at, lines.length) + asSentence(line, words))
    return points.length > 0 ? [paragraph(lead + points.join(words.space))] : []
  }
  const heading = gaps.length === 0 ? 'priorities' : steps.length === 0 ? 'shortcomings' : 'both'
  return section('closing', words.closing[heading], [
    ...list(words.shortcomings, gaps),
    ...list(words.priorities, steps),
  ])
}

function appendix(
  context: Context,
  { themes }: SummaryOutline,
): { notice: DraftBlock[]; pages: DraftBlock[] } {
  const { attachment, title } = context.words.table
  const kept = new Set(themes.flatMap(({ entries }) => entries.map(({ row }) => row.key)))
  const goals = context.progress.goals.filter(({ key }) => kept.has(key))
  const cells = summaryTableLines(context, goals).flatMap((line, row) =>
    line.map((text, column): DraftBlock => ({
      kind: 'cell',
      text,
      ...(row === 0 || column > 0 ? { align: 'center' } : {}),
      cell: { table: 0, row, column, header: row === 0, widths: COLUMN_WIDTHS.slice(column, column + 1) },
    })),
  )
  if (cells.length === 0) return { notice: [], pages: [] }
  const pages: DraftBlock[] = [
    { ...paragraph(attachment), page: 'portrait', name: 'table' },
    { ...paragraph(title), align: 'center', marks: [{ name: 'bold', from: 0, to: title.length }] },
    ...cells,
  ]
  return { notice: [paragraph(context.words.table.notice)], pages }
}

/** Drafts a summary in the plan's language, from fixed frames and what was entered. */
export function draftSummary(
  progress: Progress,
  kind: SummaryKind,
  today: string,
  { answers = {}, committee = '', table = true }: DraftOptions = {},
): SummaryDraft {
  const context = createContext(progress, kind)
  const { words } = context
  const { root, span, lang } = progress.baseline
  const author = summarySigner(context, committee)
  const outline = summaryOutlineOf(context, answers.outline)
  const parts = outline.themes.flatMap((theme) =>
    partOf(context, withGoalsTold(context, theme, table), answers.photos ?? false),
  )
  const opening = [
    ...ticked(outline.opening),
    ...achievements(context, answers, parts.map(({ text }) => text).join('\n')),
    words.opening(author, summaryPeriodOf(context)),
  ]
  const { notice, pages } = table ? appendix(context, outline) : { notice: [], pages: [] }
  const signature = signatureOf(context, author, today).map((line): DraftBlock => ({
    ...paragraph(line),
    align: 'right',
  }))
  const [ending = paragraph(''), ...rest] = [...notice, ...signature]
  const drafts: DraftBlock[] = [
    { kind: 'heading', level: 0, number: null, text: summaryTitleOf(context, author), name: 'opening' },
    ...(progress.reports.some(({ invented }) => invented) ? [paragraph(words.invented)] : []),
    paragraph(opening.join(words.space)),
    ...parts,
    ...closing(context, answers),
    { ...ending, name: 'signature' },
    ...rest,
    ...pages,
  ]
  const blocks = drafts.map(({ images = [], name, ...draft }, index): Block => ({
    ...draft,
    id: BlockId.parse(name === undefined ? `s${index}` : `summary-${name}`),
    images: images.map((image) => ({ ...image, id: BlockId.parse(`s${index}-photo`) })),
  }))
  return {
    front: {
      title: null,
      organisation: null,
      period: { from: span.first.slice(0, 7), to: (context.cutoff ?? span.last).slice(0, 7), text: null },
      kind: null,
      numbering: lang === 'en' ? ENGLISH_NUMBERING : DEFAULT_NUMBERING,
      summary: { kind, plan: root },
    },
    blocks,
    draftedFrom: stampsOf(context.progress),
  }
}
