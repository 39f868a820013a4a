import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { WorkStatus } from '#shared/record/progress/events.ts'
import { printedSentences } from '#shared/plugins/year/progress/sentence.ts'
import { at } from '#shared/text/merge/node.ts'
import { FIRST_SEED, sampled } from '../../../harness/cases.ts'
import { baselineOf, progressOf, YEAR_PLAN } from '../../../harness/progress.ts'
import { draft, type Entry, hashesOf, THEMED_PLAN, tickOf } from '../../../harness/summary.ts'

const PLANS = [THEMED_PLAN, YEAR_PLAN].map((source) => ({ source, baseline: baselineOf(source) }))
const maybe = <T>(values: fc.Arbitrary<T>) => fc.option(values, { nil: undefined, freq: 2 })
/** Larger than any count or month, so that a stray one cannot pass for them. */
const amount = fc.integer({ min: 101, max: 999 })
const phrase = fc
  .tuple(fc.constantFrom('', '共收到', '因故少了', '覆盖'), amount, fc.constantFrom('人', '条', '户', '%'))
  .map((parts) => parts.join(''))

const Report = fc.record({
  row: fc.nat(),
  status: fc.constantFrom('done', 'done', ...WorkStatus.options),
  value: fc.oneof(amount, fc.nat(5)),
  note: maybe(phrase),
  participants: maybe(amount),
  spent: maybe(amount),
})
const Answers = fc.record({
  highlights: maybe(fc.array(phrase, { maxLength: 3 })),
  shortcomings: maybe(phrase),
})

const numbers = (text: string): number[] => (text.match(/\d+/gu) ?? []).map(Number)
const total = (values: readonly (number | undefined)[]): number =>
  values.reduce<number>((all, one) => all + (one ?? 0), 0)

test('[G2] every figure in a draft comes from the plan, a report or the outline, or is computed from them', async () => {
  const property = fc.property(
    fc.constantFrom(...PLANS),
    fc.array(Report, { maxLength: 14 }),
    Answers,
    ({ source, baseline }, picks, answers) => {
      const { rows } = progressOf(baseline, [])
      const made = picks.flatMap(({ row: index, status, value, participants, ...rest }) => {
        const row = rows[index % rows.length]
        return row ? { row, content: { ...rest, ...(row.goal ? { value } : { status, participants }) } } : []
      })
      const entries = made.map(({ row, content }): Entry => [row.title, { ...content, overlap: 'more' }])
      const { text, table } = draft(entries, { baseline, answers })

      const contents = entries.map(([, content]) => content)
      const byRow = [...Map.groupBy(made, ({ row }) => row)].map(([{ goal }, own]) => ({
        goal,
        own: own.map(({ content }): Entry[1] => content),
      }))
      const results = byRow.flatMap(({ goal, own }) => {
        if (goal === null) return total(own.map(({ participants }) => participants))
        const actual =
          goal.measure === 'sum' ? total(own.map(({ value }) => value)) : (own.at(-1)?.value ?? 0)
        return [actual, goal.value ?? 0, (goal.value ?? 0) - actual]
      })
      const entered = numbers(
        [...contents.map(({ note }) => note), answers.highlights, answers.shortcomings].join(),
      )
      const inProse = new Set([2026, ...entered, ...contents.map(({ participants }) => participants)])
      expect(numbers(text.replace('2026年12月20日', '')).filter((one) => !inProse.has(one))).toEqual([])

      const spent = total(contents.map((one) => one.spent))
      const planned = total(numbers(source.match(/经费\d+/gu)?.join() ?? ''))
      const counts = (['monthly', 'standing', 'measure'] as const).flatMap((kind) => {
        const own = rows.filter((row) => row.kind === kind)
        const isDone = (row: (typeof rows)[number]): boolean =>
          entries.findLast(([title]) => title === row.title)?.[1].status === 'done'
        return [own.length, own.filter(isDone).length]
      })
      const people = total(contents.map(({ participants }) => participants))
      const inTable = new Set([
        ...counts,
        ...results,
        ...entered,
        people,
        spent,
        planned,
        Math.abs(planned - spent),
      ])
      expect(numbers(table.join()).filter((one) => !inTable.has(one))).toEqual([])
    },
  )
  await fc.assert(property, { seed: FIRST_SEED, numRuns: sampled(100, 5_000) })
})

const SCHEDULE =
  '云岭小学工会2026年工作计划\n二月：\n1.召开会员大会\n2.教师跳棋赛\n十月：\n1.意外伤害保险续保\n2.文明办公室评比'
const Choice = fc.record({
  row: fc.nat(),
  theme: maybe(fc.nat()),
  starred: fc.boolean(),
  omitted: fc.constantFrom(false, false, true),
  isReworded: fc.constantFrom(false, false, true),
})
const Written = fc.record({
  row: fc.nat(),
  status: fc.constantFrom('done', 'done', ...WorkStatus.options),
  value: fc.nat(30),
  words: fc.constantFrom('none', 'note', 'sentence'),
})
/** Written out here, so that a new frame has to be read before it passes. */
const OPENING = /^现对照工作计划，将[^，。]+工会2026年的工作情况总结如下。$/u
const LIST = /^(?:此外，)?(完成|正在进行|延期|取消|尚未开始)的工作还?有：(.*)。$/u
/** It follows a row whose sentences do not say that it was done. */
const isOutcome = (sentence: string): boolean => sentence === '该项工作已完成。'
const LISTED = {
  done: '完成',
  'under-way': '正在',
  postponed: '延期',
  cancelled: '取消',
  'not-started': '尚未',
  unreported: '?',
}

test('[G2] each sentence is a frame, a shown sentence or a ticked one, and each reported row appears once', async () => {
  const plans = [...PLANS, { source: SCHEDULE, baseline: baselineOf(SCHEDULE) }]
  const property = fc.property(
    fc.constantFrom(...plans),
    fc.array(Written, { maxLength: 16 }),
    fc.array(Choice, { maxLength: 8 }),
    fc.array(fc.nat(), { maxLength: 3 }),
    ({ source, baseline }, reports, choices, ticks) => {
      const all = progressOf(baseline, []).rows
      const entries = reports.map(({ row: index, status, value, words }, place): Entry => {
        const row = at(all, index % all.length)
        const note = words === 'note' ? { note: `随手记的第${place}条，没改过` } : {}
        const sentence = words === 'sentence' ? { sentence: `写好的第${place}句。` } : {}
        return [row.title, { ...note, ...sentence, ...(row.goal ? { value, rating: 'met' } : { status }) }]
      })
      const { opening, themes } = draft(entries, { baseline }).outline
      const shown = themes.flatMap((theme) => theme.entries)
      const offered = [...opening, ...themes.flatMap(({ approach }) => approach)]
      const ticked = [...new Set(ticks.flatMap((index) => offered[index % offered.length] ?? []))]
      const chosen = new Map(
        choices.flatMap(({ row: index, theme, isReworded, ...flags }, place) => {
          const entry = shown[index % shown.length]
          if (entry === undefined) return []
          const { key } = entry.row
          const text = isReworded ? `改写的第${place}句。` : undefined
          const to = theme === undefined ? undefined : themes[theme % themes.length]?.id
          return [[key, { ...flags, key, theme: to, text, replaces: hashesOf(entry) }] as const]
        }),
      )
      const outline = { rows: [...chosen.values()], ticked: ticked.map(({ text }) => tickOf(baseline, text)) }
      const { blocks, table, progress } = draft(entries, { baseline, answers: { outline } })

      const expected = ticked.map(({ text }) => text)
      for (const text of expected) expect(source.split(/\n(?:\d、)?|(?<=。)/u)).toContain(text)
      for (const row of progress.rows.filter(({ reports: own }) => own.length > 0)) {
        const { omitted, text } = chosen.get(row.key) ?? {}
        if (row.goal)
          expect(table.filter((line) => line.startsWith(`${row.title}|`))).toHaveLength(omitted ? 0 : 1)
        if (omitted) continue
        const sentences = text ? [text] : printedSentences(row, 'zh-Hans').map((one) => one.text)
        expected.push(
          ...(sentences.length > 0 || row.goal ? sentences : [`${LISTED[row.status]} ${row.title}`]),
        )
      }
      const body = blocks.slice(
        0,
        blocks.findIndex(({ id }) => id === 'summary-signature'),
      )
      const printed = body
        .flatMap(({ kind, text }) => (kind === 'paragraph' ? text.split(/(?<=。)/u) : []))
        .filter((sentence) => !OPENING.test(sentence))
        .flatMap((sentence) => {
          const [, frame, names = ''] = LIST.exec(sentence) ?? []
          return frame
            ? names.split(/[，；]/u.test(names) ? '；' : '、').map((name) => `${frame.slice(0, 2)} ${name}`)
            : sentence
        })
      expect(printed.filter((one) => !isOutcome(one)).toSorted()).toEqual(expected.toSorted())
      expect(printed.filter(isOutcome).length).toBeLessThanOrEqual(
        progress.rows.filter(({ status }) => status === 'done').length,
      )
    },
  )
  await fc.assert(property, { seed: FIRST_SEED, numRuns: sampled(100, 5_000) })
})
