import { parseFix } from '#shared/plan/fix.ts'
import { parsePage } from '#shared/plan/layout.ts'
import { type Conflict, CONTEXT_LENGTH } from '#shared/text/merge/merging/conflict.ts'
import { textOf } from '#shared/text/merge/node.ts'
import { editorWords } from '../../editor/messages/editor.ts'
import { layoutWords } from '../../editor/messages/layout.ts'
import { fixWords } from '../fix/messages.ts'
import type { Language } from '../../i18n/language.ts'
import { readingWords } from '../../i18n/readings.ts'
import { reviewWords } from './messages/review.ts'
import { formatCorrection } from '../fix/formatCorrection.ts'

type Texts = Pick<Conflict, 'base' | 'ours' | 'theirs' | 'before' | 'after'>

const lookUp = (table: Readonly<Record<string, string>>, key: string): string | undefined =>
  Object.hasOwn(table, key) ? table[key] : undefined

function describeCorrection(value: string, language: Language): string {
  const words = { fix: fixWords[language], reading: readingWords[language] }
  const { figures = [], ...fields } = parseFix(value)
  const parts = [...figures.map((figure) => ({ ...figure.was, ...figure })), fields]
  return words.reading.list(parts.map((part) => formatCorrection(part, undefined, words)).filter(Boolean))
}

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

function describeValue(topic: string, value: string, language: Language): string {
  const [words, editor, reading] = [reviewWords[language], editorWords[language], readingWords[language]]
  const { paragraph, goal, monthlyItem, bulletList, orderedList } = editor
  const types = { paragraph, goal, monthlyItem, bulletList, orderedList, heading: words.heading }
  switch (topic) {
    case 'position':
      return value === '' ? words.atStart : words.after(value)
    case 'months':
      return reading.list((value.match(/\d+/gu) ?? []).map(Number).map(reading.month))
    case 'correction':
      return describeCorrection(value, language) || words.automatic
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
    case 'page':
      return layoutWords[language][parsePage(value) ?? 'removePageBreak']
    case 'period':
    case 'numbering':
      return describeJson(value)
    default:
      return value
  }
}

/** Formats a conflict for display. `subject` names what differs, and is empty for a text conflict. */
export function describeConflict(
  conflict: Texts & Pick<Conflict, 'kind' | 'field'> & Partial<Pick<Conflict, 'patch'>>,
  language: Language,
): Texts & { subject: string } {
  const { kind, field, base, ours, theirs, before, after } = conflict
  const { subjects } = reviewWords[language]
  const topic = field?.startsWith('fix') === true ? 'correction' : (field ?? kind)
  const lines = conflict.patch?.from.flatMap((node) => textOf(node).split('\n')) ?? []
  const ellipsis = (context: string, edge: 'startsWith' | 'endsWith'): string =>
    context.length >= CONTEXT_LENGTH && !lines.some((line) => line[edge](context)) ? '…' : ''
  return {
    subject: topic === 'text' && ours !== theirs ? '' : (lookUp(subjects, topic) ?? subjects.format),
    base: describeValue(topic, base, language),
    ours: describeValue(topic, ours, language),
    theirs: describeValue(topic, theirs, language),
    before: ellipsis(before, 'startsWith') + before,
    after: after + ellipsis(after, 'endsWith'),
  }
}
