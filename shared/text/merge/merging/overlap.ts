/** The rules for two hunks of different sides that overlap or touch. */
import { areAlike, gistOf } from '../matching/alike.ts'
import { type Hunk, sameHunk } from './hunks.ts'
import { leadingMarker } from './listConflicts.ts'
import { sameList } from '../node.ts'
import { isBoundary, isBreak, isFigure, isHan, textOfTokens, sameText, type Token } from '../tokens.ts'

const isInsertion = (hunk: Hunk): boolean => hunk.removed.length === 0
const isDeletion = (hunk: Hunk): boolean => hunk.inserted.length === 0
const isSplit = (hunk: Hunk): boolean => isInsertion(hunk) && hunk.inserted.every(isBreak)
const isJoin = (hunk: Hunk): boolean => isDeletion(hunk) && hunk.removed.every(isBreak) && !hunk.endsBlock
const deletesBlock = (hunk: Hunk): boolean =>
  hunk.endsBlock && hunk.removed.some(isBreak) && !hunk.inserted.some(isBreak)
const replacesOne = (hunk: Hunk, test: (token: Token) => boolean): boolean =>
  hunk.removed.length === 1 && hunk.removed.every(test) && !isDeletion(hunk)
const changesCharacter = (hunk: Hunk): boolean => replacesOne(hunk, isHan)

const isSeparator = (token: Token | undefined): boolean => isBoundary(token) || token?.text === ' '
const areSeparate = (first: Hunk, second: Hunk): boolean =>
  isBoundary(first.inserted.at(-1)) || isBoundary(second.inserted[0])
const withoutFigures = (hunk: Hunk): string =>
  hunk.inserted.map((token) => (isFigure(token) ? '0' : token.text)).join('')

const opens = (token: Token | undefined): boolean => /^[\p{Ps}\p{Pi}]$/u.test(token?.text ?? '')
const closes = (token: Token | undefined): boolean => /^[\p{Pe}\p{Pf}]$/u.test(token?.text ?? '')
const isBalanced = (tokens: readonly Token[]): boolean =>
  tokens.filter(opens).length === tokens.filter(closes).length

const isStop = (token: Token | undefined): boolean => /^[，。；：、！？,.;:!?]$/u.test(token?.text ?? '')
const isNote = ({ inserted }: Hunk): boolean =>
  opens(inserted[0]) && closes(inserted.at(-1)) && isBalanced(inserted)

/** Whether a side put a pair of brackets or quotes around words, or changed both. That is one edit. */
export function arePair(first: Hunk, second: Hunk, base: readonly Token[]): boolean {
  const between = base.slice(first.to, second.from)
  return (
    first.from < second.from &&
    [first, second].every(({ inserted }) => !isBalanced(inserted)) &&
    first.inserted.some(opens) &&
    second.inserted.some(closes) &&
    !between.some(isBreak)
  )
}

/** Whether two insertions at one place are two ways to do one thing, or cannot be told apart in the result. */
function insertionsClash(a: Hunk, b: Hunk, base: readonly Token[]): boolean {
  const [first, second] = compareHunks(a, b, base) < 0 ? [a, b] : [b, a]
  const both = (test: (hunk: Hunk) => boolean): boolean => test(a) && test(b)
  return (
    !areSeparate(first, second) ||
    (isStop(first.inserted.at(-1)) && isStop(second.inserted[0])) ||
    both(isNote) ||
    (base[a.from - 1]?.text === '' && both(({ inserted }) => leadingMarker(textOfTokens(inserted)) !== '')) ||
    both(({ inserted }) => opens(inserted.at(-1))) ||
    both(({ inserted }) => closes(inserted[0])) ||
    withoutFigures(a) === withoutFigures(b) ||
    areAlike(gistOf(textOfTokens(a.inserted)), gistOf(textOfTokens(b.inserted)))
  )
}

/** Whether `outer` makes the change of `inner`, and at most adds a separate clause. */
export function includes(outer: Hunk, inner: Hunk): boolean {
  if (sameHunk(outer, inner)) return true
  if (outer.from !== inner.from || outer.to !== inner.to || isDeletion(inner)) return false
  const [whole, part] = [outer.inserted, inner.inserted]
  // Half a pair of brackets or quotes belongs to other text than the same character in `outer`.
  if (!isBalanced(part) && isBalanced(whole)) return false
  const cutsAt = (index: number): boolean => isBoundary(whole[index - 1]) || isBoundary(whole[index])
  return (
    (isSplit(inner) && whole.some(isBreak)) ||
    (sameList(whole.slice(0, part.length), part, sameText) && cutsAt(part.length)) ||
    (sameList(whole.slice(-part.length), part, sameText) && cutsAt(whole.length - part.length))
  )
}

/** A split inside deleted text is deleted with it. */
export const swallows = (outer: Hunk, inner: Hunk): boolean =>
  isSplit(inner) && isDeletion(outer) && !outer.endsBlock && outer.from < inner.from && inner.to < outer.to

/** `first` ends exactly where `second` starts. */
function neighboursClash(first: Hunk, second: Hunk): boolean {
  if (isInsertion(second) && deletesBlock(first)) return true
  // Words added to a phrase that was deleted would attach to whatever is left.
  if (isDeletion(first) && isInsertion(second)) return !isBoundary(first.removed.at(-1))
  if (isInsertion(first) && isDeletion(second))
    return !isBoundary(second.removed[0]) && !isBoundary(first.inserted.at(-1))
  if (isSeparator(first.inserted.at(-1)) || isSeparator(second.inserted[0])) return false
  // 王强 → 李强 and 王强 → 王刚 must not give 李刚.
  return isHan(first.inserted.at(-1)) && isHan(second.inserted[0]) && [first, second].some(changesCharacter)
}

/** Whether deleting a range one character further left or right would leave the same text. */
const isAmbiguous = ({ from, to }: Hunk, base: readonly Token[]): boolean =>
  [-1, 0].some((shift) => isHan(base[from + shift]) && base[from + shift]?.text === base[to + shift]?.text)

/** A Chinese character or a capitalised word. */
const isNamePart = (token: Token): boolean => isHan(token) || /^\p{Lu}/u.test(token.text)

/** Whether two nearby hunks probably change one name (王小明) or one quantity (每月2次, 20斤, 300元/人). */
function changeOneTerm(a: Hunk, b: Hunk): boolean {
  const changed = [...b.removed, ...b.inserted]
  if (replacesOne(a, isNamePart) && replacesOne(b, isNamePart)) return true
  return changesCharacter(a) && (replacesOne(b, isFigure) || (changed.length === 1 && isHan(changed[0])))
}

/** A split has no certain place inside rewritten text, or at a deletion whose own place is uncertain. */
function hidesSplit(hunk: Hunk, split: Hunk, base: readonly Token[]): boolean {
  return isDeletion(hunk) ? isAmbiguous(hunk, base) : hunk.from < split.from && split.to < hunk.to
}

/** Whether two hunks cannot both hold. */
export function clash(a: Hunk, b: Hunk, base: readonly Token[]): boolean {
  const [first, second] = a.from + a.to <= b.from + b.to ? [a, b] : [b, a]
  const gap = second.from - first.to
  const areNear = gap === 0 || (gap === 1 && /^[\p{Script=Han}\p{Zs}/]$/u.test(base[first.to]?.text ?? ''))
  if (areNear && (changeOneTerm(a, b) || changeOneTerm(b, a))) return true
  const areInsertions = gap === 0 && isInsertion(a) && isInsertion(b)
  // A comma inside a closing quote and one after it are the same comma.
  const endsTwice = isStop(first.inserted.at(-1)) && isStop(second.inserted[0])
  if (endsTwice && !areInsertions && gap >= 0 && base.slice(first.to, second.from).every(closes)) return true
  if (gap > 0) return false
  if (isSplit(a)) return hidesSplit(b, a, base)
  if (isSplit(b)) return hidesSplit(a, b, base)
  if (isDeletion(a) && isDeletion(b)) return isAmbiguous(a, base) || isAmbiguous(b, base)
  if (areInsertions) return insertionsClash(a, b, base)
  if (gap === 0) return neighboursClash(first, second)
  return !(isJoin(a) && !b.inserted.some(isBreak)) && !(isJoin(b) && !a.inserted.some(isBreak))
}

/** What a hunk does at a place that it shares with another, in the order of output. */
const PLACEMENTS = [
  // A split between phrases, where the other hunk starts the next phrase.
  'splitsBefore',
  // Words or a closing bracket that complete the phrase before them.
  'finishesPhrase',
  // A note in brackets belongs to the words before it.
  'annotates',
  'addsPhrase',
  // Without punctuation at its end, it would run into the other hunk.
  'endsOpen',
  'splitsAfter',
] as const

function placementOf(hunk: Hunk, other: Hunk, base: readonly Token[]): (typeof PLACEMENTS)[number] {
  const before = base[hunk.from - 1]
  if (isSplit(hunk))
    return isBoundary(before) && !isBoundary(other.inserted.at(-1)) ? 'splitsBefore' : 'splitsAfter'
  if (!areSeparate(hunk, other)) return 'endsOpen'
  const [first] = hunk.inserted
  const isInPhrase = opens(before) || !isBoundary(before)
  if (isInPhrase && isNote(hunk)) return 'annotates'
  return closes(first) || (isInPhrase && !isBoundary(first)) ? 'finishesPhrase' : 'addsPhrase'
}

/** Orders hunks for output. Of two insertions at one place, theirs is first unless punctuation says otherwise. */
export function compareHunks(a: Hunk, b: Hunk, base: readonly Token[]): number {
  const rank = (hunk: Hunk, other: Hunk): number => PLACEMENTS.indexOf(placementOf(hunk, other, base))
  return a.from - b.from || a.to - b.to || rank(a, b) - rank(b, a) || (a.side === 'theirs' ? -1 : 1)
}
