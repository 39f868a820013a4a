/** The container of .doc and .xls files ([MS-CFB]). word-extractor reads it, and trusts what the file declares. */
import AllocationTable from 'word-extractor/lib/ole-allocation-table.js'
import OleCompoundDoc from 'word-extractor/lib/ole-compound-doc.js'
import WordOleExtractor, { type Reader } from 'word-extractor/lib/word-ole-extractor.js'
import { dataViewOf } from '#shared/plan/files/bytes.ts'
import { UnreadableFile } from '../decode.ts'

const HEADER_BYTES = 512

// The library's own method runs out of memory on a damaged file whose sectors form a cycle.
AllocationTable.prototype.getSecIdChain = function (this: AllocationTable, first: number): number[] {
  const chain = new Set<number>()
  for (let sector = first; sector >= 0; sector = this._table[sector] ?? -1) {
    if (chain.has(sector)) throw new Error('cyclic sector chain')
    chain.add(sector)
  }
  return [...chain]
}

/** The library allocates by the header's sector sizes, and by its counts of allocation sectors. */
function hasSoundHeader(bytes: Uint8Array): boolean {
  if (bytes.length < HEADER_BYTES) return false
  const header = dataViewOf(bytes)
  const [shift, miniShift] = [header.getUint16(30, true), header.getUint16(32, true)]
  const fits = (at: number): boolean => header.getUint32(at, true) * 2 ** shift <= bytes.length
  return (shift === 9 || shift === 12) && miniShift === 6 && fits(44) && fits(72)
}

/** The file as the library takes it. Throws UnreadableFile. */
export function compoundReader(bytes: Uint8Array): Reader {
  if (!hasSoundHeader(bytes)) throw new UnreadableFile('old-word')
  return {
    read: (target, offset, length, position) => {
      target.set(bytes.subarray(position, position + length), offset)
      return Promise.resolve(target)
    },
  }
}

/** A top-level stream by its name (Workbook rather than Book); empty if there is none. Throws UnreadableFile. */
export async function readStream(bytes: Uint8Array, name: RegExp): Promise<Uint8Array> {
  try {
    const file = await new OleCompoundDoc(compoundReader(bytes)).read()
    return await new WordOleExtractor().streamBuffer(
      file.stream(
        Object.keys(file._rootStorage._dirEntry.streams)
          .toSorted()
          .findLast((one) => name.test(one)) ?? '',
      ),
    )
  } catch {
    throw new UnreadableFile('old-word')
  }
}
