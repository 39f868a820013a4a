/** Reads an .xls, or an .et that WPS saved in that format. Records are named as in [MS-XLS]. */
import { UnreadableFile } from '../decode.ts'
import type { DocumentText } from '../docx/document.ts'
import type { Omissions } from '../omissions.ts'
import { type BiffRecord, substreamsOf } from './biff.ts'
import { DocumentBuilder } from './builder.ts'
import { BUILT_IN_FORMATS } from './cellText.ts'
import { cellCounter, type CellStyle } from './sheetLayout.ts'
import { addSheets } from './workbook.ts'
import { type Globals, readSheet } from './xlsSheet.ts'

const BIFF8 = 0x6_00
const RECORD = {
  date1904: 0x22,
  filePass: 0x2f,
  font: 0x31,
  boundSheet: 0x85,
  xf: 0xe0,
  sst: 0xfc,
  format: 0x4_1e,
}
/** The format has no font of this number. */
const SKIPPED_FONT = 4
const STRUCK = 8
/** The serial number of 1 January 1970 in either date system. */
const [EPOCH_1900, EPOCH_1904] = [25_569, 24_107]

/** Without struck runs, which would turn a struck 10 and its replacement 12 into 1012. */
function sharedStrings(record: BiffRecord, struckFonts: readonly boolean[], omissions: Omissions): string[] {
  const strings: string[] = []
  for (let count = record.skip(4).u32(); count > 0; count--) {
    const { text, runs } = record.string()
    let [kept, end] = [text.slice(0, runs[0]?.from), runs[0]?.from ?? 0]
    for (const [index, { font }] of runs.entries()) {
      const run = text.slice(end, runs[index + 1]?.from)
      end += run.length
      if (struckFonts[font]) omissions.add('struck', `${run} `)
      else kept += run
    }
    strings.push(kept)
  }
  return strings
}

type Tab = { offset: number; isHidden: boolean; name: string }

function readGlobals(records: readonly BiffRecord[], omissions: Omissions): Globals & { tabs: Tab[] } {
  const all = (type: number): BiffRecord[] => records.filter((record) => record.type === type)
  if (all(RECORD.filePass).length > 0) throw new UnreadableFile('protected')
  if (records[0]?.u16() !== BIFF8) throw new UnreadableFile('old-word')
  const struckFonts = all(RECORD.font)
    .map((font) => (font.skip(2).u16() & STRUCK) !== 0)
    .toSpliced(SKIPPED_FONT, 0, false)
  const formats = new Map(BUILT_IN_FORMATS)
  for (const format of all(RECORD.format)) formats.set(String(format.u16()), format.string().text)
  const [sst] = all(RECORD.sst)
  return {
    epoch: all(RECORD.date1904)[0]?.u16() === 1 ? EPOCH_1904 : EPOCH_1900,
    strings: sst ? sharedStrings(sst, struckFonts, omissions) : [],
    styles: all(RECORD.xf).map((xf): CellStyle => ({
      isStruck: struckFonts[xf.u16()] === true,
      format: formats.get(String(xf.u16())) ?? '',
    })),
    tabs: all(RECORD.boundSheet).map((tab) => ({
      offset: tab.u32(),
      isHidden: (tab.u16() & 3) !== 0,
      name: tab.string(tab.u8()).text,
    })),
  }
}

/** Reads every visible sheet of the Workbook stream as a table, as readXlsx does. Throws UnreadableFile. */
export function readXls(stream: Uint8Array): DocumentText {
  const builder = new DocumentBuilder()
  try {
    const [first = [], ...rest] = substreamsOf(stream)
    const { tabs, ...globals } = readGlobals(first, builder.omissions)
    const byOffset = new Map(rest.map((records) => [records[0]?.offset, records]))
    const count = cellCounter()
    const sheets = tabs.map(({ offset, isHidden, name }) => {
      const records = byOffset.get(offset)
      if (records === undefined || !byOffset.delete(offset)) throw new UnreadableFile('broken')
      const { data, layout } = readSheet(records, globals, builder.omissions, (isShown) =>
        count(isShown && !isHidden),
      )
      return { sheet: name, data, layout: isHidden ? { ...layout, isHidden: () => true } : layout }
    })
    addSheets(builder, sheets)
  } catch (cause) {
    throw cause instanceof RangeError ? new UnreadableFile('broken') : cause
  }
  return builder.build()
}
