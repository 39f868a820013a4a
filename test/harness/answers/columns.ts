/** Cuts a workbook's or a CSV file's lines to the columns that it had, so that added ones are no difference. */
const SHEET_ROW = /^([^:\n]+): (\[.*\])$/gmu
const CSV_FIELD = '(?:"(?:[^"]|"")*"|[^,"\\r\\n]*)'

const cellsOf = (json = '[]'): unknown[] => JSON.parse(json)

function cutSheets(was: string, now: string): string {
  const sheets = Map.groupBy(was.matchAll(SHEET_ROW), ([, name]) => name)
  return now.replace(SHEET_ROW, (line, name: string, json: string) => {
    const rows = sheets.get(name)
    if (rows === undefined) return line
    const cells = cellsOf(json).slice(0, Math.max(...rows.map((row) => cellsOf(row[2]).length)))
    return `${name}: ${JSON.stringify(cells.slice(0, cells.findLastIndex((cell) => cell !== null) + 1))}`
  })
}

function cutCsv(was: string, now: string): string {
  const commas = (was.split('\n')[0] ?? '').split(',').length - 1
  const row = new RegExp(`(\ufeff?(?:${CSV_FIELD},){${commas}}${CSV_FIELD})(?:,${CSV_FIELD})*\\r\\n`, 'guy')
  return now.replace(row, '$1\r\n')
}

export function withoutAddedColumns(was: string, now: string): string {
  if (was.startsWith('\ufeff"')) return cutCsv(was, now)
  return /^[^:\n]+: \["/u.test(was) ? cutSheets(was, now) : now
}
