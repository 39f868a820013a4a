/** Decides which lines keep the number or dash that Enter supplied. */
import { isFieldLine } from '#shared/plan/fields/fields.ts'
import { splitRuns } from '#shared/plan/lib/splitRuns.ts'
import { typedNumber } from '#shared/plan/numbering/numbering.ts'
import { listKey, listMarker, nextMarker, paragraphNumber } from '#shared/plan/numbering/paragraphNumbers.ts'
import type { NewBlock } from '../reader/entries.ts'
import { endsSchedule } from '../reader/lines.ts'
import { isDetailLine, moneyIn, monthHeadingOf } from '../reader/values.ts'
import { type TypedPart, type ReadTypedPart, readTypedParts } from './parts.ts'

const isSentence = (words: string): boolean => /[。.]$/u.test(words.trim())

/** She sets a note below an entry. A single space is only a habit after a number. */
const isIndented = (words: string): boolean => /^\s{2}/u.test(words)

/** A remark must not become a row or a cost. But in a list of plain sentences it is one more, and so is a line that she inserts. */
function closesList({ isClosing, isListed, line, words }: ReadTypedPart, above?: ReadTypedPart): boolean {
  if (!isClosing || (line?.keepsKind && line.supplied)) return false
  const isAmongSentences =
    above?.block.kind === 'paragraph' && isSentence(above.words) && moneyIn(above.words).length === 0
  return !(isListed && isAmongSentences && isSentence(words)) || endsSchedule(words)
}

/** 11月：读书会 heads a month wherever it stands. 11月，办读书会 among another month's tasks only dates itself. */
export const hasMonthLabel = (words: string): boolean =>
  /[：:]\s*$/u.test(words.slice(0, monthHeadingOf(words)?.length ?? 0))

/** Whether a line is a heading, a month or a closing line. */
export function endsList(part: ReadTypedPart, above?: ReadTypedPart): boolean {
  const { read, heading, line, words } = part
  if (closesList(part, above) || read.some(({ kind }) => kind === 'heading')) return true
  const month = monthHeadingOf(words.trim())
  if (month?.length === words.trim().length) return true
  if (line?.keepsKind && line.supplied && !hasMonthLabel(words.trim())) return false
  const opensMonth = read.some(({ monthHeading }) => monthHeading && monthHeading !== heading)
  // After 1.3月开会, the line 4月春游 is the list's next entry.
  return opensMonth && (month !== null || Boolean(above?.read.at(-1)?.months?.length))
}

const markerOf = ({ kind, number, text }: NewBlock): string =>
  kind === 'heading' ? '' : number || listMarker(text)

const hasBodyText = (section: readonly ReadTypedPart[]): boolean =>
  section
    .flatMap(({ marker, words, line }, index) => {
      const number = paragraphNumber(marker + words)
      return number ? { index, line, key: listKey(number), value: number.value } : []
    })
    .some(({ index, line, key, value }, at, numbered) => {
      const last = numbered[at - 1]
      return line && last?.key === key && last.value === value - 1 && last.index < index - 1
    })

/**
 * 1.加强学习 / a paragraph / 2.开展活动: she typed the number that the paragraph was given, so in this section the
 * lines without a number of their own are text below the entries. Returns the parts of such sections.
 */
function amongBodyText(parts: readonly ReadTypedPart[]): Set<ReadTypedPart> {
  const sections = splitRuns(
    parts,
    (_, last) => !last.read.some(({ kind, monthHeading }) => kind === 'heading' || monthHeading),
  )
  return new Set(sections.filter(hasBodyText).flat())
}

const hasTypedMarker = (part: TypedPart | undefined): boolean =>
  part?.line?.supplied === '' && listMarker(part.marker + part.words) !== ''

/** Without the supplied markers. Only if she has been typing over them is a line without one a sign that a list ends. */
function asTyped(parts: readonly TypedPart[]): TypedPart[] {
  let typesMarkers = false
  return parts.map((part, index) => {
    typesMarkers ||= hasTypedMarker(part) && hasTypedMarker(parts[index - 1])
    if (!part.line?.supplied) return part
    const isListed = !typesMarkers
    typesMarkers = false
    return { ...part, marker: '', isListed }
  })
}

/** Reads the lines as she typed them, and then again with the supplied markers of those that continue a list. */
export function readWithMarkers(parts: readonly TypedPart[]): ReadTypedPart[] {
  const typed = readTypedParts(asTyped(parts))
  const bodyText = amongBodyText(typed)
  let last = ''
  const listed = typed.map((part, index): ReadTypedPart => {
    const { block, words, read } = part
    const previous = typed[index - 1]
    const isListCut =
      previous?.line !== undefined && !previous.line.isUnfinished && endsList(previous, typed[index - 2])
    const line = part.line && isListCut ? { ...part.line, keepsKind: false } : part.line
    const isFresh = line?.isUnfinished === true && block.text === '' && !line.endsList
    const above = last
    last = markerOf((line && read.at(-1)) ?? { ...block, number: part.marker })
    if (!line || !(line.supplied || isFresh)) return { ...part, line }
    // The editor numbers a line that she put into a list.
    const isInserted = line.keepsKind === true && line.supplied !== ''
    // It has become its list's first line since, as when she deleted the one above.
    const marked = parts[index - 1]
    const isFirst = !line.isUnfinished && (!marked || !markerOf({ ...marked.block, number: marked.marker }))
    const continues =
      (above !== '' || isInserted || isFirst) &&
      !(typedNumber(words) ?? listMarker(words)) &&
      !isDetailLine(words) &&
      !isIndented(words) &&
      !isFieldLine(words) &&
      !bodyText.has(part) &&
      !endsList(part, previous)
    const due = !continues
      ? ''
      : line.isUnfinished && !isInserted
        ? nextMarker(above)
        : (parts[index]?.marker ?? '')
    if (continues) last = due
    // 2. and 5公里 must not be read as 2.5公里, and a hyphen alone in a paragraph is no marker.
    const needsSpace = due === '-' ? block.kind === 'paragraph' : due.endsWith('.') && /^\d/u.test(words)
    const marker = needsSpace ? `${due} ` : due
    return { ...part, marker, line: { ...line, supplied: marker } }
  })
  return listed.some(({ line }) => line?.supplied) ? readTypedParts(listed) : listed
}
