/** Writes the values of an imported annex back into the sentences that they came from, which keep their words. */
import { endOfWords } from '#shared/plan/fields/fields.ts'
import type { BlockId } from '#shared/plan/ids.ts'
import { ceilingOf } from '#shared/plan/plan.ts'
import { type EntryKind, FIELDS_OF, quoteSpan } from '#shared/reading/reader/entries.ts'
import { PRINTED_WORDS, printedRows } from '#shared/reading/table/printedRows.ts'
import { cellLine, rewordedFields, type RowWords, rowWords } from '#shared/reading/table/rowWords.ts'
import { applyToText, type Step, type Text } from '../change/change.ts'
import type { ChangedWords } from '../fields/rewrite.ts'
import type { Operation } from '../operations.ts'
import type { ReadText } from '../change/workingCopy.ts'
import { readText, write } from '../write.ts'
import { type RowSource, rowSources } from './rowSources.ts'
import type { Annex } from './takeAnnex.ts'
import { withListedIncome } from './withListedIncome.ts'

/** A row has a target exactly if it is a goal, unless the annex has no such column. */
function kindOf({ cells: { target }, entry }: RowSource): EntryKind {
  if (target) return 'goal'
  return entry && (target === undefined || entry.cells.target === '') ? entry.kind : 'monthlyItem'
}

const changesTo = (kind: EntryKind, before: RowWords, after: RowWords): ChangedWords =>
  Object.fromEntries(
    rewordedFields(before, after).flatMap((name) =>
      FIELDS_OF[kind].includes(name) ? [[name, after[name]]] : [],
    ),
  )

/** What each row says, and what its entry's row would say without the annex. */
function wordsOf(
  matches: readonly RowSource[],
  { unit, lang }: Annex,
): (RowSource & { listed: RowWords; read: RowWords })[] {
  const entries = matches.flatMap(({ entry }) => entry ?? [])
  const printed = new Map(printedRows(entries, lang).map((row, at) => [entries[at], row]))
  return matches.map((match) => {
    const isGoal = (match.entry?.kind ?? kindOf(match)) === 'goal'
    const { cost = null, number: _number, ...own } = printed.get(match.entry) ?? {}
    const cells = { ...own, budget: cost ? String(ceilingOf(cost)) : '' }
    const read = rowWords(cells, isGoal, cost?.unit ?? unit, lang)
    // A column that the annex lacks clears nothing.
    const listed = rowWords({ ...own, ...match.cells }, isGoal, unit, lang)
    if (match.cells.budget === undefined && !listed.budget) delete listed.budget
    return { ...match, listed, read }
  })
}

/** The operations that give every row an entry of its kind. A row that matches no words becomes a new one. */
function missingEntries(matches: readonly RowSource[], annex: Annex, newId: () => BlockId): Operation[] {
  return wordsOf(matches, annex).flatMap((match): Operation[] => {
    const { cells, entry, passage, listed, read } = match
    const kind = kindOf(match)
    const changes = changesTo(kind, read, listed)
    // Marking the words would replace their goals, so the item is made by its fields.
    if (passage && match.isShared) {
      const { block, ...span } = passage
      return [{ type: 'set', entry: { block, kind, index: 0, span }, changes, keepsSentence: true }]
    }
    if (passage) return [{ type: 'kind', of: passage, kind }]
    if (entry === undefined)
      return [
        {
          type: 'add',
          id: newId(),
          kind,
          changes: { what: cellLine(cells, 'title', annex.lang), ...changes },
        },
      ]
    return entry.kind === kind
      ? []
      : [{ type: 'kind', of: { block: entry.block, kind: entry.kind, index: entry.index }, kind }]
  })
}

/** A note that is no field follows its entry in brackets. The steps go from the last, so that their offsets hold. */
function remarkSteps(text: ReadText, annex: Annex): Step[] {
  const { aside, notes } = PRINTED_WORDS[annex.lang]
  const label = notes + (annex.lang === 'en' ? ': ' : '：')
  const steps = wordsOf(rowSources(text, annex.rows), annex).flatMap(({ entry, listed, read }) => {
    if (entry === undefined || listed.remark === '' || listed.remark === read.remark) return []
    const at = quoteSpan(entry.entry).start + endOfWords(entry.entry.quote)
    return {
      type: 'edit',
      block: entry.block,
      from: at,
      to: at,
      text: aside('', label + listed.remark),
    } as const
  })
  return steps.sort((a, b) => b.from - a.from)
}

/** `unused` has the words of the annex that the text could not take. */
export function withAnnexValues(body: Text, annex: Annex, newId: () => BlockId): Text & { unused: string[] } {
  const { lang, includesEntries } = annex
  const after = (text: ReadText, operations: readonly Operation[]): Text =>
    applyToText(text, write(text, operations, newId).change)
  // A row without a title still has to be an entry.
  const rows = annex.rows.map((row) => ({ ...row, title: row.title || PRINTED_WORDS[lang].pending }))
  const named = { ...annex, rows }
  // An empty budget cell would otherwise clear a row's income, where the rules take that for its cost.
  const income = withListedIncome(body, annex.income, newId)
  const first = readText(income.text)
  const matches = rowSources(first, rows)
  const complete = readText(after(first, missingEntries(matches, named, newId)))
  const remarked = readText(applyToText(complete, { steps: remarkSteps(complete, named), decisions: {} }))
  const found = wordsOf(rowSources(remarked, rows), named)
  const operations = found.flatMap(({ entry, listed, read }): Operation[] => {
    if (entry === undefined) return []
    const { block, kind, index } = entry
    const changes = changesTo(kind, read, listed)
    return Object.keys(changes).length === 0
      ? []
      : [{ type: 'set', entry: { block, kind, index }, changes, keepsSentence: true, isInWords: true }]
  })
  const isSaid = includesEntries === null || includesEntries === remarked.plan.budget?.costsIncludeEntries
  if (!isSaid) operations.push({ type: 'costsInclude', entries: includesEntries })
  const { front, blocks } = after(remarked, operations)
  const unused = [
    ...income.missing.map(({ title, words }) => `${PRINTED_WORDS[lang].income(title)} ${words}`),
    ...matches.flatMap(({ isReworded, cells }) => (isReworded ? (cells.title ?? []) : [])),
    ...found.flatMap(({ entry, cells, listed }) =>
      entry ? (listed.outdated ?? []) : Object.values(cells).filter(Boolean).join(' '),
    ),
  ]
  return { front: { ...front, fields: 'annex' }, blocks, unused }
}
