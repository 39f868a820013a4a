import type { TaskRow } from '#shared/reading/table/table.ts'
import type { EntryPlace } from './question.ts'

export const entryPlace = ({ key, entry, block, kind, index }: TaskRow): EntryPlace => ({
  block,
  start: entry.start,
  quote: entry.quote,
  row: key,
  entry,
  ref: { block, kind, index },
})
