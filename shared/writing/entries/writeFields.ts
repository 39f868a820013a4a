/** Writes fields where an entry stands. */
import type { Block } from '#shared/plan/blocks/block.ts'
import type { FieldName } from '#shared/plan/fields/fields.ts'
import { packCorrections, removalOf, unpackCorrections } from '#shared/plan/decisions/correction.ts'
import { valueDecision, withoutDropped } from '#shared/plan/decisions/parts.ts'
import { correctionsOf, quoteSpan, type Reading } from '#shared/reading/reader/entries.ts'
import { editEntry, blockWithFieldLines, rewriteCell, writtenSpan } from './editEntry.ts'
import { entryMark } from '../fields/blockText.ts'
import { type Entry, ofKind, readingOf, sentenceSpanOf } from '../fields/entry.ts'
import { type ChangedWords, type Rewrite, rewriteEntry } from '../fields/rewrite.ts'
import type { RewriteOptions } from '../fields/writeField.ts'
import { newAnswers } from '../fields/writeOwners.ts'
import { differingFields, langFor, wordsOfValue } from '../fields/fieldWords.ts'
import type { FoundEntry, WorkingCopy } from '../change/workingCopy.ts'

export function langOfEntry({ first }: WorkingCopy, entry: Entry, what?: string): ReturnType<typeof langFor> {
  const { start, end } = sentenceSpanOf(entry)
  return langFor(what ?? entry.text.slice(start, end), first.plan)
}

/** The block's stored corrections without those that the new values replace. */
function remainingFix(entry: Entry, changes: ChangedWords): string | null {
  const { block, index } = entry
  const said = ofKind(entry, entry.kind).map(({ reading }) => reading)
  const replaced = correctionsOf(block.fix, said).filter(
    ({ field, goal = index }) => changes[field] !== undefined && goal === index,
  )
  return packCorrections({ ...unpackCorrections(block.fix), ...removalOf(replaced) })
}

/** The entries down to the next heading. They may take their time from a paragraph or a heading above. */
function entriesBelow(copy: WorkingCopy, { block, readAround }: Entry): FoundEntry[] {
  const later = readAround ? copy.blocks.slice(copy.indexOf(block.id) + 1) : []
  const end = later.findIndex(({ kind }) => kind === 'heading')
  return later.slice(0, end < 0 ? undefined : end).flatMap(({ id }) => copy.entriesIn(id))
}

/** An excerpt may lack rows that share a merged cell, and rewriting that cell must not change them unseen. */
function withAllSharers(copy: WorkingCopy, entry: Entry, { cells }: Rewrite): Entry | null {
  const { block, table } = entry
  const isCut = ({ id, cell }: Block): boolean =>
    cells.some((edit) => edit.block === id) && cell?.rows !== copy.block(id)?.cell?.rows
  if (cells.length === 0 || !table?.blocks.some(isCut)) return null
  const whole = copy.entryInExcerpt(block.id, entry, true) ?? copy.entryNow(block.id, entry.kind, entry.index)
  return whole && { ...entry, ...whole }
}

export function writeFields(
  copy: WorkingCopy,
  entry: Entry,
  changes: ChangedWords,
  options: RewriteOptions = {},
): Rewrite {
  const { id, kind, fix } = entry.block
  const lang = langOfEntry(copy, entry, changes.what)
  const tried = rewriteEntry(entry, changes, lang, options)
  const wider = withAllSharers(copy, entry, tried)
  const result = wider ? rewriteEntry(wider, changes, lang, options) : tried
  const remaining = fix && kind === entry.kind ? remainingFix(entry, changes) : fix
  const replacesFix = remaining !== fix
  // A corrected deadline or owner held for all goals of the block.
  const others =
    replacesFix && kind === 'goal' ? copy.entriesIn(id).filter((one) => one.index !== entry.index) : []
  const below = changes.what === undefined ? [] : entriesBelow(copy, entry)
  if (replacesFix) copy.apply({ type: 'set', block: id, attributes: { fix: remaining ?? null } })
  const { edits, marks } = result
  editEntry(copy, id, marks.length > 0 ? edits.slice(0, 1) : edits)
  if (marks.length > 0) {
    const [line = entry.block] = blockWithFieldLines(copy, id)
    for (const words of marks)
      copy.apply({ type: 'mark', block: id, ...entryMark(writtenSpan(line, words), words.kind) })
    editEntry(copy, id, edits.slice(1))
  }
  for (const { block, text } of result.cells) rewriteCell(copy, block, text)
  if (result.entry.context.cell) copy.noteRow(id, result.entry.context.cell)
  noteDecisions(copy, entry, result)
  keepValues(copy, [...others, ...below])
  return result
}

/** An entry that has just been written, without a new reading of the plan. */
export function foundAfter(copy: WorkingCopy, entry: Entry): FoundEntry | undefined {
  const [own, [line]] = [readingOf(entry), blockWithFieldLines(copy, entry.block.id)]
  if (own === undefined || line === undefined) return undefined
  const reading = { ...own, start: writtenSpan(line, quoteSpan(own)).start }
  return { reading, index: entry.index, since: copy.steps.length }
}

function noteDecisions(copy: WorkingCopy, before: Entry, { entry, inPlace }: Rewrite): void {
  const answers = newAnswers(before, entry)
  const about = inPlace.length + answers.length > 0 && foundAfter(copy, entry)
  if (!about) return
  // The rest of the entry's sentence and row is to be compared with the values that replaced words there.
  for (const field of inPlace) copy.answers.push({ about, decisionFor: (now) => valueDecision(now, field) })
  for (const answer of answers)
    copy.answers.push({ about, decisionFor: ({ block }) => ({ ...answer, block }) })
}

/** Writes the fields in which an entry no longer has the values of `wanted`, as labelled fields. */
export function restoreFields(
  copy: WorkingCopy,
  now: FoundEntry,
  wanted: Reading,
  names: readonly FieldName[] = differingFields(wanted, now.reading),
): void {
  const entry = names.length === 0 ? null : copy.entryOf(now)
  if (entry === null) return
  const lang = langOfEntry(copy, entry)
  const changes = Object.fromEntries(names.map((name) => [name, wordsOfValue(wanted, name, lang)]))
  writeFields(copy, entry, changes, { keepsSentence: true })
}

/** Gives these entries back the values that later steps took from them, as when the words that they shared are gone. */
export function keepValues(copy: WorkingCopy, entries: readonly FoundEntry[]): void {
  const isListed = ({ reading }: FoundEntry): boolean =>
    withoutDropped([reading], copy.first.front.decisions).length > 0
  // A rejected entry keeps only its budget, which may count as a cost.
  const kept = entries.filter((one) => isListed(one) || one.reading.amount)
  for (const before of kept.toSorted((a, b) => b.reading.start - a.reading.start)) {
    const now = copy.follow(before)
    if (now === undefined) continue
    const names = differingFields(before.reading, now.reading).filter(
      (name) => isListed(before) || name === 'budget',
    )
    restoreFields(copy, now, before.reading, names)
  }
}
