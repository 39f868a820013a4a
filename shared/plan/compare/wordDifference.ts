import { diffArrays } from 'diff'
import { splitTokens } from './splitTokens.ts'

/** A run of text that is in both versions, only in the new one, or only in the old one. */
export type DiffPiece = { kind: 'same' | 'added' | 'removed'; text: string }

/** In tokens. The cost is quadratic in it, so texts that differ more are shown as replaced. */
export const MAX_EDITS = 400

/** A Latin word or a run of digits is one part, and so is any other code point. */
const smallParts = (text: string): string[] => text.match(/[\p{Script=Latin}\p{M}\p{Nd}]+|[\s\S]/gu) ?? []

/**
 * The diff that people are shown. It replaces whole figures, dates and words, because a struck 8 beside a new 7 reads
 * as £87,000. Without the added pieces the result is `before`; without the removed ones, `after`.
 */
export const redlineOf = (before: string, after: string, maxEdits: number = MAX_EDITS): DiffPiece[] =>
  mergeNearbyChanges(diffParts(splitTokens(before), splitTokens(after), maxEdits))

/** The diff that edits are made from. It may divide a figure, so it is not for display. */
export const wordDifference = (before: string, after: string): DiffPiece[] =>
  mergeNearbyChanges(tokenDifference(before, after))

/** The smallest diff, which tells who wrote each character. */
export const tokenDifference = (before: string, after: string): DiffPiece[] =>
  diffParts(smallParts(before), smallParts(after), MAX_EDITS)

function diffParts(a: string[], b: string[], maxEdits: number): DiffPiece[] {
  let start = 0
  while (start < Math.min(a.length, b.length) && a[start] === b[start]) start += 1
  let end = 0
  while (end < Math.min(a.length, b.length) - start && a.at(-1 - end) === b.at(-1 - end)) end += 1
  const pieces: DiffPiece[] = []
  const add = (kind: DiffPiece['kind'], text: string): void => {
    const last = pieces.at(-1)
    if (text === '') return
    if (last?.kind === kind) last.text += text
    else pieces.push({ kind, text })
  }
  add('same', a.slice(0, start).join(''))
  const [inner, other] = [a.slice(start, a.length - end), b.slice(start, b.length - end)]
  for (const { kind, text } of diffTokens(inner, other, maxEdits)) add(kind, text)
  add('same', a.slice(a.length - end).join(''))
  return pieces
}

function diffTokens(before: string[], after: string[], maxEditLength: number): DiffPiece[] {
  const changes = diffArrays(before, after, { maxEditLength })
  if (changes === undefined)
    return [
      { kind: 'removed', text: before.join('') },
      { kind: 'added', text: after.join('') },
    ]
  return changes.map(({ added, removed, value }) => ({
    kind: added ? 'added' : removed ? 'removed' : 'same',
    text: value.join(''),
  }))
}

/** Merges changes that only one or two coincidentally equal characters separate, and puts removals first. */
function mergeNearbyChanges(pieces: readonly DiffPiece[]): DiffPiece[] {
  const result: DiffPiece[] = []
  let removed = ''
  let added = ''
  const flush = (): void => {
    if (removed !== '') result.push({ kind: 'removed', text: removed })
    if (added !== '') result.push({ kind: 'added', text: added })
    removed = added = ''
  }
  for (const [index, { kind, text }] of pieces.entries()) {
    if (kind === 'removed') removed += text
    else if (kind === 'added') added += text
    else if (text.length <= 2 && removed.length + added.length > 4 && changedLengthAfter(pieces, index) > 4) {
      removed += text
      added += text
    } else {
      flush()
      result.push({ kind, text })
    }
  }
  flush()
  return result
}

function changedLengthAfter(pieces: readonly DiffPiece[], index: number): number {
  let changes = 0
  for (const { kind, text } of pieces.slice(index + 1)) {
    if (kind === 'same') break
    changes += text.length
  }
  return changes
}
