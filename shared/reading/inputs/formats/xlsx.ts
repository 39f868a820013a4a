import { strToU8, zipSync } from 'fflate'
import readExcelFile from 'read-excel-file/universal'
import { UnreadableFile } from '../decode.ts'
import type { DocumentText } from '../docx/document.ts'
import { visitXml } from '../docx/xml.ts'
import type { OfficePackage } from '../docx/parts.ts'
import type { Omissions } from '../omissions.ts'
import { DocumentBuilder } from './builder.ts'
import { withSeparateTokens } from './cellText.ts'
import { cellCounter, cellStyles, type SheetLayout, sheetLayout } from './sheetLayout.ts'
import { addSheets, reportMargin } from './workbook.ts'

export const WORKBOOK = 'xl/workbook.xml'
const SHARED_STRINGS = 'xl/sharedStrings.xml'
const STYLES = 'xl/styles.xml'

/** The library joins the runs of a cell, which would turn a struck 10 and its replacement 12 into 1012. */
const withoutStruckRuns = (xml: string, omissions: Omissions): string =>
  xml
    .split(/(?=<r>)|(?<=<\/r>)/u)
    .filter((run) => {
      const isStruck = run.startsWith('<r>') && /<strike(?: val="(?:1|true)")?\s?\/>/u.test(run)
      if (isStruck) omissions.add('struck', `${run.replace(/<[^<>]*>/gu, '')} `)
      return !isStruck
    })
    .join('')

/** The library reads a cell with an error (#DIV/0!) as empty, which would hide a missing sum. */
const ERROR_TYPE = /(?<=\st=["'])e(?=["'][^<>]*>)/gu

function reportMargins(xml: string, omissions: Omissions): void {
  if (!xml.includes('headerFooter')) return
  let tag = ''
  visitXml(xml, {
    open: ({ name }) => {
      tag = name
    },
    text: (coded) => {
      if (/(?:Header|Footer)$/u.test(tag))
        reportMargin(tag.endsWith('Header') ? 'header' : 'footer', coded, omissions)
    },
  })
}

/** Counts each </c> in the bytes, since decoding a sheet of a million cells takes too much memory. */
function countCells(xml: Uint8Array, count: (isShown: boolean) => void): void {
  for (let at = 2; at < xml.length; at++)
    if (xml[at] === 0x3e && xml[at - 1] === 0x63 && (xml[at - 2] === 0x2f || xml[at - 2] === 0x3a))
      count(false)
}

/** Reads every visible sheet as a table. Throws UnreadableFile. */
export async function readXlsx(parts: OfficePackage): Promise<DocumentText> {
  const countStored = cellCounter()
  for (const [path, xml] of parts.files) if (path.startsWith('xl/worksheets/')) countCells(xml, countStored)
  const builder = new DocumentBuilder()
  const { omissions } = builder
  const styles = cellStyles(parts)
  const related = parts.relationships(WORKBOOK)
  const count = cellCounter()
  const files = Object.fromEntries(parts.files)
  const layouts = new Map<string, SheetLayout>()
  parts.forEachElement(WORKBOOK, ({ name: tag, attributes: { name = '', id, state = 'visible' } }) => {
    const path = tag === 'sheet' ? related.find((part) => part.id === id)?.path : undefined
    if (path === undefined) return
    const layout = sheetLayout(parts, path, styles, (isShown) => count(isShown && state === 'visible'))
    layouts.set(name, state === 'visible' ? layout : { ...layout, isHidden: () => true })
    const xml = parts.xml(path) ?? ''
    reportMargins(xml, omissions)
    if (xml.search(ERROR_TYPE) >= 0) files[path] = strToU8(xml.replace(ERROR_TYPE, 'str'))
    for (const href of parts.links(path).values()) omissions.add('link', `${href} `)
    for (const part of parts.relationships(path)) {
      if (part.type === 'comments') omissions.add('comments', parts.text(part.path))
      if (part.type === 'drawing' && parts.xml(part.path)?.includes('Anchor'))
        omissions.add('image', parts.text(part.path))
    }
  })
  // The library knows only one of the two ways to write true.
  files[WORKBOOK] = strToU8(parts.xml(WORKBOOK)?.replace(/(?<=date1904=["'])true/u, '1') ?? '')
  const strings = parts.xml(SHARED_STRINGS)
  if (strings !== null) files[SHARED_STRINGS] = strToU8(withoutStruckRuns(strings, omissions))
  const formats = parts.xml(STYLES)
  if (formats !== null) files[STYLES] = strToU8(withSeparateTokens(formats))
  // Uncompressed: the library would inflate without limits, and in blob: workers, which the CSP forbids.
  const stored = new Uint8Array(zipSync(files, { level: 0 }))
  const sheets = await readExcelFile(stored.buffer).catch(() => {
    throw new UnreadableFile('broken')
  })
  addSheets(
    builder,
    sheets.map(({ sheet, data }) => {
      const layout = layouts.get(sheet)
      if (layout === undefined) throw new UnreadableFile('broken')
      return { sheet, data, layout }
    }),
  )
  return builder.build()
}
