/** Fails if a change to the baseline, the calendar or the reader's phrases reaches the years that releases closed. */
import { describe, expect, test } from 'vitest'
import { Baseline } from '#shared/record/progress/baseline.ts'
import type { AdoptedVersion } from '#shared/plugins/year/progress/baseline/build.ts'
import { closeBaseline } from '#shared/plugins/year/progress/closing.ts'
import type { ReportContent } from '#shared/record/progress/events.ts'
import { rollUp } from '#shared/plugins/year/progress/rollUp.ts'
import { INITIAL_STATE, reduce } from '#shared/record/reduce.ts'
import { BASELINE_UPGRADES } from '#shared/upgrade/baselines/steps.ts'
import { UNRECORDED } from '#shared/upgrade/readings.ts'
import { readAs } from '#shared/upgrade/year/readAs.ts'
import { upgrade } from '#shared/upgrade/step.ts'
import { asFirstReading } from '#shared/upgrade/year/closedBy.ts'
import { rowDater } from '#shared/upgrade/year/versions/occurrences.ts'
import { eventId, progressOf, reported, userId, versionOf } from '../../../../harness/progress.ts'
import { releasedJson } from '../../../../harness/released.ts'
import { missingBaseline, rereadBaseline } from '../../../../harness/upgrade/years.ts'

type Year = { version: AdoptedVersion; reports: ReportContent[]; baseline?: unknown }

function closedWith(baseline: Baseline, reports: ReportContent[]) {
  const bodies = [...reports.map(reported), { kind: 'year-closed' as const }]
  const events = bodies.map((body, at) => ({ id: eventId(at), author: userId(0), at, body }))
  const state = reduce(INITIAL_STATE, events).progress
  const closed = closeBaseline(upgrade(BASELINE_UPGRADES, baseline), state, eventId(reports.length))
  const { rows, goals, counts, budget } = rollUp(closed, state, [])
  return {
    counts,
    planned: budget.planned,
    rows: rows
      .filter(({ kind }) => kind !== 'goal')
      .map(({ key, title, status }) => [key, title, status === 'unreported' ? 'not-started' : status]),
    goals: goals.map(({ key, title, actual, verdict }) => [key, title, actual, verdict]),
  }
}

describe.each(['14b10f7', 'a793e3d'] as const)('%s', (release) => {
  test.each(Object.entries<Year>(releasedJson(release, 'years.json')))(
    '[O5] a closed year of %s keeps its rows and totals',
    (_name, { version, reports, baseline: stored, ...outcome }) => {
      const baseline = readAs(UNRECORDED, [version])
      expect(closedWith(release === '14b10f7' ? asFirstReading(baseline) : baseline, reports)).toEqual(
        outcome,
      )
      if (stored === undefined) return
      expect(baseline).toMatchObject(Baseline.parse(stored))
      expect(closedWith(Baseline.parse(stored), reports)).toEqual(outcome)
    },
  )
})

// 087eeb9 introduced reading 7, but still called it 6.
describe.each([
  ['e98e80d', 6],
  ['087eeb9', 7],
  ['4cc5ad1', 9],
] as const)('%s', (release, reading) => {
  test.each(
    Object.entries<{ version: AdoptedVersion; baseline: Baseline }>(releasedJson(release, 'baselines.json')),
  )('[O5] the baseline of %s does not change', (_name, { version, baseline }) => {
    expect(readAs(reading, [version])).toMatchObject({ ...baseline, reading })
  })
})

describe.each(
  Object.entries<{ version: AdoptedVersion; baselines: Baseline[] }>(releasedJson('087eeb9', 'values.json')),
)('values that 087eeb9 misread, in %s', (_name, { version, baselines }) => {
  test.each(baselines)('[O5] reading $reading keeps its rows and sums', (baseline) => {
    expect(readAs(baseline.reading, [version])).toMatchObject(baseline)
  })

  test('[O5] an open year keeps its rows and sums', () => {
    const items = baselines
      .at(-1)
      ?.items.map(({ key, title, occurrences, budget }) => ({ key, title, occurrences, budget }))
    expect(missingBaseline(version)).toMatchObject({ items })
  })
})

test.each([
  ['chinese', [4000, 15_000, 5000, 8000, null, 2000, null, null, null, 600, null], 34_600],
  ['table', [2000, 20_000, null, 4000, 500, null], 28_000],
  ['english', [null, 1500, 300, null, 240, null], 2040],
])(
  '[R14] an open year with misread amounts is totalled from its adopted words if the chair chose so: %s',
  (name, budgets, planned) => {
    const { baseline, budget: total } = progressOf(
      rereadBaseline(releasedJson('087eeb9', 'values.json')[name].version),
      [],
    )
    expect(baseline.items.map(({ budget }) => budget)).toEqual(budgets)
    expect(total.planned).toBe(planned)
    expect(baseline.total?.notes.map(({ reason }) => reason)).toContain('reread')
  },
)

test('[O5] work that a release froze as weekly keeps its 52 rows, whatever its words give today', () => {
  const version = versionOf('2027年工作计划\n\n检查食堂卫生两周一次。')
  const count = () => missingBaseline(version).items[0]?.occurrences.length
  expect(count()).toBe(26)
  for (const item of version.frozen.plan.monthly) item.recurrence = { every: 'week', text: '周一次' }
  expect(count()).toBe(52)
})

test('[O5] a row keeps the days that releases found in its time cell, even if the grammar rejects them', () => {
  const [item] = versionOf('2027年工作计划\n三月份：\n1、检查食堂卫生').frozen.plan.monthly
  if (item === undefined) throw new Error('The plan has no item.')
  const cells = [{ id: item.block, heading: '时间', text: '3月20日至5日' }]
  const dated = rowDater([{ type: 'row', block: item.block, section: undefined, text: '', cells }])
  expect(dated({ ...item, from: undefined }).time).toBe('3月20日至5日')
})
