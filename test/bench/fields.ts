/** Sets and clears every field of every row, reads the whole plan again, and counts what does not hold. */
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { type FieldName, isBlank, withoutLabelled } from '#shared/plan/fields.ts'
import type { Plan } from '#shared/plan/plan.ts'
import { measureFinder } from '#shared/plugins/year/progress/draftMeasures.ts'
import { hasField, kindOf, type Reading } from '#shared/reading/reader/fields/spans.ts'
import { FIELDS_OF, hasValues, parseField, valuesIn } from '#shared/reading/reader/fields/values.ts'
import { makeReader } from '#shared/reading/reader/read.ts'
import { readSource } from '#shared/reading/reader/source.ts'
import { applyChange } from '#shared/writing/change.ts'
import type { EntryRef } from '#shared/writing/operations.ts'
import { readText, write } from '#shared/writing/write.ts'
import { SCHOOL_YEAR } from '../fixtures/plans.ts'
import { testId } from '../harness/ids.ts'
import { rowsIn } from '../harness/operations.ts'

type Outcome = 'holds' | 'refused' | 'does not read back' | 'changes another entry'
type Trial = { name: FieldName; words: string; before: string; after: string; outcome: Outcome }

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
function valueFor(entry: Reading | undefined, name: FieldName, { lang }: Plan): string {
  const value = VALUES[lang === 'en' ? 'en' : 'zh'][name]
  if (name !== 'target') return value
  return (
    entry?.words?.target?.replace(/[\d.]+(?:[-—–至到][\d.]+)?|[一二两三四五六七八九十百千]+/u, value) ?? value
  )
}

function hasValue(reading: Reading, name: FieldName, words: string): boolean {
  if (words === '') return !hasField(reading, name) && isBlank(reading.words?.[name] ?? '')
  const { time: _time, unit: _unit, recurrence, ...values } = parseField(kindOf(reading), name, words) ?? {}
  if (recurrence) return 'recurrence' in reading && reading.recurrence?.every === recurrence.every
  return Object.keys(values).length > 0 ? hasValues(reading, values) : reading.words?.[name] === words
}

/** The values of all entries but one. They are listed by block, because a moved item changes the order. */
const valuesWithout = ({ goals, monthly }: Plan, own: Reading | undefined): string =>
  JSON.stringify(
    [...goals, ...monthly]
      .filter((one) => one !== own)
      .toSorted((a, b) => a.block.localeCompare(b.block))
      .map((one) => [one.block, FIELDS_OF[kindOf(one)].map((name) => valuesIn(kindOf(one), name, one))]),
  )

const alike = (plan: Plan, { block, kind }: EntryRef): Reading[] =>
  (kind === 'goal' ? plan.goals : plan.monthly).filter((one) => one.block === block)

function outcomeOf(before: Plan, after: Plan, ref: EntryRef, name: FieldName, words: string): Outcome {
  const [old, now] = [alike(before, ref), alike(after, ref)]
  // A measure becomes a new item, and an item may move to another cell.
  const candidates =
    old.length === now.length && !ref.span ? now.slice(ref.index, ref.index + 1) : after.monthly
  const holding = candidates.filter((one) => hasValue(one, name, words))
  if (holding.length === 0) return 'does not read back'
  const others = valuesWithout(before, ref.span ? undefined : old[ref.index])
  return holding.some((one) => valuesWithout(after, one) === others) ? 'holds' : 'changes another entry'
}

function trialsIn(source: string): Trial[] {
  const text = readText(readSource(source, testId))
  const reread = makeReader()
  const measures = measureFinder()(text).map(({ block, start, end }) => ({
    block,
    kind: 'monthlyItem' as const,
    index: 0,
    span: { start, end },
  }))
  const refs: (EntryRef & { entry?: Reading })[] = [...rowsIn(text), ...measures]
  return refs.flatMap((ref) =>
    FIELDS_OF[ref.kind].flatMap((name) =>
      [valueFor(ref.entry, name, text.plan), ...(ref.span ? [] : [''])].map((words): Trial => {
        const { change, refused } = write(
          text,
          [{ type: 'set', entry: ref, changes: { [name]: words } }],
          testId,
        )
        const { front, blocks } = applyChange(text, change)
        const [before = '', after = ''] = [text.blocks, blocks].map(
          (all) => all.find(({ id }) => id === ref.block)?.text,
        )
        const outcome =
          refused.size > 0 ? 'refused' : outcomeOf(text.plan, reread(front, blocks).plan, ref, name, words)
        return { name, words, before, after, outcome }
      }),
    ),
  )
}

export function fields({ plans, out }: { plans?: string; out?: string }): void {
  const texts =
    plans === undefined
      ? [SCHOOL_YEAR]
      : readdirSync(plans)
          .filter((file) => file.endsWith('.txt'))
          .map((file) => readFileSync(join(plans, file), 'utf8'))
  const trials = texts.flatMap(trialsIn)
  const reworded = trials.filter(({ before, after }) => withoutLabelled(before) !== withoutLabelled(after))
  console.log(
    `${trials.length} changes in ${texts.length} plans, of which ${reworded.length} reword a sentence`,
  )
  for (const fault of ['refused', 'does not read back', 'changes another entry'])
    console.log(`${fault}: ${trials.filter(({ outcome }) => outcome === fault).length}`)
  if (out === undefined) return
  mkdirSync(out, { recursive: true })
  const faults = trials.filter(({ outcome }) => outcome !== 'holds')
  writeFileSync(join(out, 'sentences.json'), JSON.stringify(reworded, null, 1))
  writeFileSync(join(out, 'faults.json'), JSON.stringify(faults, null, 1))
}
