import { type FieldName, fieldsIn } from '#shared/plan/fields/fields.ts'
import { packCorrections } from '#shared/plan/decisions/correction.ts'
import { parsePage } from '#shared/plan/blocks/layout.ts'
import { correctionsOf } from '#shared/reading/reader/entries.ts'
import { sumWords } from '#shared/reading/table/costRows.ts'
import { type Conflict, CONTEXT_LENGTH, describe } from '#shared/text/merge/merging/conflict.ts'
import { parsePeriod } from '#shared/text/period.ts'
import { isFixAttribute } from '#shared/text/roots.ts'
import type { Decision, SumRole } from '#shared/plan/decisions/decision.ts'
import { isDrop } from '#shared/plan/decisions/parts.ts'
import { isDecisionKey } from '#shared/text/decisionKeys.ts'
import { decisionAt } from '#shared/text/decisions.ts'
import type { Present } from '#shared/writing/merge/present.ts'
import type { SumChoice } from '#shared/writing/merge/sumChoice.ts'
import { editorWords } from '../../editor/messages/editor.ts'
import { layoutWords } from '../../editor/messages/layout.ts'
import { formatMonthRange } from '../../i18n/dates.ts'
import type { Language } from '../../i18n/language.ts'
import { readingWords } from '../../i18n/readings.ts'
import { reviewWords } from './messages/review.ts'
import { formatCorrection } from '../fieldEditor/formatCorrection.ts'

type Texts = Pick<Conflict, 'base' | 'ours' | 'theirs' | 'before' | 'after'>
type ShownConflict = Texts & { subject: string; isField: boolean }

const lookUp = (table: Readonly<Record<string, string>>, key: string): string | undefined =>
  Object.hasOwn(table, key) ? table[key] : undefined

/** The values of a JSON object or list, without keys and syntax. */
function describeJson(value: string): string {
  try {
    return Object.values(JSON.parse(value) as object)
      .filter(Boolean)
      .join(' ')
  } catch {
    return value
  }
}

/** Whether a decision makes something count. */
function roleIn(decision: Decision | undefined): SumRole | null {
  if (decision === undefined) return null
  if (decision.about === 'sum') return decision.role
  if (decision.about === 'line') return decision.is && (decision.is === 'plain' ? 'leftOut' : 'counted')
  const isNo =
    isDrop(decision) ||
    ('includeEntries' in decision && !decision.includeEntries) ||
    ('isGiven' in decision && !decision.isGiven)
  return isNo ? 'leftOut' : 'counted'
}

function describeValue(topic: string, field: string, value: string, language: Language): string {
  const [words, editor, reading] = [reviewWords[language], editorWords[language], readingWords[language]]
  const { paragraph, goal, monthlyItem, bulletList, orderedList } = editor
  const types = { paragraph, goal, monthlyItem, bulletList, orderedList, heading: words.heading }
  if (isFixAttribute(topic)) {
    const corrections = correctionsOf(packCorrections({ [topic]: value }))
    return reading.list(corrections.map((one) => formatCorrection(one, language))) || words.automatic
  }
  switch (topic) {
    case 'position':
      return value === '' ? words.atStart : words.after(value)
    case 'months':
      return reading.list((value.match(/\d+/gu) ?? []).map(Number).map(reading.month))
    case 'decision':
      return words.sumRoles[roleIn(decisionAt(field, value)) ?? 'none']
    case 'type':
      return lookUp(types, value) ?? value
    case 'list':
      return (
        reading.list((value.match(/\w+List/gu) ?? []).map((type) => lookUp(types, type) ?? type)) || paragraph
      )
    case 'level':
      return editor.heading[Number(value) - 1] ?? editor.title
    case 'textAlign':
      return lookUp(words.alignments, value) ?? words.automatic
    case 'fields':
      return value === 'annex' ? words.placements.annex : words.placements.inline
    case 'page':
      return layoutWords[language][parsePage(value) ?? 'removePageBreak']
    case 'period': {
      const { from, to } = parsePeriod(value) ?? {}
      return from && to ? formatMonthRange(from, to, language) : words.automatic
    }
    case 'numbering':
      return describeJson(value)
    default:
      return value
  }
}

type Described = Pick<Conflict, 'kind' | 'field'> & Texts & Partial<Pick<Conflict, 'patch'>>

/** The label as the text has it, if the versions are the whole values of one labelled field. */
function labelOf({ kind, ours, theirs, patch }: Described): string | undefined {
  if (kind !== 'text' || patch === undefined || ours === theirs) return undefined
  const [current = [], wanted = []] = [patch.from, patch.to].map(describe).map((text) =>
    fieldsIn(text).map(({ name, start, from, to }) => ({
      name,
      label: text.slice(start, from).replace(/[:：\s]+$/u, ''),
      value: text.slice(from, to),
    })),
  )
  const has = (fields: typeof current, name: FieldName, value: string): boolean =>
    (fields.find((field) => field.name === name)?.value ?? '') === value
  return [...current, ...wanted].find(({ name }) => has(current, name, theirs) && has(wanted, name, ours))
    ?.label
}

/**
 * A paragraph's only row is stored as that whole paragraph, and its deletion as ''. Deleting the row leaves the
 * paragraph's other clauses, so the card must not strike them out.
 */
function withKeptClauses({
  kind,
  ours,
  theirs,
  before,
  after,
  patch,
}: Described): Pick<Texts, 'ours' | 'theirs'> {
  if (kind !== 'text' || before + after !== '' || patch?.from.length !== 1 || patch.to.length !== 1)
    return { ours, theirs }
  const [current, wanted] = [describe(patch.from), describe(patch.to)]
  const isWhole = (ours === '' && theirs === current) || (theirs === '' && ours === wanted)
  return isWhole ? { ours: wanted, theirs: current } : { ours, theirs }
}

/**
 * Formats a conflict for display. `subject` names what differs, and is empty for a conflict in a sentence. The values of
 * a labelled field stand alone: with the words around them, the original would be a line that nobody wrote.
 */
export function describeConflict(
  conflict: Described,
  language: Language,
  choice: SumChoice | null = null,
): ShownConflict {
  const { kind, field, base, before, after } = conflict
  const { subjects, sumRoles } = reviewWords[language]
  const alone = { isField: true, before: '', after: '' }
  if (choice !== null) {
    const [ours, theirs] = [sumRoles[choice.ours ?? 'none'], sumRoles[choice.theirs ?? 'none']]
    return { ...alone, subject: `${choice.sum.title} ${sumWords(choice.sum)}`.trim(), base: '', ours, theirs }
  }
  const { ours, theirs } = withKeptClauses(conflict)
  const label = labelOf(conflict)
  if (label !== undefined) return { ...alone, subject: label, base, ours, theirs }
  const topic = isDecisionKey(field ?? '') ? 'decision' : (field ?? kind)
  const lines = describe(conflict.patch?.from ?? []).split('\n')
  const ellipsis = (context: string, edge: 'startsWith' | 'endsWith'): string =>
    context.length >= CONTEXT_LENGTH && !lines.some((line) => line[edge](context)) ? '…' : ''
  return {
    subject:
      topic === 'text' && ours !== theirs
        ? ''
        : (lookUp(subjects, isFixAttribute(topic) ? 'correction' : topic) ?? subjects.format),
    isField: false,
    base: describeValue(topic, field ?? '', base, language),
    ours: describeValue(topic, field ?? '', ours, language),
    theirs: describeValue(topic, field ?? '', theirs, language),
    before: ellipsis(before, 'startsWith') + before,
    after: after + ellipsis(after, 'endsWith'),
  }
}

/** Formats a conflict whose passage has changed since. It keeps its subject. */
export function describePresent(conflict: Conflict, present: Present, language: Language): ShownConflict {
  const stored = describeConflict(conflict, language)
  if (stored.isField && present.ours === undefined) return { ...stored, theirs: present.theirs }
  const { kind, field, base, before, after } = conflict
  const now = describeConflict(
    { kind, field, base, before, after, ours: conflict.ours, ...present },
    language,
  )
  return { ...now, subject: stored.subject }
}
