/** Reads a text outwards from an edit, deleted characters included. */
import type * as Y from 'yjs'
import { NUMERALS } from '#shared/plan/compare/splitTokens.ts'
import { type ClockRange, textOfStruct } from '#shared/text/yjsInternals.ts'

/** One character, or with an empty `char` a mark, a node or a deleted run. */
export type Piece = ClockRange & { item: Y.Item; char: string }

export const ANY_DIGIT = new RegExp(`[\\p{Nd}${NUMERALS}]`, 'u')
const SEPARATOR = /[.,:/年月-]/u

export const textOfItem = (item: Y.Item): string => (item.deleted ? '' : textOfStruct(item))

/** The pieces to the right (1) or left (-1) of one of an item's clocks. Without a clock, the item is included. */
export function* piecesFrom(first: Y.Item | null, step: 1 | -1, start?: number): Generator<Piece> {
  for (let item = first; item !== null; item = step > 0 ? item.right : item.left) {
    const { client, clock } = item.id
    const isCut = item === first && start !== undefined
    const from = isCut && step > 0 ? start + 1 : clock
    const to = isCut && step < 0 ? start : clock + item.length
    const text = textOfItem(item)
    if (from >= to) continue
    if (text === '') yield { item, client, from, to, char: '' }
    else
      for (let at = step > 0 ? from : to - 1; at >= from && at < to; at += step)
        yield { item, client, from: at, to: at + 1, char: text.charAt(at - clock) }
  }
}

export function takeWhile(pieces: Iterable<Piece>, isTaken: (piece: Piece) => boolean): Piece[] {
  const taken: Piece[] = []
  for (const piece of pieces) {
    if (!isTaken(piece)) break
    taken.push(piece)
  }
  return taken
}

/** The digits, separators and deleted runs with which these pieces begin. */
export const leadingFigure = (pieces: Iterable<Piece>): Piece[] =>
  takeWhile(pieces, ({ char }) => char === '' || ANY_DIGIT.test(char) || SEPARATOR.test(char))

/** The digits and deleted runs that are one figure or date with an edit's text. Both lists lead away from the edit. */
export const restOfFigure = (text: string, before: Iterable<Piece>, after: Iterable<Piece>): Piece[] =>
  [
    ...(ANY_DIGIT.test(text.charAt(0)) ? leadingFigure(before) : []),
    ...(ANY_DIGIT.test(text.slice(-1)) ? leadingFigure(after) : []),
  ].filter(({ char, item }) => item.deleted || ANY_DIGIT.test(char))
