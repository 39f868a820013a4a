/** Every write holds, changes no other field or entry, and leaves the sentence alone but for the value's own words. */
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import type { Block } from '#shared/plan/blocks/block.ts'
import { isBlankValue, withoutLabelled } from '#shared/plan/fields/fields.ts'
import { entryIn, placedOf } from '#shared/writing/fields/entry.ts'
import { isSameBudget } from '#shared/reading/reader/sums/entryCost.ts'
import type { TaskRow } from '#shared/reading/table/table.ts'
import type { ReadText } from '#shared/writing/change/workingCopy.ts'
import { hasField } from '#shared/reading/reader/fields/spans.ts'
import { FIELDS_OF, fieldValuesIn } from '#shared/reading/reader/fields/values.ts'
import { rewriteEntry } from '#shared/writing/fields/rewrite.ts'
import { makeReader, readPlan } from '#shared/reading/reader/read.ts'
import { readSource } from '#shared/reading/reader/source.ts'
import { FIRST_SEED, sampled } from '../harness/cases.ts'
import { testId } from '../harness/ids.ts'
import { linesIn, rowsIn, textOf, written } from '../harness/operations.ts'

const TEXTS = {
  'zh-Hans': {
    clauses: [
      '新建球场2个',
      '9月底前发展会员不少于40名',
      '新建浴室3间，经费2万元',
      '由何静负责培训骨干25名',
      '5月8日举办棋赛',
      '每月检查食堂',
      '6月举办讲座4场',
      '建会率和入会率分别达到90%和95%',
      '中秋节前走访退休职工',
      '由工会牵头、行政配合，7月组织疗养（经费：9000元）',
      '坚持从实际出发',
      '举办灯会（负责人：高洁，2月前完成）',
    ],
    separators: ['。', '；', '，'],
    target: ['7个', '市级示范'],
    due: ['10月底', '2028年1月15日', '学期末'],
    frequency: ['每季度', '视情况'],
    status: ['待定'],
    owners: ['罗斌', '财务组（高洁、唐宁）', '高洁，6月前完成'],
    budget: ['100元×40人', '工会300元，行政200元', '据实列支'],
  },
  en: {
    clauses: [
      'Recruit at least 20 members',
      'Train 6 reps by 30 June',
      'Hold the quiz on 8 May',
      'Inspect the canteen every month',
      'Run 3 workshops in June',
      'Tom will organise a barbecue in July, with up to £400',
      'We value all views',
      'Hold a fair in August (Owner: Jo, weather permitting)',
    ],
    separators: ['. ', '; '],
    target: ['7 people', 'one per class'],
    due: ['15 October', 'autumn'],
    frequency: ['weekly', 'as needed'],
    status: ['to be decided'],
    owners: ['Dr. May Lee', 'Comms (Jo, Li)'],
    budget: ['£1,200', '£5 a head', 'at cost'],
  },
}

const pick = <T>(list: readonly T[], at: number): T => list[at % list.length] as T

const LIMIT = { timeout: sampled(120_000, 900_000) }

test.each(['zh-Hans', 'en'] as const)('a write holds, and changes nothing else: %s', LIMIT, async (lang) => {
  const texts = TEXTS[lang]
  const { front, blocks: head } = readSource(
    lang === 'en' ? 'Work plan 2027\nGoals' : '2027年工作计划\n一、工作目标',
    testId,
  )
  const property = fc.property(
    fc.shuffledSubarray(texts.clauses, { minLength: 2, maxLength: 4 }),
    fc.constantFrom(...texts.separators),
    fc.constantFrom('goal' as const, 'paragraph' as const),
    fc.array(fc.tuple(fc.nat(59), fc.nat(59), fc.nat(59), fc.boolean()), { minLength: 4, maxLength: 8 }),
    (clauses, separator, blockKind, steps) => {
      let block: Block = {
        id: testId(),
        kind: blockKind,
        text: clauses.join(separator) + pick(texts.separators, 0).trim(),
      }
      const read = () => {
        const { goals, monthly } = readPlan(front, [...head, block])
        return [
          ...goals.map((reading, index) => ({ kind: 'goal' as const, index, reading })),
          ...monthly.map((reading, index) => ({ kind: 'monthlyItem' as const, index, reading })),
        ]
      }
      for (const [which, field, value, keepsSentence] of steps) {
        const before = read()
        if (before.length === 0) return
        const own = pick(before, which)
        const entry = entryIn(makeReader()(front, [...head, block]), {
          block: block.id,
          kind: own.kind,
          index: own.index,
        })
        if (entry === null) throw new Error('no such entry')
        const name = pick(FIELDS_OF[own.kind], field)
        const words = pick([...texts[name], ''], value)
        const result = rewriteEntry(entry, { [name]: words }, lang, { keepsSentence })
        const change = `${entry.text} → ${result.text} (${own.kind} ${own.index} ${name}: ${words})`
        expect(result.replacesWords && keepsSentence, change).toBe(false)
        if (!result.replacesWords)
          expect(withoutLabelled(result.text), change).toBe(withoutLabelled(block.text))
        else if (words !== '') {
          const { start, end } = placedOf(result.entry)?.spans[name]?.[0] ?? {}
          expect(words, change).toContain(result.text.slice(start, end))
        }

        block = { ...block, text: result.text }
        const after = read()
        expect(after, change).toHaveLength(before.length)
        for (const [at, { kind, reading }] of after.entries()) {
          const isOwn = before[at] === own
          if (isOwn && words === '')
            expect([hasField(reading, name), isBlankValue(reading.words?.[name] ?? '')], change).toEqual([
              false,
              true,
            ])
          else if (isOwn) expect(reading.words?.[name], change).toBe(words)
          // A budget that the total counts once stays one.
          const old = before[at]?.reading ?? reading
          const isShared =
            name === 'budget' && words !== '' && own.reading.amount && isSameBudget(own.reading, old)
          for (const kept of FIELDS_OF[kind].filter((one) => one !== name || !(isOwn || isShared)))
            expect(fieldValuesIn(kind, kept, reading), change).toEqual(fieldValuesIn(kind, kept, old))
        }
      }
    },
  )
  await fc.assert(property, { seed: FIRST_SEED, numRuns: sampled(25, 3000) })
})

const TITLES = {
  'zh-Hans': ['游园', '办好读书会', '慰问'],
  en: ['Garden party', 'Start a book club', 'Visits'],
}

const valuesOf = ({ kind, months, entry, cells }: TaskRow): string =>
  JSON.stringify([kind, months, 'value' in entry && entry.value, cells.frequency, entry.owners, entry.amount])
const totalOf = (text: ReadText): number =>
  rowsIn(text).reduce((sum, { cost }) => sum + (cost?.value ?? 0), 0)

test.each(['zh-Hans', 'en'] as const)(
  'a new title keeps all values, and a budget counts once: %s',
  LIMIT,
  async (lang) => {
    const { clauses: all, separators, owners } = TEXTS[lang]
    const head = lang === 'en' ? 'Work plan 2027\nActions' : '2027年工作计划\n一、主要措施'
    const property = fc.property(
      fc.shuffledSubarray(all, { minLength: 2, maxLength: 4 }),
      fc.constantFrom(...separators),
      fc.array(fc.tuple(fc.nat(59), fc.constantFrom('what', 'budget', 'owners'), fc.nat(59)), {
        minLength: 3,
        maxLength: 6,
      }),
      fc.boolean(),
      (clauses, separator, steps, isWordsOnly) => {
        let text = textOf(`${head}\n${clauses.join(separator)}${pick(separators, 0).trim()}`)
        for (const [step, [which, name, value]] of steps.entries()) {
          const [before, rows] = [{ ...text, isWordsOnly }, rowsIn(text)]
          const own = rows[which % rows.length]
          const entry = own && entryIn(before, own)
          // A row in doubt is in no total.
          if (!own || !entry || rows.some((one) => one.entry.doubt?.reason === 'two-values')) return
          const sum = 101 + step
          const changes = {
            [name]: {
              what: pick(TITLES[lang], value),
              budget: lang === 'en' ? `£${sum}` : `${sum}元`,
              owners: pick(owners, value),
            }[name],
          }
          text = written(before, { type: 'set', entry: own, changes })
          const change = `${linesIn(before).at(-1)} → ${linesIn(text).at(-1)} (${own.key} ${JSON.stringify(changes)})`
          if (name === 'budget') {
            const counted = rows.find(
              ({ entry: one, cost }) =>
                cost && (one === own.entry || (own.entry.amount && isSameBudget(own.entry, one))),
            )
            expect(totalOf(text), change).toBe(totalOf(before) - (counted?.cost?.value ?? 0) + sum)
          } else if (rewriteEntry(entry, changes, lang).dropped.length === 0) {
            expect(totalOf(text), change).toBe(totalOf(before))
            // A sum that may be an income is not kept, and the rules may find another entry beside the new words.
            const kept =
              name === 'what' ? rows.filter(({ entry: one }) => one.doubt?.reason !== 'unclear-sum') : []
            expect(rowsIn(text).map(valuesOf), change).toEqual(expect.arrayContaining(kept.map(valuesOf)))
          }
        }
      },
    )
    await fc.assert(property, { seed: FIRST_SEED, numRuns: sampled(25, 1500) })
  },
)
