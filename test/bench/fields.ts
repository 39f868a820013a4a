/** Renames every row, sets and clears each of its fields, reads the whole plan again, and counts what does not hold. */
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { type FieldName, isBlankValue, withoutLabelled } from '#shared/plan/fields/fields.ts'
import type { Plan } from '#shared/plan/plan.ts'
import { isSameBudget } from '#shared/reading/reader/sums/entryCost.ts'
import { hasField, kindOf, type Reading } from '#shared/reading/reader/fields/spans.ts'
import { FIELDS_OF, hasValues, parseField, fieldValuesIn } from '#shared/reading/reader/fields/values.ts'
import { makeReader } from '#shared/reading/reader/read.ts'
import { readSource } from '#shared/reading/reader/source.ts'
import { applyToText } from '#shared/writing/change/change.ts'
import { entryIn } from '#shared/writing/fields/entry.ts'
import { rewriteEntry } from '#shared/writing/fields/rewrite.ts'
import type { EntryRef } from '#shared/writing/operations.ts'
import type { ReadText } from '#shared/writing/change/workingCopy.ts'
import { readText, write } from '#shared/writing/write.ts'
import { SCHOOL_YEAR } from '../fixtures/plans.ts'
import { testId } from '../harness/ids.ts'
import { rowsIn } from '../harness/operations.ts'
import { measuresIn } from '../harness/progress.ts'

type Outcome =
  | 'holds'
  | 'drops an entry, as its preview says'
  | 'refused'
  | 'does not read back'
  | 'changes another entry'
type Trial = { name: FieldName | 'what'; words: string; before: string; after: string; outcome: Outcome }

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
  if (words === '') return !hasField(reading, name) && isBlankValue(reading.words?.[name] ?? '')
  const { time: _time, unit: _unit, recurrence, ...values } = parseField(kindOf(reading), name, words) ?? {}
  if (recurrence) return 'recurrence' in reading && reading.recurrence?.every === recurrence.every
  return Object.keys(values).length > 0 ? hasValues(reading, values) : reading.words?.[name] === words
}

const valuesOf = (one: Reading, without?: FieldName): string =>
  JSON.stringify([
    one.block,
    FIELDS_OF[kindOf(one)].map((name) => name !== without && fieldValuesIn(kindOf(one), name, one)),
  ])

/**
 * The values of all entries but one, sorted because a moved item changes the order. With `sharesBudget`, an entry that
 * lists the same budget may get the new one too.
 */
const valuesWithout = ({ goals, monthly }: Plan, own: Reading | undefined, sharesBudget = false): string =>
  [...goals, ...monthly]
    .filter((one) => one !== own)
    .map((one) => {
      const isShared = sharesBudget && own?.amount && one.block === own.block && isSameBudget(own, one)
      return valuesOf(one, isShared ? 'budget' : undefined)
    })
    .toSorted()
    .join()

const alike = (plan: Plan, { block, kind }: EntryRef): Reading[] =>
  (kind === 'goal' ? plan.goals : plan.monthly).filter((one) => one.block === block)

function outcomeOf(before: Plan, after: Plan, ref: EntryRef, name: FieldName, words: string): Outcome {
  const [old, now] = [alike(before, ref), alike(after, ref)]
  // A measure becomes a new item, and an item may move to another cell.
  const candidates =
    old.length === now.length && !ref.span ? now.slice(ref.index, ref.index + 1) : after.monthly
  const holding = candidates.filter((one) => hasValue(one, name, words))
  if (holding.length === 0) return 'does not read back'
  const own = ref.span ? undefined : old[ref.index]
  const isKept = (one: Reading): boolean =>
    valuesWithout(after, one) === valuesWithout(before, own) ||
    (name === 'budget' && valuesWithout(after, one, true) === valuesWithout(before, own, true))
  return holding.some(isKept) ? 'holds' : 'changes another entry'
}

const TITLES = { zh: '举办游园活动', en: 'Hold the garden party' }

/** A new title states no value, so every entry is to keep all of its own. */
function renaming(
  text: ReadText,
  ref: EntryRef & { entry: Reading },
  reread: ReturnType<typeof makeReader>,
): Trial {
  const words = TITLES[text.plan.lang === 'en' ? 'en' : 'zh']
  const entry = entryIn(text, ref)
  const dropped = entry ? rewriteEntry(entry, { what: words }, text.plan.lang).dropped : []
  const { change, refused } = write(text, [{ type: 'set', entry: ref, changes: { what: words } }], testId)
  const { front, blocks } = applyToText(text, change)
  const { plan } = reread(front, blocks)
  const isHeld = alike(plan, ref).some(
    (one) => one.quote.includes(words) && valuesOf(one, 'status') === valuesOf(ref.entry, 'status'),
  )
  const [old = [], now = []] = [text.plan, plan].map(({ goals, monthly }) =>
    [...goals, ...monthly].map((one) => valuesOf(one, 'status')),
  )
  const isKept = now.every((one) => old.includes(one)) && now.length + dropped.length === old.length
  const outcome = (): Outcome => {
    if (refused.size > 0) return 'refused'
    if (!isHeld) return 'does not read back'
    if (!isKept) return 'changes another entry'
    return dropped.length > 0 ? 'drops an entry, as its preview says' : 'holds'
  }
  const [before = '', after = ''] = [text.blocks, blocks].map(
    (all) => all.find(({ id }) => id === ref.block)?.text,
  )
  return { name: 'what', words, before, after, outcome: outcome() }
}

function trialsIn(source: string): Trial[] {
  const text = readText(readSource(source, testId))
  const reread = makeReader()
  const refs: (EntryRef & { entry?: Reading })[] = [...rowsIn(text), ...measuresIn(text)]
  const titles = rowsIn(text).map((row) => renaming(text, row, reread))
  const values = refs.flatMap((ref) =>
    FIELDS_OF[ref.kind].flatMap((name) =>
      [valueFor(ref.entry, name, text.plan), ...(ref.span ? [] : [''])].map((words): Trial => {
        const { change, refused } = write(
          text,
          [{ type: 'set', entry: ref, changes: { [name]: words } }],
          testId,
        )
        const { front, blocks } = applyToText(text, change)
        const [before = '', after = ''] = [text.blocks, blocks].map(
          (all) => all.find(({ id }) => id === ref.block)?.text,
        )
        const outcome =
          refused.size > 0 ? 'refused' : outcomeOf(text.plan, reread(front, blocks).plan, ref, name, words)
        return { name, words, before, after, outcome }
      }),
    ),
  )
  return [...titles, ...values]
}

const countOf = (trials: readonly Trial[], outcome: Outcome): number =>
  trials.filter((one) => one.outcome === outcome).length

export function fields({ plans, out }: { plans?: string; out?: string }): void {
  const texts =
    plans === undefined
      ? [SCHOOL_YEAR]
      : readdirSync(plans)
          .filter((file) => file.endsWith('.txt'))
          .map((file) => readFileSync(join(plans, file), 'utf8'))
  const trials = texts.flatMap(trialsIn)
  const { titles = [], values = [] } = Object.groupBy(trials, ({ name }) =>
    name === 'what' ? 'titles' : 'values',
  )
  const reworded = values.filter(({ before, after }) => withoutLabelled(before) !== withoutLabelled(after))
  console.log(
    `${values.length} changes in ${texts.length} plans, of which ${reworded.length} reword a sentence`,
  )
  const faults: Outcome[] = ['refused', 'does not read back', 'changes another entry']
  for (const fault of faults) console.log(`${fault}: ${countOf(values, fault)}`)
  console.log(`${titles.length} new titles`)
  for (const fault of [...faults, 'drops an entry, as its preview says' as const])
    console.log(`${fault}: ${countOf(titles, fault)}`)
  if (out === undefined) return
  mkdirSync(out, { recursive: true })
  const failed = trials.filter(({ outcome }) => outcome !== 'holds')
  writeFileSync(join(out, 'sentences.json'), JSON.stringify(reworded, null, 1))
  writeFileSync(join(out, 'faults.json'), JSON.stringify(failed, null, 1))
}
