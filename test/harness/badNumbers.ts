/** Updates and state vectors that are valid except for one number. */
import * as fc from 'fast-check'
import { FRONT } from '#shared/text/schema.ts'

/** A lib0 varint, padded to at least `length` bytes. */
function varint(value: bigint, length = 1): number[] {
  if (value < 128n && length <= 1) return [Number(value)]
  return [Number(value & 127n) | 128, ...varint(value >> 7n, length - 1)]
}

/** The bytes that replace a number. */
type Replacement = (was: bigint) => number[]

/** Next to a power of two. */
const around = (min: number, max: number): fc.Arbitrary<Replacement> =>
  fc.tuple(fc.integer({ min, max }), fc.integer({ min: -1, max: 1 })).map(
    ([bits, off]) =>
      () =>
        varint(2n ** BigInt(bits) + BigInt(off)),
  )
const padded = (min: number, max: number): fc.Arbitrary<Replacement> =>
  fc.integer({ min, max }).map((length) => (was) => varint(was, length))

/** Invalid in any position. From 148 bytes on, an unbounded reader returns NaN. */
export const INVALID_NUMBERS = fc.oneof(around(54, 70), padded(9, 12), padded(140, 160))
/** Valid in some positions. */
export const UNUSUAL_NUMBERS = fc.oneof(around(14, 53), padded(2, 8))

/** Varints, with literal bytes as nested arrays. */
type Parts = readonly (number | readonly number[])[]

const word = (text: string): Parts => [text.length, [...Buffer.from(text)]]
const field = (kind: number): Parts => [[32 | kind], 1, ...word(FRONT), ...word('title')]

/** One struct of each kind: GC, deleted, integer, string, array, object, bytes, and an element with an origin. */
const structsAfter = (known: number): Parts[] => [
  [[0], 3],
  [...field(1), 1],
  [...field(8), 1, [125], 5],
  [...field(8), 1, [119], ...word('plan')],
  [...field(8), 1, [117], 1, [125], 5],
  [...field(8), 1, [118], 1, ...word('key'), [120]],
  [...field(3), ...word('bytes')],
  [[128 | 7], known, 0, 3, ...word('paragraph')],
]

function withOneReplaced(
  whole: fc.Arbitrary<Parts>,
  replacements: fc.Arbitrary<Replacement>,
): fc.Arbitrary<Uint8Array> {
  return fc.tuple(whole, fc.nat(), replacements).map(([parts, nth, replace]) => {
    const places = [...parts.keys()].filter((place) => typeof parts[place] === 'number')
    const hit = places[nth % places.length]
    return Uint8Array.from(
      parts.flatMap((part, place) =>
        typeof part === 'number' ? (place === hit ? replace : varint)(BigInt(part)) : part,
      ),
    )
  })
}

/** One struct of a new client. Half also repeat a clock of the client `known`, which Yjs must trim. */
export function updatesWithBadNumber(
  known: number,
  replacements: fc.Arbitrary<Replacement>,
): fc.Arbitrary<Uint8Array> {
  const whole = fc
    .tuple(fc.nat(), fc.constantFrom(...structsAfter(known)), fc.boolean(), fc.boolean())
    .map(([above, struct, isPartlyKnown, deletes]): Parts => {
      const fresh = [1, known + 1 + above, 0, ...struct]
      const structs = isPartlyKnown ? [2, ...fresh, 1, known, 0, [0], 1] : [1, ...fresh]
      return [...structs, ...(deletes ? [1, known, 1, 0, 1] : [0])]
    })
  return withOneReplaced(whole, replacements)
}

export const vectorsWithBadNumber = (known: number): fc.Arbitrary<Uint8Array> =>
  withOneReplaced(fc.constant([2, known, 9, 7, 1]), fc.oneof(INVALID_NUMBERS, UNUSUAL_NUMBERS))
