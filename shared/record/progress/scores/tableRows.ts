import type { Line } from '../baseline/lines.ts'
import { parsePoints, scoredClauses } from './points.ts'

export type Candidate = { line: Line; text: string; group: string; points: number | null }

const POINTS = /分值|[标標][准準]分|[满滿]分|配分|基[本础礎]分|[权權]重|^分[数數]$|points|marks|weight/iu
const NOT_TEXT =
  /序|[编編][号號]|自[评評查]|得分|扣分|^考[评評]分?$|[备備][注註]|^no\.?$|^#$|score|remarks?/iu
const METHOD = /[办辦方]法|[细細][则則]|[评評计計]分|方式|[责責]任|[负負][责責]|[时時][间間]|method/iu
const GROUP = /[项項]目|[类類][别別]|一[级級]|方面|大[项項]|category|area|group/iu
const STANDARD = /[标標][准準]|考核|考[评評]|[条條]件|指[标標]|criteri|standard/iu
export const TOTAL = /^\s*(?:[合总總小]\s*[计計分]|(?:sub)?total)/iu

const withoutPoints = (text: string): string => scoredClauses(text)[0]?.text ?? text

/** The criteria in a run of table rows. A merged or empty cell of the group's column continues the group above. */
export function tableRows(lines: readonly Line[]): Candidate[] {
  const rows: Candidate[] = []
  const headings = [
    ...new Set(
      lines.flatMap((line) => (line.type === 'row' ? line.cells.map(({ heading }) => heading) : [])),
    ),
  ]
  const pointsColumn = headings.findLast((heading) => POINTS.test(heading))
  const texts = headings.filter((heading) => !POINTS.test(heading) && !NOT_TEXT.test(heading))
  const content = texts.filter((heading) => !METHOD.test(heading))
  const groupColumn = content.length > 1 ? content.find((heading) => GROUP.test(heading)) : undefined
  const textColumns = (content.length > 0 ? content : texts).filter((heading) => heading !== groupColumn)
  const isSheet = pointsColumn !== undefined || texts.some((heading) => STANDARD.test(heading))
  let group = lines[0]?.section?.heading ?? ''
  for (const line of lines) {
    if (line.type !== 'row' || TOTAL.test(line.text)) continue
    const cell = (column?: string) => line.cells.find(({ heading }) => heading === column)?.text
    const [first, ...others] = line.cells
    if (headings.length > 1 && first?.heading === headings[0] && others.every(({ text }) => text === '')) {
      group = first?.text || group
      continue
    }
    group = cell(groupColumn) || group
    const text = textColumns.map(cell).filter(Boolean).join(' ')
    const points = parsePoints(cell(pointsColumn) ?? '') ?? scoredClauses(text)[0]?.points ?? null
    const above = rows.at(-1)
    // A cell of points that is merged down makes one criterion of its rows.
    if (above && pointsColumn !== undefined && cell(pointsColumn) === undefined) above.text += `\n${text}`
    else if (text !== '' && (isSheet || points !== null))
      rows.push({ line, text: withoutPoints(text), group: withoutPoints(group), points })
  }
  return rows
}
