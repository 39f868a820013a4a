/** Sets and clears every field of every goal and item, and counts the changes that are handed to the author. */
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { FieldName } from '#shared/plan/fields.ts'
import { type Entry, entryIn, spansOf, wordsOfField } from '#shared/writing/fields/entry.ts'
import { FIELDS_OF } from '#shared/reading/reader/fields/values.ts'
import { type Rewrite, rewriteEntry } from '#shared/writing/fields/rewrite.ts'
import { makeReader } from '#shared/reading/reader/read.ts'
import { readSource } from '#shared/reading/reader/source.ts'
import { SCHOOL_YEAR } from '../fixtures/plans.ts'
import { testId } from '../harness/ids.ts'

type Change = {
  name: FieldName
  words: string
  /** Its old value stood in the sentence, and not under a label. */
  isInSentence: boolean
  before: string
  result: Rewrite
}

const VALUES: Record<'zh' | 'en', Record<FieldName, string>> = {
  zh: { target: '17', due: '11月', frequency: '每两周', status: '待定', owners: '罗斌', budget: '4200元' },
  en: {
    target: '17',
    due: 'November',
    frequency: 'fortnightly',
    status: 'TBC',
    owners: 'Jo',
    budget: '£420',
  },
}

/** A target keeps its bound and unit, as when only its figure is retyped. */
function valueFor(entry: Entry, name: FieldName, isEnglish: boolean): string {
  const value = VALUES[isEnglish ? 'en' : 'zh'][name]
  if (name !== 'target') return value
  return (
    wordsOfField(entry, name)?.replace(/[\d.]+(?:[-—–至到][\d.]+)?|[一二两三四五六七八九十百千]+/u, value) ??
    value
  )
}

function changesIn(text: string): Change[] {
  const { front, blocks } = readSource(text, testId)
  const read = makeReader()(front, blocks)
  const { goals, monthly, lang } = read.plan
  const entries = [
    ...[...Map.groupBy(goals, ({ block }) => block)].map((one) => ['goal', ...one] as const),
    ...[...Map.groupBy(monthly, ({ block }) => block)].map((one) => ['monthlyItem', ...one] as const),
  ].flatMap(([kind, block, own]) => own.flatMap((_, index) => entryIn(read, { block, kind, index }) ?? []))
  return entries.flatMap((entry) =>
    FIELDS_OF[entry.kind].flatMap((name) =>
      [valueFor(entry, name, lang === 'en'), '']
        .filter((words) => words !== (wordsOfField(entry, name) ?? ''))
        .map((words) => ({
          name,
          words,
          isInSentence: spansOf(entry)[name]?.isLabelled === false,
          before: entry.text,
          result: rewriteEntry(entry, { [name]: words }, lang),
        })),
    ),
  )
}

function report(label: string, changes: readonly Change[]): void {
  const manual = changes.filter(({ result }) => result.outcome === 'manual')
  console.log(`${label}: ${manual.length} of ${changes.length} handed to the author`)
}

export function fields({ plans, out }: { plans?: string; out?: string }): void {
  const texts =
    plans === undefined
      ? [SCHOOL_YEAR]
      : readdirSync(plans)
          .filter((file) => file.endsWith('.txt'))
          .map((file) => readFileSync(join(plans, file), 'utf8'))
  const changes = texts.flatMap(changesIn)
  const inSentence = changes.filter(({ isInSentence }) => isInSentence)
  report(`all changes in ${texts.length} plans`, changes)
  report(
    'setting a value that stands in its sentence',
    inSentence.filter(({ words }) => words !== ''),
  )
  report(
    'clearing one',
    inSentence.filter(({ words }) => words === ''),
  )
  if (out === undefined) return
  const written = inSentence.flatMap(({ name, words, before, result }) =>
    result.outcome === 'written' ? { name, words, before, after: result.text } : [],
  )
  mkdirSync(out, { recursive: true })
  writeFileSync(join(out, 'sentences.json'), JSON.stringify(written, null, 1))
}
