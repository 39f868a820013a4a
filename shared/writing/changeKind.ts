/** Makes a goal or an item of some words by marking them, so the text stays as it is (RULES R13). */
import { hasField, kindOf, overlap, quoteSpan } from '#shared/reading/reader/fields/spans.ts'
import { writtenSpan } from './editEntry.ts'
import { placedOf } from './fields/entry.ts'
import { differingFields } from './fieldWords.ts'
import { wordsOfEntry } from './lists.ts'
import type { ChangeKind, Passage, Refusal } from './operations.ts'
import type { Found, WorkingCopy } from './workingCopy.ts'
import { keepValues, restoreFields } from './writeFields.ts'

function passageOf(copy: WorkingCopy, { of }: ChangeKind): Passage | null {
  if (!('kind' in of)) {
    const isInText =
      of.start >= 0 && of.end <= (copy.first.blocks.find(({ id }) => id === of.block)?.text.length ?? 0)
    return isInText ? copy.passageNow(of) : null
  }
  const entry = copy.entryAt(of)
  const own = entry && placedOf(entry)
  const words = entry && (own ? wordsOfEntry(entry, own) : entry.span)
  if (!words) return null
  // A clause before the entry that only names its owner is not a part of it.
  const start = Math.max(words.start, own?.start ?? 0)
  return { block: entry.block.id, ...writtenSpan(entry.block, { start, end: words.end }) }
}

export function changeKind(copy: WorkingCopy, operation: ChangeKind): Refusal | null {
  const { kind, months = [] } = operation
  const words = passageOf(copy, operation)
  if (words === null || words.start >= words.end || copy.block(words.block) === undefined) return 'gone'
  const { block, start: from, end: to } = words
  const isInWords = ({ reading }: Found): boolean => overlap(quoteSpan(reading), words)
  const before = copy.entriesIn(block)
  const readAs =
    kind === 'goal' ? { as: 'goal' as const, months: '' } : { as: 'item' as const, months: months.join() }
  copy.apply({ type: 'mark', block, from, to, readAs: { ...readAs, key: from } })

  // The entry that it replaces may have had its owner or budget from a correction, its row or another clause.
  const replaced = before.find(
    (one) => kindOf(one.reading) !== kind && copy.follow(one) === undefined,
  )?.reading
  const now = copy.entriesIn(block).find((one) => isInWords(one) && kindOf(one.reading) === kind)
  if (!replaced || !now) return null
  const lost = differingFields(replaced, now.reading).filter(
    (name) => hasField(replaced, name) && (name !== 'due' || !hasField(now.reading, name)),
  )
  restoreFields(copy, now, replaced, lost)
  keepValues(
    copy,
    before.filter((one) => !isInWords(one)),
  )
  return null
}
