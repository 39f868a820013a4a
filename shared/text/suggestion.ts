import { wordDifference } from '#shared/plan/wordDifference.ts'

export type Edit = { from: number; to: number; insert: string }

/** The smallest edits, so that the other words keep their formatting and comments. */
export function editsBetween(before: string, after: string): Edit[] {
  const edits: Edit[] = []
  let offset = 0
  for (const { kind, text } of wordDifference(before, after)) {
    if (kind !== 'same' && edits.at(-1)?.to !== offset) edits.push({ from: offset, to: offset, insert: '' })
    if (kind !== 'added') offset += text.length
    const edit = edits.at(-1)
    if (kind === 'same' || edit === undefined) continue
    edit.to = offset
    if (kind === 'added') edit.insert += text
  }
  return edits
}
