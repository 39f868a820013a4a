// The package has no types. Its entry point needs node:fs, so only the .doc reader is imported.
declare module 'word-extractor/lib/word-ole-extractor.js' {
  type Part = 'Body' | 'Textboxes' | 'Headers' | 'Footers' | 'Footnotes' | 'Endnotes' | 'Annotations'
  type Options = { filterUnicode: boolean; includeFooters: boolean }
  export type Reader = {
    read: (target: Uint8Array, offset: number, length: number, position: number) => Promise<Uint8Array>
  }
  export default class WordOleExtractor {
    /** `bpc` is bytes per character. */
    _pieces: { text: string; startFilePos: number; bpc: number }[]
    writeCharacterProperties(file: Uint8Array, table: Uint8Array): void
    streamBuffer(stream: unknown): Promise<Uint8Array>
    extract(reader: Reader): Promise<Record<`get${Part}`, (options: Options) => string>>
  }
}

declare module 'word-extractor/lib/ole-allocation-table.js' {
  export default class AllocationTable {
    _table: number[]
    getSecIdChain(first: number): number[]
  }
}

declare module 'word-extractor/lib/ole-compound-doc.js' {
  import type { Reader } from 'word-extractor/lib/word-ole-extractor.js'
  export default class OleCompoundDoc {
    constructor(reader: Reader)
    _rootStorage: { _dirEntry: { streams: Record<string, unknown> } }
    read(): Promise<this>
    stream(name: string): unknown
  }
}
