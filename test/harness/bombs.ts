/** Updates and state vectors that are in order but for one number. */
import * as fc from 'fast-check'
import { FRONT } from '../../shared/text/schema.ts'

/** A number as lib0 writes it, stretched to at least so many bytes. */
function varint(value: bigint, length = 1): number[] {
  if (value < 128n && length <= 1) return [Number(value)]
  return [Number(value & 127n) | 128, ...varint(value >> 7n, length - 1)]
}

/** The bytes that stand in the place of a number. */
type Bomb = (was: bigint) => number[]

/** Next to a power of two. */
const around = (min: number, max: number): fc.Arbitrary<Bomb> =>
  fc.tuple(fc.integer({ min, max }), fc.integer({ min: -1, max: 1 })).map(
    ([bits, off]) =>
      () =>
        varint(2n ** BigInt(bits) + BigInt(off)),
  )
const stretched = (min: number, max: number): fc.Arbitrary<Bomb> =>
  fc.integer({ min, max }).map((length) => (was) => varint(was, length))

/** What is no number in any place; from 148 bytes on, a reader without a bound makes NaN of it. */
export const NO_NUMBERS = fc.oneof(around(54, 70), stretched(9, 12), stretched(140, 160))
/** What may be right in some places. */
export const ODD_NUMBERS = fc.oneof(around(14, 53), stretched(2, 8))

/** Numbers, and in brackets bytes that are none. */
type Parts = readonly (number | readonly number[])[]

const word = (text: string): Parts => [text.length, [...Buffer.from(text)]]
const field = (kind: number): Parts => [[32 | kind], 1, ...word(FRONT), ...word('title')]

/** Collected, deleted, a signed number, a string, a list, an object, bytes, and an element behind another. */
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

function withBomb(whole: fc.Arbitrary<Parts>, bombs: fc.Arbitrary<Bomb>): fc.Arbitrary<Uint8Array> {
  return fc.tuple(whole, fc.nat(), bombs).map(([parts, nth, bomb]) => {
    const places = [...parts.keys()].filter((place) => typeof parts[place] === 'number')
    const hit = places[nth % places.length]
    return Uint8Array.from(
      parts.flatMap((part, place) =>
        typeof part === 'number' ? (place === hit ? bomb : varint)(BigInt(part)) : part,
      ),
    )
  })
}

/** A new client's struct; half of them before a clock of the client `known`, so that Yjs is to cut that off. */
export function bombedUpdates(known: number, bombs: fc.Arbitrary<Bomb>): fc.Arbitrary<Uint8Array> {
  const whole = fc
    .tuple(fc.nat(), fc.constantFrom(...structsAfter(known)), fc.boolean(), fc.boolean())
    .map(([above, struct, isPartlyKnown, deletes]): Parts => {
      const fresh = [1, known + 1 + above, 0, ...struct]
      const structs = isPartlyKnown ? [2, ...fresh, 1, known, 0, [0], 1] : [1, ...fresh]
      return [...structs, ...(deletes ? [1, known, 1, 0, 1] : [0])]
    })
  return withBomb(whole, bombs)
}

export const bombedVectors = (known: number): fc.Arbitrary<Uint8Array> =>
  withBomb(fc.constant([2, known, 9, 7, 1]), fc.oneof(NO_NUMBERS, ODD_NUMBERS))
