import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { type ProgressEvent, Rating, WorkStatus } from '#shared/record/progress/events.ts'
import { rollUp } from '#shared/plugins/year/progress/rollUp.ts'
import { INITIAL_STATE, reduce } from '#shared/record/reduce.ts'
import { baselineOf, eventId, userId, workKeys, YEAR_PLAN } from '../../../harness/progress.ts'

const baseline = baselineOf(YEAR_PLAN)
const WORK = workKeys(baseline, '')
const maybe = <T>(values: fc.Arbitrary<T>) => fc.option(values, { nil: undefined, freq: 3 })

/** The model counts money in whole cents, and refers to work and goals by position. */
const Step = fc.record({
  action: fc.constantFrom('report', 'report', 'report', 'correct', 'withdraw'),
  target: fc.nat(),
  isSentTwice: fc.boolean(),
  month: fc.integer({ min: 1, max: 9 }),
  work: fc.nat(WORK.length - 1),
  status: maybe(fc.constantFrom(...WorkStatus.options)),
  goal: fc.nat(3),
  value: maybe(fc.constantFrom(0, 1, 2, 3, 89, 90)),
  rating: maybe(fc.constantFrom(...Rating.options)),
  cents: fc.nat(10_000_000),
})
type Row = (typeof Step extends fc.Arbitrary<infer T> ? T : never) & { index: number }

function newest(rows: Row[]): Row[] {
  const top = Math.max(...rows.map(({ month, index }) => month * 1000 + index))
  return rows.filter(({ month, index }) => month * 1000 + index === top)
}

function expectedGoal(rows: Row[], goal: number) {
  const figures = rows.filter((row) => row.goal === goal && goal !== 3 && row.value !== undefined)
  const isRated = figures.length === 0
  const own = isRated ? rows.filter((row) => row.goal === goal && row.rating) : figures
  const counted = goal === 1 || isRated ? newest(own) : own
  const total = counted.reduce((sum, { value = 0 }) => sum + value, 0)
  const verdicts = [total >= 6 ? 'met' : 'short', total >= 90 ? 'met' : 'short', total ? 'not-met' : 'met']
  return {
    actual: isRated ? null : total,
    verdict: own.length === 0 ? 'unreported' : isRated ? counted[0]?.rating : verdicts[goal],
    sources: new Set(counted.map(({ index }) => eventId(index))),
  }
}

test('[G2] roll-ups match a direct calculation over reports, corrections, withdrawals and duplicates', async () => {
  await fc.assert(
    fc.property(
      fc.array(Step, { maxLength: 40, size: 'max' }),
      fc.integer({ min: 5, max: 9 }),
      (steps, lastMonth) => {
        let rows: Row[] = []
        const events = steps.map((step, index) => {
          const { status, value, rating } = step
          const refs = { work: WORK[step.work], goal: baseline.goals[step.goal]?.key }
          const content = {
            ...refs,
            date: `2026-0${step.month}-10`,
            status,
            value,
            rating,
            spent: step.cents / 100,
            overlap: 'more' as const,
          }
          const old = step.action === 'report' ? undefined : rows[step.target % rows.length]
          const report = eventId(old?.index ?? index)
          let body: ProgressEvent = old
            ? { kind: 'report-corrected', report, content }
            : { kind: 'progress-reported', content }
          rows = rows.filter((row) => row !== old)
          if (old && step.action === 'withdraw') body = { kind: 'report-withdrawn', report }
          else rows.push({ ...step, index: old?.index ?? index })
          return { id: eventId(index), author: userId(0), at: index, body }
        })
        const state = reduce(
          reduce(INITIAL_STATE, events),
          events.filter((_, index) => steps[index]?.isSentTwice),
        )
        const {
          rows: list,
          work,
          counts,
          goals,
          budget,
        } = rollUp(baseline, state.progress, [], `2026-0${lastMonth}-10`)

        rows = rows.filter(({ month }) => month <= lastMonth)
        const statuses = WORK.map(
          (_, index) =>
            newest(rows.filter((row) => row.work === index && row.status))[0]?.status ?? 'not-started',
        )
        expect(work.map(({ status }) => status)).toEqual(statuses)
        // The four quarterly meetings are one row, which is done once all that were not cancelled are.
        const meetings = statuses.slice(0, 4).filter((one) => one !== 'cancelled')
        const areMeetingsDone = meetings.length > 0 && meetings.every((one) => one === 'done')
        expect(counts).toMatchObject({
          total: 4,
          done: statuses.slice(4).filter((one) => one === 'done').length + Number(areMeetingsDone),
        })
        expect(list.slice(1, 4).map(({ status }) => status.replace('unreported', 'not-started'))).toEqual(
          statuses.slice(4),
        )
        expect(budget.spent).toBe(rows.reduce((sum, { cents }) => sum + cents, 0) / 100)
        expect(
          goals.map(({ actual, verdict, sources }) => ({ actual, verdict, sources: new Set(sources) })),
        ).toEqual(
          [0, 1, 2, ...(rows.some(({ goal }) => goal === 3) ? [3] : [])].map((goal) =>
            expectedGoal(rows, goal),
          ),
        )
      },
    ),
  )
})
