/** What a receiver sees in a file, in a form that can be compared: JSON as data, anything else as lines. */
import { createHash } from 'node:crypto'
import { gunzipSync } from 'node:zlib'
import { strFromU8, unzipSync } from 'fflate'
import readWorkbook from 'read-excel-file/node'

const WORD_TEXT = /^word\/(?:document|comments|(?:header|footer)\d+)\.xml$/u

const wordLines = (xml: string): string =>
  xml
    .replaceAll('</w:p></w:tc>', ' | ')
    .replaceAll(/<\/w:p>|<\/w:tr>|<w:br\/>/gu, '\n')
    .replaceAll('<w:drawing>', '[image]')
    .replaceAll(/<[^>]*>/gu, '')

const htmlLines = (html: string): string =>
  html
    .replaceAll(/<(style|script)\b.*?<\/\1>/gsu, '')
    .replaceAll(/<\/t[dh]>/gu, ' | ')
    .replaceAll(/<\/(?:p|h\d|li|tr|div|title)>/gu, '\n')
    .replaceAll(/<img\b[^>]*>/gu, '[image]')
    .replaceAll(/<[^>]*>/gu, '')

async function zipContent(bytes: Buffer): Promise<unknown> {
  const parts = unzipSync(bytes)
  if ('xl/workbook.xml' in parts)
    return (await readWorkbook(bytes))
      .flatMap(({ sheet, data }) =>
        data.map(
          (row) =>
            `${sheet}: ${JSON.stringify(row.slice(0, row.findLastIndex((cell) => cell !== null) + 1))}`,
        ),
      )
      .join('\n')
  const files = Object.entries(parts).toSorted(([a], [b]) => (a < b ? -1 : 1))
  if (!('word/document.xml' in parts)) return filesContent(files)
  return files.flatMap(([name, xml]) => (WORD_TEXT.test(name) ? wordLines(strFromU8(xml)) : [])).join('\n')
}

function parsed(text: string): unknown {
  try {
    return JSON.parse(text)
  } catch {
    return undefined
  }
}

export function textContent(text: string): unknown {
  if (/^<!doctype html/iu.test(text)) return htmlLines(text)
  if (text.startsWith('BEGIN:VCALENDAR')) return text.replaceAll('\r\n ', '')
  const json = parsed(text)
  if (json !== undefined) return { json, isIndented: text.trim().includes('\n') }
  const jsonLines = text.trim().split('\n').map(parsed)
  return jsonLines.includes(undefined) ? text : { jsonLines }
}

export async function contentOf(bytes: Buffer): Promise<unknown> {
  const start = bytes.toString('latin1', 0, 16)
  if (start.startsWith('PK')) return zipContent(bytes)
  if (start.startsWith('\u001F\u008B')) return { gzip: await contentOf(gunzipSync(bytes)) }
  // The tests of the backups open them.
  if (start.startsWith('SQLite format 3')) return 'an SQLite database'
  if (bytes.includes(0)) return { sha256: createHash('sha256').update(bytes).digest('base64') }
  return textContent(bytes.toString())
}

/** The names are also a text, because a file that is added is a difference, unlike a field. */
export async function filesContent(files: [string, Uint8Array][]): Promise<unknown> {
  const content: Record<string, unknown> = { names: files.map(([name]) => name).join('\n') }
  for (const [name, bytes] of files) content[name] = await contentOf(Buffer.from(bytes))
  return content
}
