/** A write changes nothing outside its span or field, and no entry's reading that it does not name. */
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import type { Block } from '#shared/plan/block.ts'
import { withoutLabelled } from '#shared/plan/fields.ts'
import { entryIn, spansOf } from '#shared/writing/fields/entry.ts'
import { FIELDS_OF, valuesIn } from '#shared/reading/reader/fields/values.ts'
import { rewriteEntry } from '#shared/writing/fields/rewrite.ts'
import { makeReader, readPlan } from '#shared/reading/reader/read.ts'
import { readSource } from '#shared/reading/reader/source.ts'
import { FIRST_SEED, sampled } from '../harness/cases.ts'
import { testId } from '../harness/ids.ts'

const TEXTS = {
  'zh-Hans': {
    clauses: [
      '新建球场2个',
      '9月底前发展会员不少于40名',
      '新建浴室3间，经费2万元',
      '由何静负责培训骨干25名',
      '5月8日举办棋赛',
      '每月检查食堂',
      '坚持从实际出发',
    ],
    separators: ['。', '；', '，'],
    target: ['7个', '市级示范'],
    due: ['10月底', '2028年1月15日', '学期末'],
    frequency: ['每季度', '视情况'],
    status: ['待定'],
    owners: ['罗斌', '财务组（高洁、唐宁）'],
    budget: ['100元×40人', '工会300元，行政200元', '据实列支'],
  },
  en: {
    clauses: [
      'Recruit at least 20 members',
      'Train 6 reps by 30 June',
      'Hold the quiz on 8 May',
      'Inspect the canteen every month',
      'We value all views',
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

test.each(['zh-Hans', 'en'] as const)('a write changes only what was shown: %s', LIMIT, (lang) => {
  const texts = TEXTS[lang]
  const { front, blocks: head } = readSource(
    lang === 'en' ? 'Work plan 2027\nGoals' : '2027年工作计划\n一、工作目标',
    testId,
  )
  const outcomes = { written: 0, manual: 0 }
  const property = fc.property(
    fc.shuffledSubarray(texts.clauses, { minLength: 2, maxLength: 4 }),
    fc.constantFrom(...texts.separators),
    fc.constantFrom('goal' as const, 'paragraph' as const),
    fc.array(fc.tuple(fc.nat(59), fc.nat(59), fc.nat(59)), { minLength: 4, maxLength: 8 }),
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
      for (const [which, field, value] of steps) {
        const before = read()
        const own = pick(before, which)
        const entry = entryIn(makeReader()(front, [...head, block]), {
          block: block.id,
          kind: own.kind,
          index: own.index,
        })
        if (entry === null) throw new Error('no such entry')
        const name = pick(FIELDS_OF[own.kind], field)
        const words = pick([...texts[name], ''], value)
        const result = rewriteEntry(entry, { [name]: words }, lang)
        outcomes[result.outcome] += 1
        if (result.outcome === 'manual') {
          expect(result.text).toBe(block.text)
          continue
        }
        const span = spansOf(entry)[name]
        const expected =
          span?.isLabelled === false
            ? block.text.slice(0, span.start) + words + block.text.slice(span.end)
            : block.text
        expect(withoutLabelled(result.text)).toBe(withoutLabelled(expected))

        block = { ...block, text: result.text }
        const after = read()
        expect(after).toHaveLength(before.length)
        if (words !== '') expect(after[before.indexOf(own)]?.reading.words?.[name]).toBe(words)
        for (const [at, { kind, reading }] of after.entries()) {
          const mayChange = before[at] === own || result.alsoChanges.includes(reading.title ?? '')
          for (const kept of FIELDS_OF[kind].filter((one) => one !== name || !mayChange))
            expect(valuesIn(kind, kept, reading), `${entry.text} → ${result.text}`).toEqual(
              valuesIn(kind, kept, before[at]?.reading),
            )
        }
      }
    },
  )
  fc.assert(property, { seed: FIRST_SEED, numRuns: sampled(50, 3000) })
  // Handing everything to the author would pass the rest.
  expect(outcomes.written).toBeGreaterThan(2 * outcomes.manual)
})
