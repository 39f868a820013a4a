import type * as Y from 'yjs'
import { formatDate } from '#shared/plan/calendar/formatDate.ts'
import type { BlockId } from '#shared/plan/ids.ts'
import { monthName } from '#shared/reading/reader/values.ts'
import type { RenderedDocument } from '#shared/reading/render/tree.ts'
import { blockText, walk } from '#shared/reading/render/walk.ts'
import {
  type ConsultationAnswer,
  closingDate,
  type Consultation,
  type CommentDecision,
  threadDecision,
} from '#shared/record/consultation.ts'
import { withoutMentions } from '#shared/record/consultation/mentions.ts'
import { isOpinion } from '#shared/record/threadOutcomes.ts'
import { moveLabel, REPORT_WORDS, type ReportWords } from '#shared/record/consultation/words.ts'
import { quoteOf, type Remark, suggestedText, type Thread } from '#shared/record/threads.ts'
import { placedMonths } from '#shared/text/merge/applying/patchText.ts'
import { passagesOfDoc } from '#shared/text/passages.ts'
import { remarkAuthor, type Byline, type ExportThread, locateThreads, withContexts } from './comments.ts'
import { type SuggestedValues, suggestedValues } from './suggestedValues.ts'

const MAX_EXCERPT_LENGTH = 80

export type Discussion = { threads: readonly Thread[]; byline: Byline; consultation?: Consultation }

/** One comment as it is printed. */
export type ConsultationReportEntry = {
  section: string
  quote: string
  author: string
  /** The suggestion and the comment, without replies. */
  text: string
  /** Null if it is unanswered, or was resolved without a decision. */
  decision: CommentDecision | null
  /** The decision in words, or what stands in its place. */
  outcome: string
  /** The answer's reason and any replies that it does not omit, one to a line. */
  reason: string
}

/** 征求意见采纳情况表. `rows` are the `entries` as cells, each starting with its number. */
export type ConsultationReport = {
  title: string
  summary: string[]
  /** The summary's last line: how many comments came, and what became of them. */
  total: string
  columns: string[]
  rows: [number, ...string[]][]
  entries: ConsultationReportEntry[]
}

export function quoteExcerpt(text: string, length = MAX_EXCERPT_LENGTH): string {
  const characters = Array.from(text)
  return characters.length > length ? `${characters.slice(0, length).join('')}…` : text
}

type Lang = RenderedDocument['lang']

/** The months into which a patch puts items. Its words do not say them, and its anchor may be in another month. */
function monthLine({ patch }: Thread, lang: Lang): string {
  const months = patch ? placedMonths(patch) : []
  if (months.length === 0) return ''
  const names = months.map((month) => (typeof month === 'number' ? monthName(month, lang) : month))
  const words = REPORT_WORDS[lang]
  return words.value(words.fields.monthHeading, '', names.join(lang === 'en' ? ', ' : '、'))
}

/** A thread's suggestion and comment, one to a line. */
export function threadText(thread: Thread, lang: Lang, values?: SuggestedValues | null): string {
  const words = REPORT_WORDS[lang]
  const text = values?.isComplete ? null : suggestedText(thread)
  const { before, after: suggestion } = text ?? {}
  return [
    ...(values?.lines ?? []),
    text?.movesBelow !== undefined
      ? moveLabel(text, words) + words.quote(suggestion ?? '')
      : suggestion === ''
        ? words.deletion
        : suggestion && (before === '' ? words.addition : words.suggestion)(suggestion),
    !values && !text?.months && monthLine(thread, lang),
    thread.text ?? words.erased,
  ]
    .filter(Boolean)
    .join('\n')
}

/** The threads for a Word file's margin, where a suggestion has to be said in words. */
export function marginThreads(doc: Y.Doc, { threads, byline }: Discussion, lang: Lang): ExportThread[] {
  const worded = withContexts(doc, threads).map((thread) => ({
    ...thread,
    text: thread.text === null ? null : threadText(thread, lang, suggestedValues(doc, thread, lang)),
  }))
  return locateThreads(doc, worded, byline).map((located, index) => {
    const anchor = threads[index]?.anchor
    const [first, ...replies] = located.comments
    if (!anchor?.month || located.range === null || first === undefined) return located
    // The range has only the month's items, so the comment names the month.
    return { ...located, comments: [{ ...first, text: `${anchor.quote}\n${first.text}` }, ...replies] }
  })
}

/** Everybody whom the threads name, for finding @mentions. */
const peopleIn = (threads: readonly Thread[], byline: Byline): string[] => [
  ...new Set(
    threads
      .flatMap((thread) => [thread, ...thread.replies])
      .flatMap((remark) =>
        [remark.author, ...(remark.mentions ?? [])].map((author) => byline({ ...remark, author }).author),
      ),
  ),
]

/** Unless the answer omits replies, one by the person who decided is their reason, and other people's carry their names. */
function reasonOf(
  { replies }: Thread,
  answer: ConsultationAnswer | undefined,
  clean: (text: string) => string,
  signed: (reply: Remark, text: string) => string,
): string {
  const lines = (answer?.omitsReplies ? [] : replies).map((reply) => {
    const text = clean(reply.text ?? '')
    return text === '' || (reply.author === answer?.author && !reply.word) ? text : signed(reply, text)
  })
  return [...new Set([clean(answer?.text ?? ''), ...lines])].filter(Boolean).join('\n')
}

const passageOf = ({ section, quote }: ConsultationReportEntry, words: ReportWords): string =>
  section.endsWith(quote) ? section : `${section}\n${words.quote(quote)}`.trim()

/** Each block's position and top-level heading. */
function blockPlaces(
  doc: Y.Doc,
  { blocks }: RenderedDocument,
): Map<BlockId, { order: number; section: string }> {
  const headings = new Map<BlockId | null, string>()
  for (const block of walk(blocks))
    if (block.type === 'heading' && block.level === 1) headings.set(block.id, quoteExcerpt(blockText(block)))
  let section = ''
  return new Map(
    passagesOfDoc(doc).passages.map(({ block }, order) => {
      section = headings.get(block) ?? section
      return [block, { order, section }]
    }),
  )
}

/** Lists the threads in text order, in the plan's language. Those whose block was deleted come last. */
export function buildReport(
  doc: Y.Doc,
  document: RenderedDocument,
  discussion: Discussion,
  locale?: string,
): ConsultationReport {
  const { byline, consultation } = discussion
  const threads = withContexts(doc, discussion.threads.filter(isOpinion))
  const words = REPORT_WORDS[document.lang]
  const nameOf = (remark: Remark): string => remarkAuthor(remark, byline)
  const places = blockPlaces(doc, document)
  const located = locateThreads(doc, threads, byline)
  const people = peopleIn(threads, byline)
  const clean = (text: string): string => withoutMentions(text, people)
  const placed = threads.map((thread, index) => {
    // Acting on a comment often rewrites its quote, but leaves the block.
    const block = located[index]?.range?.from.block ?? thread.anchor?.block
    const { order = Number.MAX_SAFE_INTEGER, section: heading = '' } = (block && places.get(block)) ?? {}
    // A comment on the whole text is anchored on the first block.
    const isGeneral = order === 0 && heading === '' && thread.anchor?.from === null && !thread.anchor.month
    const section = isGeneral ? words.whole : heading
    const values = suggestedValues(doc, thread, document.lang)
    const quote = isGeneral ? '' : quoteExcerpt((values?.isComplete && values.entry) || quoteOf(thread))
    // A wording may quote only a figure, which says nothing without its entry.
    const entry = values === null || quote.includes(values.entry) ? '' : values.entry
    const answer = consultation?.answers.get(thread.id)
    const decision = threadDecision(thread, answer)
    const outcome = decision ? words.decisions[decision] : words[thread.resolved ? 'resolved' : 'unanswered']
    const author = thread.text === null ? '' : nameOf(thread)
    const text = threadText({ ...thread, text: thread.text && clean(thread.text) }, document.lang, values)
    const reason = reasonOf(thread, answer, clean, (reply, said) => words.reply(nameOf(reply), said))
    return {
      order,
      entry: {
        section: [section, entry].filter(Boolean).join('\n'),
        quote,
        author,
        text,
        decision,
        outcome,
        reason,
      },
    }
  })
  const entries = placed.toSorted((a, b) => a.order - b.order).map(({ entry }) => entry)
  const closedOn = consultation && closingDate(consultation)
  const counts = [...Object.values(words.decisions), words.resolved, words.unanswered].flatMap((label) => {
    const { length } = entries.filter(({ outcome }) => outcome === label)
    return length === 0 ? [] : [words.count(label, length)]
  })
  const total = entries.length === 0 ? words.none : words.total(entries.length, counts)
  return {
    title: words.title,
    total,
    summary: [
      ...(document.title ? [words.plan(document.title)] : []),
      ...(closedOn ? [words.deadline(formatDate(closedOn, document.lang, locale))] : []),
      total,
    ],
    columns: words.columns,
    rows: entries.map((entry, index) => [
      index + 1,
      passageOf(entry, words),
      entry.text,
      entry.author,
      entry.outcome,
      entry.reason,
    ]),
    entries,
  }
}
