/** An archive's JSON lines, specified in docs/develop/formats.md. */
import { z } from 'zod'
import { CommitteeId } from '#shared/plan/ids.ts'
import type { SqlRow } from '../backup/readPages.ts'
import { ARCHIVED, type TablePage, TABLE_NAMES } from './archivedTables.ts'
import { ArchiveError } from './archiveError.ts'

const FORMAT = 'gongni-archive'
/** Version 2 differs only in the voting rules that its events may have. */
const VERSION = 2
const MAX_LINE_BYTES = 128 * 1024 * 1024
const LINE_FEED = 0x0a

const Versioned = z.looseObject({ format: z.literal(FORMAT), version: z.int().positive() })
const Header = z.object({
  schema: z.int(),
  committee: CommitteeId,
  exportedAt: z.int(),
  stampSecret: z
    .string()
    .regex(/^[\w-]{43}$/)
    .optional(),
})
type Header = z.infer<typeof Header>
const Line = z.union([z.object({ table: z.enum(TABLE_NAMES), row: z.unknown() }), z.object({ end: z.int() })])

const encodeLine = (value: unknown): string => `${JSON.stringify(value)}\n`

const encodeRow = (row: SqlRow): SqlRow =>
  Object.fromEntries(
    Object.entries(row).map(([column, value]) => [
      column,
      value instanceof Uint8Array ? Buffer.from(value).toString('base64') : value,
    ]),
  )

export async function* encodeArchive(
  header: Header,
  pages: AsyncIterable<TablePage>,
): AsyncGenerator<string> {
  yield encodeLine({ format: FORMAT, version: VERSION, ...header })
  let count = 0
  for await (const { table, rows } of pages) {
    count += rows.length
    yield rows.map((row) => encodeLine({ table, row: encodeRow(row) })).join('')
  }
  yield encodeLine({ end: count })
}

/** Unlike node:readline, this bounds a line's length and does not split at U+2028. */
async function* parseLines(chunks: AsyncIterable<Buffer>): AsyncGenerator {
  const pending: Buffer[] = []
  let size = 0
  for await (let chunk of chunks) {
    for (let end = chunk.indexOf(LINE_FEED); end >= 0; end = chunk.indexOf(LINE_FEED)) {
      yield JSON.parse(Buffer.concat([...pending.splice(0), chunk.subarray(0, end)]).toString())
      chunk = chunk.subarray(end + 1)
      size = 0
    }
    pending.push(chunk)
    size += chunk.length
    if (size > MAX_LINE_BYTES) throw new ArchiveError('damaged', 'a line is too long')
  }
  if (size > 0) throw new ArchiveError('damaged', 'the last line is incomplete')
}

async function* decodeRows(lines: AsyncGenerator): AsyncGenerator<TablePage> {
  let count = 0
  for await (const json of lines) {
    const line = Line.safeParse(json).data
    if (line !== undefined && 'end' in line) {
      // Reading to the end also checks gzip's CRC.
      if (line.end === count && (await lines.next()).done) return
      break
    }
    count += 1
    const row = line && ARCHIVED[line.table].row.safeParse(line.row).data
    if (!line || !row) throw new ArchiveError('damaged', `line ${count + 1} is not a valid row`)
    yield { table: line.table, rows: [row] }
  }
  throw new ArchiveError('damaged', 'rows are missing or were added')
}

/** Reads the header now and the rows on demand. `schema` is this version's database schema. */
export async function decodeArchive(
  chunks: AsyncIterable<Buffer>,
  schema: number,
): Promise<Header & { pages: AsyncIterable<TablePage> }> {
  const lines = parseLines(chunks)
  const first = Versioned.safeParse((await lines.next().catch(() => null))?.value).data
  if (first === undefined) throw new ArchiveError('not-an-archive')
  if (first.version > VERSION) throw new ArchiveError('newer', `format ${first.version}`)
  const header = Header.parse(first)
  if (header.schema > schema) throw new ArchiveError('newer', `schema ${header.schema}`)
  return { ...header, pages: decodeRows(lines) }
}
