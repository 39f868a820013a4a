/** Finds the struck and hidden runs of a .doc, which word-extractor reads as text. Structures are named as in [MS-DOC]. */
import WordOleExtractor from 'word-extractor/lib/word-ole-extractor.js'
import { dataViewOf } from '#shared/plan/files/bytes.ts'
import type { OmissionKind, Omissions } from '../omissions.ts'

/** sprmCFRMarkDel, sprmCFStrike, sprmCFDStrike and sprmCFVanish. */
const OMITTED = new Map<number, OmissionKind>([
  [0x08_00, 'deleted'],
  [0x08_37, 'struck'],
  [0x2a_53, 'struck'],
  [0x08_3c, 'hidden'],
])
/** By a property's top three bits; null where the operand starts with its length. */
const OPERAND_BYTES = [1, 1, 2, 4, 2, 2, null, 3]
const PAGE_BYTES = 512
/** Where the file header has the offset and length of PlcBteChpx, the index of the formatting pages. */
const PAGE_INDEX = 0xfa

/** Why the properties (Chpx) at an offset leave their run out, if they do. */
function omittedAs(file: DataView, start: number): OmissionKind | undefined {
  for (let at = start + 1; at + 2 <= start + file.getUint8(start);) {
    const [property, operand] = [file.getUint16(at, true), file.getUint8(at + 2)]
    if (OMITTED.has(property) && operand % 2 === 1) return OMITTED.get(property)
    at += 2 + (OPERAND_BYTES[property >> 13] ?? operand + 1)
  }
  return undefined
}

/** The byte ranges of the runs to leave out. */
function* omittedRuns(file: DataView, table: DataView): Generator<[OmissionKind, number, number]> {
  const index = file.getUint32(PAGE_INDEX, true)
  const pages = (file.getUint32(PAGE_INDEX + 4, true) - 4) / 8
  for (let number = 0; number < pages; number++) {
    const page = table.getUint32(index + (pages + 1 + number) * 4, true) * PAGE_BYTES
    const runs = file.getUint8(page + PAGE_BYTES - 1)
    for (let run = 0; run < runs; run++) {
      const offset = file.getUint8(page + (runs + 1) * 4 + run) * 2
      const kind = offset === 0 ? undefined : omittedAs(file, page + offset)
      if (kind) yield [kind, file.getUint32(page + run * 4, true), file.getUint32(page + run * 4 + 4, true)]
    }
  }
}

export class DocExtractor extends WordOleExtractor {
  private readonly omissions: Omissions

  constructor(omissions: Omissions) {
    super()
    this.omissions = omissions
  }

  /** These characters anchor an inline and a floating picture. */
  hasPictures(): boolean {
    return this._pieces.some(({ text }) => text.includes('\u0001') || text.includes('\b'))
  }

  override writeCharacterProperties(file: Uint8Array, table: Uint8Array): void {
    for (const [kind, from, to] of omittedRuns(dataViewOf(file), dataViewOf(table)))
      for (const piece of this._pieces) {
        const { text, startFilePos, bpc } = piece
        const [start, end] = [Math.max(0, from - startFilePos) / bpc, (to - startFilePos) / bpc]
        if (end <= start || start >= text.length) continue
        // The library drops NULs. Control characters end cells and paragraphs, so they stay.
        const blanked = text.slice(start, end).replace(/\P{Cc}+/gu, (omitted) => {
          this.omissions.add(kind, `${omitted} `)
          return '\0'.repeat(omitted.length)
        })
        piece.text = text.slice(0, start) + blanked + text.slice(end)
      }
    super.writeCharacterProperties(file, table)
  }
}
