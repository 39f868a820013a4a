import { expect, test } from 'vitest'
import * as Y from 'yjs'
import { FIRST_SEED, sampled, scenario } from '../harness/cases.ts'
import { RULES } from './checks/rules.ts'
import { prepare, run } from './run.ts'
import { ACTIONS } from './steps/author.ts'
import { STORAGE_FAULTS } from './steps/faults.ts'
import { scheduleOf } from './steps/schedule.ts'
import { shrink, storyOf } from './story.ts'
import { World } from './world/world.ts'

/** A storage fault counts when it hits an operation, and not when it begins. Eviction needs none, and one tab's death counts as any other. */
const EXPECTED = [
  ...Object.keys(ACTIONS).map((action) => `step: ${action}`),
  ...Object.keys(STORAGE_FAULTS).filter((fault) => !/evicted|one tab/u.test(fault)),
  'commit: fails',
  'commit: fails when written',
  'storage: absent',
  'sync over HTTP',
  'compacted rows',
  ...RULES,
]

const totals = new Map(EXPECTED.map((name) => [name, 0]))

scenario({
  title: 'devices that fail keep their work, and each value on its row (RULES L1, L3, L7, W1, O3)',
  test: 21,
  soak: 2_000,
  // A failure is run again many times, to shorten it.
  limit: 300_000,
  run: async (seed) => {
    // Waiting here lets `scenario` set its time limit on the real clock.
    const fixtures = await prepare()
    const schedule = scheduleOf(seed)
    const { violation, counts } = await run(fixtures, schedule)
    for (const [name, count] of counts) totals.set(name, (totals.get(name) ?? 0) + count)
    if (violation === null) return
    const { trace } = await run(fixtures, await shrink(fixtures, schedule, violation.rule))
    const story = storyOf(trace, process.env['GONGNI_TRACE'] !== undefined)
    const replay = `GONGNI_SEED=${seed} GONGNI_CASES=1 GONGNI_TRACE=1 npx vitest run simulation.test`
    throw new Error(`${violation.rule}\n${story}\nFor every detail: ${replay}`)
  },
  checkTotals: () => {
    const lines = Array.from(totals, ([name, count]) => `${String(count).padStart(9)}  ${name}`)
    if (sampled(0, 1) === 1) console.log(lines.join('\n'))
    expect(
      EXPECTED.filter((name) => totals.get(name) === 0),
      'what never occurred',
    ).toEqual([])
  },
})

/** Seeds of the soak that found a fault. A change of the schedule makes them other cases. */
test.for([
  [1264, 'a deletion that a restore made needless is not offered against newer words'],
  [1583, 'work that awaits its merge is not called saved while the store fails'],
  [20261663, 'set-aside work stays stored while the store cannot hold its merge'],
  [20262156, 'a dropped task’s sum does not take a neighbour’s new budget out of the total'],
  [20262439, 'a comment that a restore undid is kept if the store is read only afterwards'],
] as const)('seed %i: %s', { timeout: 120_000 }, async ([seed]) => {
  expect((await run(await prepare(), scheduleOf(seed))).violation).toBeNull()
})

const traceOf = async (seed: number): Promise<string> =>
  storyOf((await run(await prepare(), scheduleOf(seed))).trace, true)

test('a seed also decides the ids that Yjs draws', async () => {
  const { settings } = scheduleOf(FIRST_SEED)
  const fixtures = await prepare()
  const draw = (): Promise<number> =>
    new World(fixtures, settings, () => undefined).run(async () => new Y.Doc().clientID)
  expect(await draw()).toBe(await draw())
})

test('[soak] a seed gives the same trace each time, whatever ran before it', async () => {
  const [first, other] = [await traceOf(FIRST_SEED), await traceOf(FIRST_SEED + 1)]
  expect(other).not.toBe(first)
  expect([await traceOf(FIRST_SEED), await traceOf(FIRST_SEED + 1)]).toEqual([first, other])
})
