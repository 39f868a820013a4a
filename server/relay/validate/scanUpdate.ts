/**
 * Streaming parser for Yjs update format v1. Its cost is linear in the input, even if a 7-byte update declares 30
 * million structs.
 *
 * 1. Accepted input decodes in Yjs: all counts, lengths, UTF-8 and JSON are checked.
 * 2. Only the roots `body` and `front` are allowed, without subdocuments or XML hooks.
 * 3. Allocation is bounded by the input size, and recursion by MAX_DEPTH.
 * 4. Client ids must descend and deleted ranges ascend, as Yjs encodes them. This rules out costly duplicates.
 * Private API: reads the bytes of Yjs's update format v1, as deleteSet.ts does.
 */
import { BODY, FRONT } from '#shared/text/roots.ts'
import type { ClockRange } from '#shared/text/yjsInternals.ts'

/** Reported to the sender as the refusal `malformed`. */
export class Malformed extends Error {
  override readonly name = 'Malformed'
}

/** Reported to the sender as the refusal `too-large`. */
export class TooLarge extends Error {
  override readonly name = 'TooLarge'
}

/** Limits on marks and attributes: the length of one in JSON, and the parts of all arrays and objects together. */
export type ValueLimits = { jsonLength: number; parts: number }

/** The limits apply only to new updates: a stored one must always load. */
const NO_LIMITS: ValueLimits = { jsonLength: Infinity, parts: Infinity }

/** Called in encoding order. */
export type UpdateVisitor = {
  /** A struct's clocks [from, to), the ids it references and its info byte. Skip structs are not reported. */
  struct: (client: number, from: number, to: number, references: readonly Reference[], info: number) => void
  deletion: (client: number, from: number, to: number) => void
}
export type Reference = { client: number; clock: number }
type ScannedStruct = ClockRange & { references: readonly Reference[]; info: number }

/** Mask for the content kind in the info byte. */
export const KIND = 31
export const STRING = 4
/** Struct kinds other than items. */
const GC = 0
const SKIP = 10
/** Info bits for left and right origins. An item with neither encodes its parent. */
export const [LEFT, RIGHT] = [128, 64]
export const ORIGINS = LEFT | RIGHT

/** Nesting limit for attribute and JSON values. */
const MAX_DEPTH = 8
/** Bounds Yjs's allocations. A long plan with years of history has about 100,000 structs. */
const MAX_STRUCTS = 1_000_000

const utf8 = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true })

class Reader {
  private readonly bytes: Uint8Array
  private at = 0
  private readonly limits: ValueLimits
  private parts = 0
  constructor(bytes: Uint8Array, limits: ValueLimits) {
    this.bytes = bytes
    this.limits = limits
  }

  /** Notes a value at this depth. Yjs takes far more memory for a nested one than it has bytes. */
  enterValue(depth: number): void {
    if (depth > MAX_DEPTH) throw new Malformed('a value is nested too deeply')
    if (depth > 0 && ++this.parts > this.limits.parts) throw new TooLarge('values have too many parts')
  }

  left(): number {
    return this.bytes.byteLength - this.at
  }

  byte(): number {
    const byte = this.bytes[this.at++]
    if (byte === undefined) throw new Malformed('the update ends early')
    return byte
  }

  number(): number {
    let value = 0
    for (let scale = 1; scale <= Number.MAX_SAFE_INTEGER; scale *= 128) {
      const byte = this.byte()
      value += (byte & 127) * scale
      if (value > Number.MAX_SAFE_INTEGER) break
      if (byte < 128) return value
    }
    throw new Malformed('a number is out of range')
  }

  /** Reads a count of entries that take at least `each` bytes. */
  count(each: number): number {
    const count = this.number()
    if (count * each > this.left()) throw new Malformed('more is claimed than there are bytes')
    return count
  }

  skip(length: number): Uint8Array {
    if (length > this.left()) throw new Malformed('the update ends early')
    const from = this.at
    this.at += length
    return this.bytes.subarray(from, this.at)
  }

  string(): string {
    return utf8.decode(this.skip(this.number()))
  }

  json(): string {
    const json = this.string()
    if (json.length > this.limits.jsonLength) throw new TooLarge('a value is too long')
    return json
  }
}

const positive = (length: number): number => {
  if (length < 1) throw new Malformed('a struct has no length')
  return length
}

/** Applies the limits of `skipAny` to JSON. Deeply nested values throw when encoded. */
function checkJson(reader: Reader, json = reader.json()): void {
  checkValue(reader, JSON.parse(json), 0)
}

function checkValue(reader: Reader, value: unknown, depth: number): void {
  reader.enterValue(depth)
  // Infinity re-encodes as null, which would make replicas diverge.
  if (value === Infinity || value === -Infinity) throw new Malformed('a number is out of range')
  if (typeof value !== 'object' || value === null) return
  if (Object.hasOwn(value, '__proto__')) throw new Malformed('a key is not allowed')
  for (const part of Object.values(value)) checkValue(reader, part, depth + 1)
}

function skipAny(reader: Reader, depth: number): void {
  reader.enterValue(depth)
  const kind = reader.byte()
  switch (kind) {
    case 127: // undefined
    case 126: // null
    case 121: // false
    case 120: // true
      return
    case 125: // a signed number, written like any other with its sign among the bits
      reader.number()
      return
    case 124:
      reader.skip(4)
      return
    case 123:
    case 122:
      reader.skip(8)
      return
    case 119:
      reader.string()
      return
    case 118:
      for (let left = reader.count(2); left > 0; left--) {
        if (reader.string() === '__proto__') throw new Malformed('a key is not allowed')
        skipAny(reader, depth + 1)
      }
      return
    case 117:
      for (let left = reader.count(1); left > 0; left--) skipAny(reader, depth + 1)
      return
    case 116:
      reader.skip(reader.number())
      return
    default:
      throw new Malformed('a value is of no known kind')
  }
}

/** Reads an item's content and returns its length in clocks. */
function contentLength(reader: Reader, kind: number): number {
  switch (kind) {
    case 1: // deleted
      return positive(reader.number())
    case 2: {
      const count = positive(reader.count(1))
      for (let left = count; left > 0; left--) {
        const json = reader.json()
        if (json !== 'undefined') checkJson(reader, json)
      }
      return count
    }
    case 3: // binary
      reader.skip(reader.number())
      return 1
    case STRING:
      return positive(reader.string().length)
    case 5: // embed
      checkJson(reader)
      return 1
    case 6: // format
      if (reader.string() === '__proto__') throw new Malformed('a key is not allowed')
      checkJson(reader)
      return 1
    case 7: {
      const type = reader.number()
      // 3 is an XML element, followed by its name; 5 is an XML hook.
      if (type === 3) reader.string()
      else if (type > 6 || type === 5) throw new Malformed('a shared type is of no known kind')
      return 1
    }
    case 8: {
      const count = positive(reader.count(1))
      for (let left = count; left > 0; left--) skipAny(reader, 0)
      return count
    }
    default:
      throw new Malformed('content is of no known kind')
  }
}

const reference = (reader: Reader): Reference => ({ client: reader.number(), clock: reader.number() })

/** Reads one item and returns its length in clocks. */
function readItem(reader: Reader, info: number, references: Reference[]): number {
  if ((info & LEFT) !== 0) references.push(reference(reader))
  if ((info & RIGHT) !== 0) references.push(reference(reader))
  if ((info & ORIGINS) === 0) {
    if (reader.number() === 1) {
      const root = reader.string()
      if (root !== BODY && root !== FRONT) throw new Malformed('a root is not one of ours')
    } else references.push(reference(reader))
    if ((info & 32) !== 0 && reader.string() === '__proto__') throw new Malformed('a key is not allowed')
  }
  return contentLength(reader, info & KIND)
}

/** Returns the byte offset of the delete set. Throws on invalid input. */
export function scanUpdate(update: Uint8Array, visitor: UpdateVisitor, limits = NO_LIMITS): number {
  const reader = new Reader(update, limits)
  let above = Infinity
  let structs = 0
  for (let sections = reader.count(3); sections > 0; sections--) {
    const count = positive(reader.count(2))
    const client = reader.number()
    let clock = reader.number()
    // Y.mergeUpdates loses data unless client ids strictly descend.
    if (client >= above) throw new Malformed('clients do not descend')
    above = client
    structs += count
    if (structs > MAX_STRUCTS) throw new Malformed('too many structs')
    let isEmpty = true
    for (let left = count; left > 0; left--) {
      const info = reader.byte()
      const references: Reference[] = []
      const kind = info & KIND
      const isItem = kind !== GC && kind !== SKIP
      // Yjs applies such a struct, and throws when it merges it with others.
      if (!isItem && info !== kind) throw new Malformed('a struct that is no item has the bits of one')
      const length = isItem ? readItem(reader, info, references) : positive(reader.number())
      const end = clock + length
      if (!Number.isSafeInteger(end)) throw new Malformed('a clock is out of range')
      if (kind !== SKIP) visitor.struct(client, clock, end, references, info)
      isEmpty &&= kind === SKIP
      clock = end
    }
    if (isEmpty) throw new Malformed('a client writes nothing')
  }
  const deletionsAt = update.byteLength - reader.left()
  above = Infinity
  for (let sections = reader.count(2); sections > 0; sections--) {
    const client = reader.number()
    if (client >= above) throw new Malformed('clients do not descend')
    above = client
    let end = 0
    for (let left = reader.count(2); left > 0; left--) {
      const from = reader.number()
      if (from < end) throw new Malformed('deletions do not ascend')
      const to = from + positive(reader.number())
      if (!Number.isSafeInteger(to)) throw new Malformed('a clock is out of range')
      end = to
      visitor.deletion(client, from, to)
    }
  }
  if (reader.left() > 0) throw new Malformed('bytes follow the update')
  return deletionsAt
}

/** What `scanUpdate` reports, as lists. */
export function rangesOf(update: Uint8Array): { structs: ScannedStruct[]; deletions: ClockRange[] } {
  const structs: ScannedStruct[] = []
  const deletions: ClockRange[] = []
  scanUpdate(update, {
    struct: (client, from, to, references, info) => void structs.push({ client, from, to, references, info }),
    deletion: (client, from, to) => void deletions.push({ client, from, to }),
  })
  return { structs, deletions }
}
