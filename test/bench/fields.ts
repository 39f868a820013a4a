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
import { type Entry, entryIn, wordsOfField } from '#shared/writing/fields/entry.ts'
import { rewriteEntry } from '#shared/writing/fields/rewrite.ts'
import { SCHOOL_YEAR } from '../fixtures/plans.ts'
import { testId } from '../harness/ids.ts'

type Change = {
  name: FieldName
  words: string
  before: string
  after: string
  holds: boolean
  changesOthers: boolean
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

function hasValue(reading: Reading, name: FieldName, words: string): boolean {
  if (words === '') return !hasField(reading, name) && isBlank(reading.words?.[name] ?? '')
  const { time: _time, unit: _unit, recurrence, ...values } = parseField(kindOf(reading), name, words) ?? {}
  if (recurrence) return 'recurrence' in reading && reading.recurrence?.every === recurrence.every
  return Object.keys(values).length > 0 ? hasValues(reading, values) : reading.words?.[name] === words
}

/** The entries by block, kind and index. */
const keyed = ({ goals, monthly }: Plan): Map<string, Reading> =>
  new Map(
    [...Map.groupBy([...goals, ...monthly], (one) => `${one.block} ${kindOf(one)}`)].flatMap(([key, own]) =>
      own.map((one, index) => [`${key} ${index}`, one]),
    ),
  )

const valuesOf = (one: Reading): string =>
  JSON.stringify(FIELDS_OF[kindOf(one)].map((name) => valuesIn(kindOf(one), name, one)))

async function changesIn(text: string): Promise<Change[]> {
  const { front, blocks } = readSource(text, testId)
  const read = makeReader()(front, blocks)
  const reread = makeReader()
  const rows = keyed(read.plan)
  const measures = (await measureFinder())({ ...read, front, blocks })
  const entries = [
    ...[...rows].flatMap(
      ([key, one]) =>
        entryIn(read, { block: one.block, kind: kindOf(one), index: Number(key.split(' ').at(-1)) }) ?? [],
    ),
    ...measures.flatMap(
      ({ block, start, end }) =>
        entryIn(read, { block, kind: 'monthlyItem', index: 0, span: { start, end } }) ?? [],
    ),
  ]
  const keys = [...rows.keys()]
  return entries.flatMap((entry, at) =>
    FIELDS_OF[entry.kind].flatMap((name) =>
      [valueFor(entry, name, read.plan.lang === 'en'), ...(entry.span ? [] : [''])].map((words) => {
        const result = rewriteEntry(entry, { [name]: words }, read.plan.lang)
        const texts = new Map(result.cells.map((one) => [one.block, one.text]))
        const lines = result.entry.context.below.split('\n').slice(1)
        const index = blocks.findIndex(({ id }) => id === entry.block.id)
        const below = entry.context.below.split('\n').length - 1
        const written = blocks.map((block, i) =>
          i === index
            ? result.entry.block
            : i > index && i <= index + below
              ? { ...block, text: lines[i - index - 1] ?? '' }
              : texts.has(block.id)
                ? { ...block, text: texts.get(block.id)! }
                : block,
        )
        const moved = result.entry.block.months?.join() !== entry.block.months?.join()
        if (moved) {
          const b = written[index]!
          written.splice(index, 1)
          const n = written[index]
          if (
            n?.kind === 'monthlyItem' &&
            b.monthHeading &&
            !n.monthHeading &&
            n.months?.join() === entry.block.months?.join()
          )
            written[index] = { ...n, monthHeading: b.monthHeading }
          written.splice(written.findLastIndex((one) => one.kind === 'monthlyItem') + 1 || index, 0, {
            ...b,
            monthHeading: null,
          })
        }
        const now = keyed(reread(front, written).plan)
        const ownKey = keys[at] ?? `${entry.block.id} monthlyItem ${result.entry.index}`
        const own = now.get(ownKey)
        const others = [...now]
          .filter(([key]) => key !== ownKey)
          .map(([, one]) => one.block + valuesOf(one))
          .sort()
        const old = [...rows]
          .filter(([key]) => key !== keys[at])
          .map(([, one]) => one.block + valuesOf(one))
          .sort()
        return {
          name,
          words,
          kind: entry.kind,
          bk: entry.block.kind,
          isM: !!entry.span,
          q: rows.get(ownKey)?.quote,
          diff: [
            old.filter((o) => !others.includes(o)).slice(0, 2),
            others.filter((o) => !old.includes(o)).slice(0, 2),
          ],
          own: own && valuesOf(own),
          before: entry.text,
          after: result.text,
          holds: own !== undefined && hasValue(own, name, words),
          changesOthers: others.join() !== old.join(),
        }
      }),
    ),
  )
}

export async function fields({ plans, out }: { plans?: string; out?: string }): Promise<void> {
  const texts =
    plans === undefined
      ? [SCHOOL_YEAR]
      : readdirSync(plans)
          .filter((file) => file.endsWith('.txt'))
          .map((file) => readFileSync(join(plans, file), 'utf8'))
  const changes = (await Promise.all(texts.map(changesIn))).flat()
  const count = (test: (change: Change) => boolean): number => changes.filter(test).length
  const reworded = changes.filter(({ before, after }) => withoutLabelled(before) !== withoutLabelled(after))
  console.log(
    `${changes.length} changes in ${texts.length} plans, of which ${reworded.length} reword a sentence`,
  )
  console.log(`do not read back: ${count(({ holds }) => !holds)}`)
  console.log(`change another entry: ${count(({ changesOthers }) => changesOthers)}`)
  if (out === undefined) return
  mkdirSync(out, { recursive: true })
  writeFileSync(join(out, 'sentences.json'), JSON.stringify(reworded, null, 1))
  writeFileSync(
    join(out, 'faults.json'),
    JSON.stringify(
      changes.filter(({ holds, changesOthers }) => !holds || changesOthers),
      null,
      1,
    ),
  )
}
