import type { HeadingLevel } from '#shared/plan/blocks/block.ts'
import { typedNumber } from '#shared/plan/numbering/numbering.ts'
import { alignsByLine } from '#shared/reading/inputs/alignBlocks.ts'
import type { ImportedCell } from '#shared/reading/inputs/docx/cell.ts'
import type { DocumentText } from '#shared/reading/inputs/docx/document.ts'
import type { HtmlLine } from '#shared/reading/inputs/html/lineWriter.ts'
import { landscapePages } from '#shared/reading/inputs/html/pageLayout.ts'
import { isHidden } from '#shared/reading/inputs/html/visible.ts'
import { type SpannedCell, walkHtml } from '#shared/reading/inputs/html/walk.ts'
import { marksByLine } from '#shared/reading/inputs/marked.ts'

/** Drops rows without cells of their own, and ends row spans at the last row. */
function withoutEmptyRows(rows: readonly SpannedCell[][]): ImportedCell[][] {
  const hasCells = rows.map((row) => row.length > 0)
  return rows.flatMap((row, at) =>
    row.length === 0
      ? []
      : [row.map((cell) => ({ ...cell, rows: hasCells.slice(at, at + cell.rows).filter(Boolean).length }))],
  )
}

/** Maps HTML heading levels to a plan's: a single leading h1 is the title, and the others count from the highest. */
function headingLevels(lines: readonly HtmlLine[]): Map<number, HeadingLevel> {
  const levels = lines.map(({ heading }) => heading)
  const first = lines[0]
  const isTitled =
    !levels.includes(0) &&
    first?.heading === 1 &&
    levels.filter((level) => level === 1).length === 1 &&
    typedNumber(first.words) === null
  const ranks = [...new Set(levels.slice(isTitled ? 1 : 0))]
    .filter((level) => level !== null && level > 0)
    .sort((a, b) => (a ?? 0) - (b ?? 0))
  return new Map(
    levels.flatMap((level, line): [number, HeadingLevel][] => {
      if (level === null) return []
      if (level === 0 || (isTitled && line === 0)) return [[line, 0]]
      return [[line, Math.min(4, ranks.indexOf(level) + 1) as HeadingLevel]]
    }),
  )
}

/** Reads pasted HTML. Nothing in it is run or fetched. */
export function documentOfHtml(html: string): DocumentText {
  const { body } = new DOMParser().parseFromString(html, 'text/html')
  const { lines, tables } = walkHtml(body, {
    accept: (element) => !isHidden(element),
    isLayoutTable: (_, rows) => rows.every((row) => row.length <= 1),
    landscape: landscapePages(html),
  })
  return {
    text: lines.map(({ words }) => words).join('\n'),
    tables: tables.map(withoutEmptyRows),
    marked: headingLevels(lines),
    aligns: alignsByLine(lines),
    marks: marksByLine(lines),
  }
}
