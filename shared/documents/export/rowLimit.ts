import * as Y from 'yjs'
import { MAX_EXPORT_ROWS } from '#shared/plan/validation/limits.ts'
import { BODY, NODES } from '#shared/text/schema.ts'

const ROW_NODES: ReadonlySet<string> = new Set([NODES.tableRow, NODES.goal, NODES.monthlyItem])

/** A Word or Excel file would have more than MAX_EXPORT_ROWS rows. */
export class TooManyRowsError extends Error {}

/** Counts without reading the plan, which would take seconds. */
export const rowsOfDoc = (doc: Y.Doc): number =>
  [
    ...doc
      .getXmlFragment(BODY)
      .createTreeWalker((node) => node instanceof Y.XmlElement && ROW_NODES.has(node.nodeName)),
  ].length

/** Throws TooManyRowsError. */
export function checkRowCount(format: string, count: () => number): void {
  if ((format === 'docx' || format === 'xlsx') && count() > MAX_EXPORT_ROWS)
    throw new TooManyRowsError(`more than ${MAX_EXPORT_ROWS} rows`)
}
