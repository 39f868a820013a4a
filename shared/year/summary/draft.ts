import { type Block, DEFAULT_NUMBERING, ENGLISH_NUMBERING, type Front } from '#shared/plan/block.ts'
import { hashOf } from '#shared/plan/hash.ts'
import { BlockId } from '#shared/plan/ids.ts'
import { imageAttrs } from '#shared/plan/image.ts'
import type { SummaryKind } from '#shared/plan/summaryRef.ts'
import type { Progress } from '#shared/record/progress/rollUp.ts'
import { isUnreported } from '#shared/record/progress/rows.ts'
import type { SummaryAnswers } from '#shared/record/summaryAnswers.ts'
import { type Context, createContext } from './context.ts'
import type { Entry } from './entries.ts'
import { linkFigures, plainText } from './figures.ts'
import { authorOf, periodOf, titleOf } from './frame.ts'
import { isPrinted, type Outline, outlineOf, type Theme } from './outline.ts'
import { monthAt } from './period.ts'
import { FROM_OUTLINE, sentenceHashes } from './redraft.ts'
import { tableOf } from './table.ts'
import { asName, asSentence, linesOf, paragraphs } from './text.ts'
import type { Offered } from './themes.ts'

const LISTED_STATUSES = ['done', 'under-way', 'postponed', 'cancelled', 'not-started'] as const
const MAX_PHOTOS_PER_PART = 3
/** The longer side, in CSS pixels. */
const PHOTO_SIDE = 340
const COLUMN_WIDTHS = [500, 200, 300]

/** A block whose figures are still annotations. One that starts a section has a `name`, which gives its id. */
type Draft = Omit<Block, 'id'> & { name?: string }

export type DraftOptions = {
  answers?: SummaryAnswers
  /** Signs if the plan names nobody. */
  committee?: string
}
export type Summary = {
  front: Front
  blocks: Block[]
  /** For `markDrafted`. */
  drafted: string[]
}

const paragraph = (text: string): Draft => ({ kind: 'paragraph', text })

const section = (name: string, text: string, body: readonly Draft[]): Draft[] =>
  body.length === 0 ? [] : [{ kind: 'heading', level: 1, number: null, text, name }, ...body]

const ticked = (offered: readonly Offered[]): string[] =>
  offered.flatMap(({ text, isTicked }) => (isTicked ? text : []))

/** The rows' sentences, then a list for each status of the rows that have none. Starred rows come before all that. */
function passagesOf({ words }: Context, { approach, entries }: Theme): string[] {
  const printed = entries.filter(isPrinted)
  const told = [true, false].flatMap((starred) => {
    const group = printed.filter(({ isStarred }) => isStarred === starred)
    const bare = group.filter(({ sentences }) => sentences.length === 0)
    const isAfterDone = printed.some(
      (one) => one.row.status === 'done' && !bare.includes(one) && (one.isStarred || !starred),
    )
    const lists = LISTED_STATUSES.flatMap((status) => {
      const names = new Set(bare.flatMap(({ row, name }) => (row.status === status ? name : [])))
      const frame = status === 'done' && isAfterDone ? words.moreDone : words.listed[status]
      return names.size > 0 ? frame(words.list([...names])) + words.stop : []
    })
    return [...group.map(({ sentences }) => sentences.join(words.space)), ...lists]
  })
  return [...ticked(approach), ...told]
}

function photos(entries: readonly Entry[]): Draft[] {
  const captioned = entries.filter(isPrinted).flatMap(({ row, photo }): Draft[] => {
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
  const untold = (text = ''): string[] => linesOf(text).filter((line) => !body.includes(asName(line)))
  const honours = untold(answers.honours).map(asName)
  return [
    ...untold(answers.highlights?.join('\n')).map((line) => asSentence(line, words)),
    ...(honours.length > 0 ? [words.honours(words.list(honours)) + words.stop] : []),
  ]
}

function closing({ words }: Context, { shortcomings = '', priorities = '' }: SummaryAnswers): Draft[] {
  const [gaps, steps] = [linesOf(shortcomings), linesOf(priorities)]
  const list = (lead: string, lines: readonly string[]): Draft[] => {
    const points = lines.map((line, at) => words.point(at, lines.length) + asSentence(line, words))
    return points.length > 0 ? [paragraph(lead + points.join(words.space))] : []
  }
  const heading = gaps.length === 0 ? 'priorities' : steps.length === 0 ? 'shortcomings' : 'both'
  return section('closing', words.closing[heading], [
    ...list(words.shortcomings, gaps),
    ...list(words.priorities, steps),
  ])
}

function appendix(context: Context, { themes }: Outline): { notice: Draft[]; pages: Draft[] } {
  const { attachment, title } = context.words.table
  const entries = themes.flatMap((theme) => theme.entries)
  const kept = new Set(entries.flatMap(({ row, isOmitted }) => (isOmitted ? [] : row.key)))
  const goals = context.progress.goals.filter(({ key }) => kept.has(key))
  const cells = tableOf(context, goals).flatMap((line, row) =>
    line.map((text, column): Draft => ({
      kind: 'cell',
      text,
      ...(row === 0 || column > 0 ? { align: 'center' } : {}),
      cell: { table: 0, row, column, header: row === 0, widths: COLUMN_WIDTHS.slice(column, column + 1) },
    })),
  )
  if (cells.length === 0) return { notice: [], pages: [] }
  const pages: Draft[] = [
    { ...paragraph(attachment), page: 'portrait', name: 'table' },
    { ...paragraph(title), align: 'center', marks: [{ name: 'bold', from: 0, to: title.length }] },
    ...cells,
  ]
  return { notice: [paragraph(context.words.table.notice)], pages }
}

/** Drafts a summary in the plan's language, from fixed frames and what its outline shows. */
export function draftSummary(
  progress: Progress,
  kind: SummaryKind,
  today: string,
  { answers = {}, committee = '' }: DraftOptions = {},
): Summary {
  const context = createContext(progress, kind)
  const { words } = context
  const { root, span, lang } = progress.baseline
  const author = authorOf(context, committee)
  const outline = outlineOf(context, answers.outline)
  const parts = outline.themes.flatMap((theme) =>
    section(`part-${hashOf(theme.id).toString(36)}`, theme.name, [
      ...paragraphs(context, passagesOf(context, theme)).map(paragraph),
      ...(answers.photos ? photos(theme.entries) : []),
    ]),
  )
  const opening = [
    ...ticked(outline.opening),
    ...achievements(context, answers, plainText(parts.map(({ text }) => text).join('\n'))),
    words.opening(author, periodOf(context)),
  ]
  const { notice, pages } = appendix(context, outline)
  const signature = [author, words.date(monthAt(today), Number(today.slice(8)))]
    .filter(Boolean)
    .map((line): Draft => ({ ...paragraph(line), align: 'right' }))
  const [ending = paragraph(''), ...rest] = [...notice, ...signature]
  const drafts: Draft[] = [
    { kind: 'heading', level: 0, number: null, text: titleOf(context, author), name: 'opening' },
    ...(progress.reports.some(({ invented }) => invented) ? [paragraph(words.invented)] : []),
    paragraph(opening.join(words.space)),
    ...parts,
    ...closing(context, answers),
    { ...ending, name: 'signature' },
    ...rest,
    ...pages,
  ]
  const blocks = drafts.map(({ images = [], name, marks = [], ...draft }, index): Block => {
    const linked = linkFigures(draft.text, root)
    return {
      ...draft,
      text: linked.text,
      marks: [...marks, ...linked.marks],
      id: BlockId.parse(name === undefined ? `s${index}` : `summary-${name}`),
      images: images.map((image) => ({ ...image, id: BlockId.parse(`s${index}-photo`) })),
    }
  })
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
    drafted: [FROM_OUTLINE, ...sentenceHashes(blocks)],
  }
}

/** The rows that a summary leaves out because nobody has reported on them. */
export const unreportedTitles = (progress: Progress, kind: SummaryKind): string[] =>
  createContext(progress, kind)
    .rows.filter(isUnreported)
    .map(({ title }) => title)
