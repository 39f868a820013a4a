/** The edits that give an entry a labelled field, or change the one that it has. */
import { FIELD_LABELS, type LabelKey, scopedLabel } from '#shared/plan/fields/fieldLabels.ts'
import { fieldInsertion } from '#shared/plan/fields/fieldEdits.ts'
import {
  endOfWords,
  fieldDeletions,
  fieldsIn,
  type LabelledField,
  tailsIn,
  withoutBracketedFields,
} from '#shared/plan/fields/fields.ts'
import {
  ENGLISH_COMMITMENT,
  isClock,
  kindOf,
  markerLength,
  matchesOf,
  soundsLikeWork,
  overlap,
  type PlacedEntry,
  sentenceAround,
  startsWithAction,
  wordsAt,
} from '#shared/reading/reader/entries.ts'
import { sentencesIn, type Span, toSimplified } from '#shared/reading/reader/text.ts'
import type { TextEdit } from '#shared/text/punctuation.ts'
import { entriesInText, type Entry, siblingEntry, isRejected, isWholeBlock, taskInLine } from './entry.ts'
import { valueRemovalEdits, replacements, type WantedField } from './ownWords.ts'

/** Edits to apply one after another. */
export type EditSequence = TextEdit[]

/** A value's closing punctuation would be its tail's. */
const trimmed = (value: string): string =>
  value.replace(/(?:[\s。；;，,•]|(?<!\.\w)\.|(?<=[^–—-])[–—-]+)+$/u, '').trim()

/** Words that a field holds whole. A line break, an unmatched bracket or a label's colon would end it early. */
export function asOneValue({ name, words, lang }: WantedField): string {
  const isWhole = (value: string): boolean => {
    const text = `（${scopedLabel(name, { kind: 'goal', nth: null }, lang)}${value}）`
    const [field] = fieldsIn(text)
    return (
      field !== undefined &&
      text.slice(field.from, field.to) === value &&
      field.to === text.length - 1 &&
      isBalanced(value)
    )
  }
  const oneLine = words.replace(/\s*[\n\t]\s*/gu, ' ').replaceAll('|', '/')
  const balanced = trimmed(isBalanced(oneLine) ? oneLine : oneLine.replace(/[（()）]/gu, ' '))
  return isWhole(balanced) ? balanced : trimmed(balanced.replace(/(?<!\d)[:：] ?|[:：](?!\d)/gu, ' '))
}

function isBalanced(words: string): boolean {
  let depth = 0
  for (const unit of words) {
    depth += Number('（('.includes(unit)) - Number('）)'.includes(unit))
    if (depth < 0) return false
  }
  return depth === 0
}

const NEXT_CLAUSE = /[，；](?:[并並再]|同[时時])?|[并並]|[,;]? (?:and |then )+|; /gu

/** 举办棋赛，并组织春游: where the first task of a prose row ends, if a later clause starts other work. */
function endOfFirstTask(entry: Entry, own: PlacedEntry): number | undefined {
  if (isWholeBlock(entry)) return undefined
  const { text } = entry.block
  const words = withoutBracketedFields(text).slice(own.start, sentenceAround(text, own).end)
  const link = matchesOf(words, NEXT_CLAUSE).find(({ start, end }) => {
    const [first, rest] = [words.slice(0, start), toSimplified(words.slice(end))]
    return (
      (soundsLikeWork(first) || ENGLISH_COMMITMENT.test(first)) &&
      (startsWithAction(rest) || rest.search(ENGLISH_COMMITMENT) === 0)
    )
  })
  return link && own.start + link.start
}

/** Where a new tail can go: after the entry's sentence if no other work follows in it, or after its clause. */
function tailPlaces(entry: Entry, own: PlacedEntry): number[] {
  const { text } = entry.block
  // In a row of plain text, the tail belongs in the task's cell.
  const task = taskInLine(entry)
  if (isWholeBlock(entry)) return [...new Set([...(task ? [task.end] : []), endOfWords(text)])]
  const clause =
    own.end +
    (/^[^（(，,；;。]{0,40}[）)]|^ ?[（(][^（()）]*[）)]/u.exec(text.slice(own.end))?.[0].length ?? 0)
  const sentence = sentencesIn(text).find(({ end }) => end >= clause)?.end ?? clause
  const isLast = entriesInText(entry).every(({ start }) => start < own.end || start >= sentence)
  // In 每月走访一次，并举办讲座 the rest gives the item no value, and may be a task that has no row.
  const endsWithClause =
    entry.kind === 'monthlyItem' &&
    Object.values(own.spans).every((spans) => spans.every(({ end }) => end <= clause))
  const ends = endsWithClause ? [clause, sentence] : [sentence, clause]
  return [...new Set(isLast ? ends : [clause])].map((end) => endOfWords(text.slice(0, end)))
}

export const OWN_LABELS: Partial<Record<LabelKey, LabelKey>> = {
  due: 'ownDue',
  date: 'ownDate',
  owners: 'ownOwners',
  budget: 'ownBudget',
}

type Place = { fields: LabelledField[]; end: number }

/** A new tail at this offset, unless one in brackets is there already. */
function placeAt(text: string, end: number): Place {
  const tail = tailsIn(text).find((one) => one.isBracketed && one.start <= end && end <= one.end)
  return { fields: tail?.fields ?? [], end }
}

/** The entry's last tail, and then the places for a new one. With an annex, a field joins no tail that is printed. */
function placesFor(entry: Entry, own: PlacedEntry): Place[] {
  const tails = own.tails.filter(({ isBracketed }) => isBracketed || entry.printing !== 'annex')
  const fields = tails.at(-1)?.fields ?? []
  return [
    ...(fields.length > 0 ? [{ fields, end: 0 }] : []),
    ...tailPlaces(entry, own).flatMap((end) =>
      tails.some((tail) => tail.start <= end && end <= tail.end) ? [] : placeAt(entry.text, end),
    ),
  ]
}

const isAllOf = (text: string, { start, end }: Span): boolean =>
  !/\p{L}/u.test(text.slice(markerLength(text), start) + withoutBracketedFields(text).slice(end))

/** Adds a field under its usual label, or else under 本项…. */
function additions(entry: Entry, own: PlacedEntry, { name, words, lang }: WantedField): TextEdit[] {
  // 目标： would make one goal of the whole sentence.
  const isAllWords = !own.spans.target && isAllOf(entry.block.text, own)
  if (name === 'target' && !isWholeBlock(entry) && !isAllWords) return []
  const hasDue = own.tails.at(-1)?.fields.some((field) => field.name === 'due')
  const date = hasDue && !isClock(words) ? 'day' : 'date'
  const plain: LabelKey = name === 'due' && entry.kind !== 'goal' ? date : name
  // An owner or a sum is the whole row's, and stays after all its words.
  const beside = name === 'due' && own.tails.length === 0 ? endOfFirstTask(entry, own) : undefined
  const places = [...(beside === undefined ? [] : [placeAt(entry.text, beside)]), ...placesFor(entry, own)]
  return [plain, OWN_LABELS[plain] ?? []]
    .flat()
    .flatMap((key) =>
      places.map(({ fields, end }) =>
        fieldInsertion(fields, end, { name, label: FIELD_LABELS[lang][key], value: words }),
      ),
    )
}

/** Gives the entries that share a labelled value with this one their own copy of it, from the last. */
function copies(entry: Entry, own: PlacedEntry, wanted: WantedField): TextEdit[] {
  const spans = own.spans[wanted.name] ?? []
  const words = wordsAt(entry.text, spans)
  const edits = entriesInText(entry)
    .filter((one) => one.end <= own.start && one.spans[wanted.name]?.[0]?.start === spans[0]?.start)
    .filter((one) => !isRejected(entry, one))
    .flatMap((one) => additions(siblingEntry(entry, one), one, { ...wanted, words }).slice(0, 1))
  return edits
    .filter((edit, at) => edits.findIndex(({ from }) => from === edit.from) === at)
    .toSorted((a, b) => b.from - a.from)
}

/** The ways to change or remove the entry's labelled field. A field that several entries share is divided. */
export function changedLabels(entry: Entry, own: PlacedEntry, wanted: WantedField): EditSequence[] {
  const { name, words } = wanted
  const spans = own.spans[name] ?? []
  const [span, ...roles] = spans
  if (span === undefined && name === 'due' && isClock(words)) {
    const clock = own.tails.flatMap(({ fields }) => fields).find((field) => field.name === name)
    return clock ? [[{ from: clock.from, to: clock.to, text: words }]] : []
  }
  if (span?.label === undefined) return []
  const ways = replacements(entry.text, spans, wanted).map((edit) => [edit])
  // A field that stands twice, as after a merge, is asked about until one is left.
  const repeats = own.tails
    .flatMap(({ fields }) => fields)
    .filter((field) => field.name === name && !field.scope && field.start > span.end)
    .filter(({ from, to }) => name !== 'owners' && !isClock(entry.text.slice(from, to)))
  if (repeats.length > 0)
    ways.unshift(...ways.map((way) => [...fieldDeletions(entry.text, repeats).toReversed(), ...way]))
  // One name takes the place of several roles.
  if (roles.length > 0)
    ways.push([
      ...roles.toReversed().flatMap((role) => valueRemovalEdits(entry.text, role, name)),
      ...replacements(entry.text, [span], wanted),
    ])
  const kept = copies(entry, own, wanted)
  return own.tails.some((tail) => overlap(tail, span)) ? ways.map((way) => [...way, ...kept]) : ways
}

/** The ways to add a field, best first. The last is a scoped field, which the reader gives to this entry alone. */
export function addedLabels(entry: Entry, own: PlacedEntry, wanted: WantedField): EditSequence[] {
  const { name, words, lang } = wanted
  const { kind, block } = entry
  const scoped = ({ fields, end }: Place, nth: number | null = null): TextEdit =>
    fieldInsertion(fields, end, { name, label: scopedLabel(name, { kind, nth }, lang), value: words })
  const after = (at: number): Place =>
    placeAt(block.text, endOfWords(block.text.slice(0, at).replace(/[、和及与與]$/u, '')))
  const alike = entriesInText(entry).filter((one) => kindOf(one.reading) === kind)
  const inner = alike.find(({ start }) => start > own.start && start < own.end)
  const before = alike.filter(({ start }) => start < own.end)
  const nth = before.filter((one) => overlap(one, before.at(-1) ?? own)).indexOf(own) + 1
  // Entries before this one that took a shared field get their own, or the paper would read as if this were theirs.
  const kept = own.spans[name]?.[0]?.label === undefined ? [] : copies(entry, own, wanted)
  const usual = additions(entry, own, wanted)
  return [
    ...(kept.length > 0 ? usual.map((edit) => [edit, ...kept]) : []),
    ...[
      ...usual,
      ...placesFor(entry, own).map((place) => scoped(place)),
      scoped(after(own.end)),
      ...(inner ? [scoped(after(inner.start))] : []),
      // In （负责人：高洁，6月前完成） the words after the last field would run on in the new one.
      ...tailsIn(block.text)
        .filter((tail) => tail.isBracketed && [own, ...own.tails].some((words) => overlap(tail, words)))
        .map(({ end }) => scoped({ fields: [], end })),
      scoped(after(own.end), nth),
    ].map((edit) => [edit]),
  ]
}
