/** Writes what a reviewer typed in the annex into the exported text, as the task table would. */
import * as Y from 'yjs'
import type { FieldName } from '#shared/plan/fields/fields.ts'
import { BlockId } from '#shared/plan/ids.ts'
import type { BudgetEntry } from '#shared/reading/budget/total.ts'
import { FIELDS_OF } from '#shared/reading/reader/entries.ts'
import { type AnnexColumn, uncapitalised } from '#shared/reading/render/annex.ts'
import { cellLine, rewordedFields, rowWords, unitIn } from '#shared/reading/table/rowWords.ts'
import { type Leaf, leavesOf } from '#shared/text/merge/applying/leaves.ts'
import { nodeWithText } from '#shared/text/merge/applying/nodeWithText.ts'
import { type Node, sameList, sameNode, withoutSource } from '#shared/text/merge/node.ts'
import { readTree } from '#shared/text/merge/tree.ts'
import { writeBlocks } from '#shared/text/toDoc.ts'
import { applyToText, type Text } from '#shared/writing/change/change.ts'
import type { ChangedWords } from '#shared/writing/fields/rewrite.ts'
import type { EntryRef } from '#shared/writing/operations.ts'
import type { ReadText } from '#shared/writing/change/workingCopy.ts'
import { write } from '#shared/writing/write.ts'
import type { RowEdit, TableEdit } from './compareAnnex.ts'
import { mapLeaves } from './printedText.ts'
import type { ReviewedFile } from './reviewedFile.ts'
import { hashId } from './stamp.ts'
import { type CommentRange, textBlock } from './wordBody.ts'

type Texts = [base: readonly Node[], wanted: readonly Node[]]
/** `key` tells two changes of the same words apart. One without `texts` is an edit that no suggestion can express. */
export type AnnexChange = TableEdit & { key?: string; texts?: Texts | undefined }

/** The fields that one suggestion sets, and the cells that give them. */
const CELL_FIELDS: { columns: AnnexColumn[]; fields: FieldName[] }[] = [
  { columns: ['target'], fields: ['target'] },
  { columns: ['time'], fields: ['due', 'frequency'] },
  { columns: ['owners'], fields: ['owners'] },
  { columns: ['budget', 'notes'], fields: ['budget'] },
  { columns: ['notes'], fields: ['status'] },
]

function entryOf({ base, reading }: ReviewedFile, row: number | undefined): BudgetEntry | undefined {
  const ref = base.paper?.annex?.rows[row ?? -1]
  const entries: BudgetEntry[] | undefined =
    ref?.kind === 'goal' ? reading?.plan.goals : reading?.plan.monthly
  return entries?.filter(({ block }) => block === ref?.block)[ref?.index ?? -1]
}

/** The block and the words of a row's entry, for a comment's anchor. */
export function annexRowAnchor(
  file: ReviewedFile,
  row: number | undefined,
): [Leaf | undefined, CommentRange | undefined] {
  const entry = entryOf(file, row)
  const leaves = leavesOf(file.base.body).filter(({ id }) => entry && id === entry.block)
  const leaf = entry && leaves.find(({ text }) => text.includes(entry.quote))
  if (!entry || !leaf) return [leaves[0], undefined]
  const { quote, start } = entry
  const from = leaf.text.startsWith(quote, start) ? start : leaf.text.indexOf(quote)
  return [leaf, { block: textBlock(leaf.text), from, text: quote, original: quote }]
}

/** The writer works on blocks, which lack formats and images. A suggestion changes neither. */
function bodyOf({ front, blocks }: Text): readonly Node[] {
  const doc = new Y.Doc()
  writeBlocks(doc, front, blocks)
  return readTree(doc).body.map(withoutSource)
}

/** Undefined if the values need more than new words: a suggestion cannot remove a stored correction. */
function withFields(
  reading: ReadText,
  entry: EntryRef,
  changes: ChangedWords,
  seed: string,
): Texts | undefined {
  let count = 0
  const newId = (): BlockId => BlockId.parse(hashId(seed, entry, changes, count++))
  const { change, refused } = write(reading, [{ type: 'set', entry, changes }], newId)
  if (refused.size > 0 || change.steps.some((step) => step.type === 'set' && 'fix' in step.attributes))
    return undefined
  const texts: Texts = [bodyOf(reading), bodyOf(applyToText(reading, change))]
  return sameList(...texts, sameNode) ? undefined : texts
}

/** Undefined unless the title stands once in its block. */
function withTitle({ text }: ReviewedFile, { block }: EntryRef, before = '', after = ''): Texts | undefined {
  const [leaf, second] = leavesOf(text.body).filter((one) => one.id === block && one.text.includes(before))
  const parts = leaf?.text.split(before) ?? []
  if (second || parts.length !== 2) return undefined
  const wanted = mapLeaves(text.body, (node) =>
    node === leaf?.node ? nodeWithText(node, parts.join(after)) : node,
  )
  return [text.stored, text.restore(text.body, wanted)]
}

/** A short title may lack a clause of its sentence, so only the clauses that differ are looked for. */
function changedClauses(before: string, after: string): [before: string, after: string] {
  const [old = [], now = []] = [before, after].map((title) => title.split(/(?=[，,；;])/u))
  const canDrop = (at: number): boolean => Math.min(old.length, now.length) > 1 && old.at(at) === now.at(at)
  while (canDrop(0)) for (const clauses of [old, now]) clauses.shift()
  while (canDrop(-1)) for (const clauses of [old, now]) clauses.pop()
  return [old.join(''), now.join('')]
}

/** A title's capital may be the annex's own. A new first word is taken as it was typed, because it may be a name. */
function titlesInText(
  entry: BudgetEntry | undefined,
  before = '',
  after = '',
): [before: string, after: string] {
  if (!entry || entry.quote.includes(before)) return [before, after]
  if (!entry.quote.includes(uncapitalised(before))) return changedClauses(before, after)
  const hasSameStart = before.split(/\b/u)[0] === after.split(/\b/u)[0]
  return [uncapitalised(before), hasSameStart ? uncapitalised(after) : after]
}

function* rowChanges(
  file: ReviewedFile,
  edit: RowEdit,
  units: readonly [string, string],
): Generator<AnnexChange> {
  const { reading, base, version } = file
  const { row, before, after, authors } = edit
  const entry = base.paper?.annex?.rows[row]
  if (entry === undefined || reading === undefined) return
  const changeOf = (columns: AnnexColumn[], texts?: Texts): AnnexChange => ({
    row,
    key: columns.join(),
    before: columns.map((column) => before[column]).join(' '),
    after: columns.map((column) => after[column]).join(' '),
    authors: columns.flatMap((column) => authors.get(column) ?? []),
    texts,
  })
  // Words in an empty note are a remark on the row, and no working of its budget.
  const isRemark = before.notes === '' && !/\d/u.test(after.notes ?? '')
  const wordsOf = (cells: RowEdit['after'], unit: string) =>
    rowWords(cells, entry.kind === 'goal', unit, reading.plan.lang)
  const [old, now] = [wordsOf(before, units[0]), wordsOf(after, units[1])]
  if (isRemark) now.budget = wordsOf({ ...after, notes: '' }, units[1]).budget ?? ''
  const changed = rewordedFields(old, now).filter((name) => FIELDS_OF[entry.kind].includes(name))
  const unsaid = new Set(authors.keys())
  if (unsaid.delete('title'))
    yield changeOf(
      ['title'],
      withTitle(
        file,
        entry,
        ...titlesInText(entryOf(file, row), before.title, cellLine(after, 'title', reading.plan.lang)),
      ),
    )
  for (const { columns, fields } of CELL_FIELDS) {
    const edited = columns.filter((column) => authors.has(column))
    const own = fields.filter((name) => changed.includes(name))
    if (edited.length === 0 || own.length === 0) continue
    const changes = Object.fromEntries(own.map((name) => [name, now[name]]))
    const change = changeOf(edited, withFields(reading, entry, changes, version))
    yield { ...change, key: `${edited.join()} ${own.join()}` }
    const isNoteSaid =
      own[0] === 'status' ? now.remark === old.remark : !isRemark && now.remark === '' && !now.outdated
    for (const column of edited) if (column !== 'notes' || isNoteSaid) unsaid.delete(column)
  }
  for (const column of unsaid) yield changeOf([column])
}

export function* annexChanges(file: ReviewedFile): Generator<AnnexChange> {
  const [printed, compared] = [file.base.paper?.annex, file.comparison.annex]
  if (printed === undefined || compared === undefined) return
  const unit = unitIn(printed.cells[0]?.[printed.columns.indexOf('budget')] ?? '')
  for (const edit of compared.edits) yield* rowChanges(file, edit, [unit, compared.unit])
  yield* compared.manual
}
