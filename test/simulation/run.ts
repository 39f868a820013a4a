/** Plays a schedule in a new world. */
import { inspect } from 'node:util'
import { bundleClient } from './browser/bundle.ts'
import { noActivity } from './browser/tab.ts'
import { checkEnding, settle } from './checks/ending.ts'
import { Ledger } from './checks/ledger.ts'
import { Monitor } from './checks/monitor.ts'
import { Violation } from './checks/rules.ts'
import { ACTIONS, type Step } from './steps/author.ts'
import { stopFaults } from './steps/faults.ts'
import type { Schedule } from './steps/schedule.ts'
import { foundCommittee } from './world/committee.ts'
import { MOMENTS } from './world/context.ts'
import { PROSE, ROWS } from './world/planText.ts'
import { type Fixtures, type TraceLine, World } from './world/world.ts'

export type Outcome = { violation: Violation | null; trace: TraceLine[]; counts: Map<string, number> }

/** How long a step waits for its moment. */
const MOMENT_MS = 12_000
/** The time between the last step and the end of all faults. */
const LAST_STEP_MS = 6_000

let prepared: Fixtures | undefined

export const prepare = async (): Promise<Fixtures> =>
  (prepared ??= {
    loadClient: await bundleClient(),
    committees: { prose: await foundCommittee(PROSE), rows: await foundCommittee(PROSE + ROWS) },
  })

/** Ends the faults, and their own ends with them. */
async function calm(world: World, endings: (() => void)[]): Promise<void> {
  world.tell('All faults stop.')
  for (const cancel of endings.splice(0)) cancel()
  await world.clock.perform(() => stopFaults(world))
  await settle(world)
}

/** `endings` collects the functions that cancel the faults' own ends. */
async function play(world: World, ledger: Ledger, step: Step, endings: (() => void)[]): Promise<void> {
  const { clock } = world
  const device = world.devices[step.device]
  if (device === undefined) return
  const { action, moment } = step
  const isAimed = moment !== null && (await clock.advance(MOMENT_MS, () => device.moments.has(moment)))
  await clock.advance(step.delay)
  if (action === 'calm') return calm(world, endings)
  await clock.perform(() => {
    world.random.reseed(step.salt)
    for (const { moments } of world.devices) moments.clear()
    for (const tab of world.tabs) tab.recent = noActivity()
    const untilOver = (end: () => void): string => {
      endings.push(clock.after(step.length, end))
      return `until ${((clock.now + step.length) / 1_000).toFixed(1)} s`
    }
    const tab = device.tabs.at(-1 - (step.tab % device.tabs.length))
    const story = ACTIONS[action]({ world, ledger, device, tab, row: step.row, untilOver })
    if (story === null) return
    world.count(`step: ${action}`)
    world.tell(isAimed ? `${story.slice(0, -1)}, ${MOMENTS[moment]}.` : story)
  })
}

export async function run(fixtures: Fixtures, { settings, steps }: Schedule): Promise<Outcome> {
  const world = new World(fixtures, settings, () => monitor.afterTask())
  const ledger = new Ledger(world)
  const monitor: Monitor = new Monitor(world, ledger)
  const { clock, server, trace, counts } = world
  return world.run(async () => {
    try {
      await clock.perform(() => server.start())
      const endings: (() => void)[] = []
      for (const step of steps) await play(world, ledger, step, endings)
      await clock.advance(LAST_STEP_MS)
      await calm(world, endings)
      await checkEnding(world, ledger)
      return { violation: null, trace, counts }
    } catch (cause) {
      const violation =
        cause instanceof Violation ? cause : new Violation('nothing throws uncaught', inspect(cause))
      world.tell(`✗ ${violation.message}`)
      return { violation, trace, counts }
    }
  })
}
