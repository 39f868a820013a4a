/** The sentences that gave no row, although their place or their words suggest an entry (RULES R12). */
import type { Block, Front } from '#shared/plan/block.ts'
import { isFieldLine, withoutLabelled } from '#shared/plan/fields.ts'
import { memoizeWeak } from '#shared/plan/memoize.ts'
import type { Plan, SectionKind } from '#shared/plan/plan.ts'
import { namesWork } from '../reader/front/sections.ts'
import { hasOtherLabel } from '../reader/phrases/details.ts'
import { isOpen, isQuoted, type Passage, passageOf } from '../reader/gaps/gap.ts'
import { plannedParts } from '../reader/gaps/gaps.ts'
import { shapeOf } from '../reader/gaps/lineShape.ts'
import { COMMITMENT } from '../reader/goals/englishGoals.ts'
import { tenseOf } from '../reader/goals/tense.ts'
import { markerLength } from '../reader/items/proseTask.ts'
import { DOCUMENT_DATE, futureStart, INTENTION, isPastReport } from '../reader/items/tense.ts'
import { lookOf } from '../reader/lines/lineLook.ts'
import { possibleOwners } from '../reader/agents.ts'
import { isDeadlineOnly } from '../reader/phrases/deadlines.ts'
import { peopleIn, PERSON, ROLES } from '../reader/phrases/people.ts'
import { SEASONS } from '../reader/phrases/seasons.ts'
import { timesIn } from '../reader/phrases/times.ts'
import { clausesOf, sentencesIn, type Span } from '../reader/text/clauses.ts'
import { oneOf, pattern, withFlags } from '../reader/text/patterns.ts'
import { toSimplified } from '../reader/text/toSimplified.ts'
import { MONTH } from '../reader/values/time/months.ts'

/** A `definite` sentence says when or who, and a `promise` only that something will be done. */
type Sentence = Span & { months: readonly number[]; sign: 'definite' | 'promise' | 'none' }

/** We will, we'll, we hope to, it needs, she has offered to. */
const PROMISE =
  /\b(?:will|shall|should|must|needs?|going to|ha(?:s|ve) [a-z]+ed to|let['’]s|(?:we|I)\S{0,3}(?: [a-z]+){1,3} to)\b|['’]ll\b/iu
/** We hope to grow; The priority is getting a rep; Aim: a rep on each floor. */
const AIM = withFlags(
  'i',
  PROMISE,
  /\b(?:is (?:to|[a-z]+ing)|hopes?|wants?|aims?|goal|objective|target|priority|we may)\b|目[标標]|[争爭][创創取]|力[争爭]|希望/u,
)
/** By Easter, 开学后: a time that names no month. */
const OCCASION = /\b(?:[Bb]y|[Bb]efore|[Aa]fter|[Uu]ntil) \p{Lu}|^\p{Script=Han}{2,4}(?:[前后]|期间)/u
/** We are a small club: how things stand. */
const DESCRIPTION = /\b(?:is|are|has|have)\b(?! (?:[a-z]+ing|at|on|in|due)\b)/iu
/** More than one word. */
const PHRASE = /\p{Script=Han}{4}|\p{L} \p{L}/u
/** An introduction to a list, a remark in brackets, "Lee Grant, Branch Chair", and words about the plan or to its reader. */
const NO_ENTRY = oneOf(
  /[:：]$|^[（(].*[)）]$/u,
  pattern`^${PERSON}(?:,| [–—-]) (?:\S+ )?${ROLES}$`,
  /^(?:This plan|Thank)|本计划/u,
)

/** English takes about this many letters for a Chinese character. */
const LETTERS = 4
/** A plan of one page has no room for prose. */
const MAX_SHORT_PLAN = 600
/** A longer line or sentence is prose. */
const MAX_NOTE = 40
const MIN_NOTE_SHARE = 0.75
/** A longer sentence is no row's title. */
const MAX_SENTENCE = 300
const isNote = (text: string): boolean =>
  text.length <= MAX_NOTE * (/\p{Script=Han}/u.test(text) ? 1 : LETTERS)
const isNoteLine = memoizeWeak(({ text }: Block): boolean => isNote(withoutLabelled(text)))

const namesOwner = (words: string): boolean =>
  peopleIn(words).owners.length > 0 || possibleOwners(words).length > 0

const LOWER_CASE_MONTH = withFlags('gi', pattern`\b(?!may [a-z]|march on)${MONTH}`)

/** "bbq in august": the reader takes no month in lower case, but an offer may suggest it. */
const withCapitalMonths = (words: string): string =>
  words.replace(LOWER_CASE_MONTH, (month) => month.charAt(0).toUpperCase() + month.slice(1))

function sentenceAt(text: string, span: Span): Sentence[] {
  const start = span.start + markerLength(text.slice(span.start, span.end))
  const words = toSimplified(text.slice(start, span.end))
  const isPromise = PROMISE.test(words)
  // An aside may be in the past: 60 members (it was 48).
  const main = words.replace(/ \([^()]*\)/u, '')
  if (
    words.length > MAX_SENTENCE ||
    !/\p{L}{3}|\p{Script=Han}{2}/u.test(words) ||
    NO_ENTRY.test(words) ||
    (isFieldLine(words) && !AIM.test(words))
  )
    return []
  if (
    !isPromise &&
    (isPastReport(main, 1) ||
      DOCUMENT_DATE.test(words) ||
      futureStart(main) === null ||
      tenseOf(main, null, false) !== null)
  )
    return []
  const [date] = timesIn(withCapitalMonths(words))
  const isDefinite =
    date !== undefined ||
    OCCASION.test(words) ||
    SEASONS.some(([name]) => words.match(name)?.some(({ length }) => length > 1)) ||
    namesOwner(words)
  const sign = isDefinite ? 'definite' : isPromise || INTENTION.test(words) ? 'promise' : 'none'
  return [{ start, end: span.end, months: date?.time.months ?? [], sign }]
}

/** Memoized, so that after an edit only the changed line is looked at again. */
const sentencesOf = memoizeWeak((block: Block): Sentence[] =>
  (shapeOf(block).kind === 'text' || /^(?:goal|objective|target):/iu.test(block.text)) &&
  (markerLength(block.text) > 0 || !/\S ?[\t|｜]/u.test(block.text)) &&
  !/\S\t/u.test(block.text.slice(markerLength(block.text)))
    ? sentencesIn(block.text).flatMap((span) => sentenceAt(block.text, span))
    : [],
)

const isLine = ({ kind, text }: Block): boolean =>
  (kind === 'paragraph' || kind === 'listItem' || kind === 'goal') && text !== ''

/** A. Repaint the hall / Estimate: £900: subheadings with nothing below them, or only labelled lines, may be tasks. */
function leafHeadings(blocks: readonly Block[]): Block[] {
  return blocks.filter(({ level = 0, text }, index) => {
    const below = blocks[index + 1]
    if (level < 2 || !namesWork(text)) return false
    // A single subheading at the end is a section that is still empty.
    if (below === undefined) return blocks[index - 1]?.level === level
    return below.level ? below.level <= level : below.kind === 'paragraph' && hasOtherLabel(below.text)
  })
}

/** `isNotes`: the plan, or nearly each line of the section, is short. In an essay every sentence promises something. */
type Setting = { kind: SectionKind | 'preamble'; isNotes: boolean; isShort: boolean }

/** The sections around the work. */
const FRAMING: ReadonlySet<Setting['kind']> = new Set(['preamble', 'guiding', 'principles', 'closing'])

function isOffered(
  block: Block,
  { sign, start, end }: Sentence,
  { kind, isNotes, isShort }: Setting,
): boolean {
  const words = block.text.slice(start, end)
  // `lookOf` parses the whole line, and most sentences are decided without it.
  const isListed = (): boolean =>
    (block.kind === 'listItem' || lookOf(block.text).marker !== '') && start <= markerLength(block.text)
  // Where the headings are missing, goals and tasks stand in the preamble too.
  if (
    kind === 'preamble' &&
    isShort &&
    (isListed() || AIM.test(words) || (isNote(words) && words.search(COMMITMENT) === 0))
  )
    return true
  if (FRAMING.has(kind)) return sign === 'definite' && isNotes
  if (PROMISE.test(words) || (sign === 'definite' && (isNotes || isNote(words)))) return true
  if (kind === 'goals' || kind === 'schedule') return isNotes || isNoteLine(block)
  if (!isNotes || kind === 'budget') return false
  return (
    sign === 'promise' ||
    isListed() ||
    (isShort &&
      (AIM.test(words) || (kind === 'measures' && hasOtherLabel(words) && DESCRIPTION.test(words)))) ||
    ((kind === 'measures' || isShort) &&
      isNote(words) &&
      (PHRASE.test(words) || (isShort && /^\p{L}+$/u.test(block.text))) &&
      !DESCRIPTION.test(words))
  )
}

/** …, and win the cup; …，暑假再去疗休养: the clauses of a row's sentence that add work of their own. */
function addedClauses({ text }: Block, { start, end }: Span, { kind }: Setting): Sentence[] {
  const [sentence = ''] = text.slice(start, end).split(/[（(]/u)
  return clausesOf(sentence, 'comma')
    .slice(kind === 'goals' ? 0 : 1)
    .flatMap((span) => {
      const words = toSimplified(sentence.slice(span.start, span.end))
      const link = /^and |^(?=\p{Script=Han})/u.exec(words)?.[0]
      if (link === undefined || /\d/u.test(words) || isDeadlineOnly(words) || namesOwner(words)) return []
      return sentenceAt(text, { start: start + span.start + link.length, end: start + span.end }).filter(
        ({ sign }) => sign !== 'none' || kind === 'goals' || link !== '',
      )
    })
}

/** `figures` may be a goal, and `lines` an item, as in a gap. */
type EntryOffer = { kind: 'lines' | 'figures'; passage: Passage }

/** One offer for each such sentence about which no member has decided. */
export function entryOffers(plan: Plan, written: readonly Block[], front?: Front): EntryOffer[] {
  const { parts, found } = plannedParts(plan, written, front)
  const isShort =
    written.reduce((sum, { text }) => sum + text.length, 0) <=
    MAX_SHORT_PLAN * (plan.lang === 'en' ? LETTERS : 1)
  const dropped = new Set(plan.dropped?.map(({ block, quote }) => `${block} ${quote}`))
  return parts.flatMap(({ section, blocks, isPast }) => {
    const lines = isPast ? [] : [...blocks.filter(isLine), ...(isShort ? leafHeadings(blocks) : [])]
    const setting: Setting = {
      kind: section?.kind ?? (parts.length > 1 ? 'preamble' : 'measures'),
      isShort,
      isNotes: isShort || lines.filter((line) => isNoteLine(line)).length >= lines.length * MIN_NOTE_SHARE,
    }
    return lines.flatMap((block) => {
      const entries = [...(found.goals.get(block.id) ?? []), ...(found.items.get(block.id) ?? [])]
      return sentencesOf(block)
        .filter((sentence) => isOffered(block, sentence, setting))
        .flatMap((sentence) => {
          if (!isQuoted(entries, passageOf(block, sentence))) return sentence
          return setting.isNotes ? addedClauses(block, sentence, setting) : []
        })
        .map((sentence) => passageOf(block, sentence, sentence.months))
        .filter(
          (one) =>
            isOpen(block, one, found) && !isQuoted(entries, one) && !dropped.has(`${block.id} ${one.words}`),
        )
        .map((passage): EntryOffer => ({ kind: setting.kind === 'goals' ? 'figures' : 'lines', passage }))
    })
  })
}
