/** The records of an Excel 97–2003 workbook (BIFF8). Structures are named as in [MS-XLS]. */
import { dataViewOf } from '#shared/plan/files/bytes.ts'

const CONTINUE = 0x3c
const [BOF, EOF] = [0x8_09, 0x0a]

/** Reads a record's fields in order, on into its Continue records. Throws RangeError past their end. */
export class BiffRecord {
  readonly type: number
  /** Where it starts in the stream. */
  readonly offset: number
  readonly parts: Uint8Array[]
  private part = 0
  private at = 0

  constructor(type: number, offset: number, data: Uint8Array) {
    this.type = type
    this.offset = offset
    this.parts = [data]
  }

  /** The bytes left in the current part. */
  get left(): number {
    return (this.parts[this.part]?.length ?? 0) - this.at
  }

  private nextPart(): void {
    if (++this.part >= this.parts.length) throw new RangeError('past the end of a record')
    this.at = 0
  }

  /** A field is never split between parts. */
  take(length: number): DataView {
    if (this.left === 0) this.nextPart()
    if (length > this.left) throw new RangeError('past the end of a record')
    this.at += length
    return dataViewOf((this.parts[this.part] ?? new Uint8Array()).subarray(this.at - length, this.at))
  }

  u8 = (): number => this.take(1).getUint8(0)
  u16 = (): number => this.take(2).getUint16(0, true)
  u32 = (): number => this.take(4).getUint32(0, true)

  skip(length: number): this {
    let rest = length
    for (; rest > this.left; this.nextPart()) rest -= this.left
    this.at += rest
    return this
  }

  /** Each part that a text runs into says again whether its characters have two bytes. */
  characters(count: number, flags: number): string {
    let text = ''
    for (let isWide = flags % 2 === 1; text.length < count;) {
      if (this.left === 0) isWide = this.u8() % 2 === 1
      const chunk = this.take(Math.min(this.left, (count - text.length) * (isWide ? 2 : 1)))
      for (let at = 0; at < chunk.byteLength; at += isWide ? 2 : 1)
        text += String.fromCharCode(isWide ? chunk.getUint16(at, true) : chunk.getUint8(at))
    }
    return text
  }

  /** XLUnicodeRichExtendedString, which the plainer strings are cases of. Each run starts a font. */
  string(count = this.u16()): { text: string; runs: { from: number; font: number }[] } {
    const flags = this.u8()
    const runCount = flags & 8 ? this.u16() : 0
    const phoneticBytes = flags & 4 ? this.u32() : 0
    const text = this.characters(count, flags)
    const runs = Array.from({ length: runCount }, () => ({ from: this.u16(), font: this.u16() }))
    this.skip(phoneticBytes)
    return { text, runs }
  }
}

/** The records of the workbook's globals and of each sheet, without embedded charts. Throws RangeError if cut short. */
export function substreamsOf(stream: Uint8Array): BiffRecord[][] {
  const view = dataViewOf(stream)
  const substreams: BiffRecord[][] = []
  let depth = 0
  // Padding may follow the last substream.
  for (let at = 0; depth > 0 || (at + 4 <= stream.length && view.getUint16(at, true) === BOF);) {
    const [type, length] = [view.getUint16(at, true), view.getUint16(at + 2, true)]
    const data = stream.subarray(at + 4, at + 4 + length)
    if (type === BOF && ++depth === 1) substreams.push([])
    const records = depth === 1 ? substreams.at(-1) : undefined
    if (type === CONTINUE) records?.at(-1)?.parts.push(data)
    else if (type !== 0) records?.push(new BiffRecord(type, at, data))
    if (type === EOF) depth -= 1
    at += 4 + length
  }
  return substreams
}
