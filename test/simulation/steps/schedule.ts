/**
 * Turns a seed into steps. They are plain data and make sense in any subset, so a failing run can be shortened.
 * Uniform chance would rarely reach the dangerous orders, so a schedule is an opening and some episodes.
 */
import type { Settings } from '../world/context.ts'
import { Random } from '../world/random.ts'
import { Author, DEVICES, FAULTS, namesOf, type Step } from './author.ts'
import { continuedAfterRestore, disturbedLoading, EPISODES, typingThroughout } from './episodes.ts'
import { OPENINGS } from './openings.ts'
import { PROGRAM } from './program.ts'

export type Schedule = { settings: Settings; steps: Step[] }

const STEPS = 24

/** The program acts right after some of the steps, so people's edits and faults come between its reading and its writing. */
function withProgram(steps: readonly Step[], random: Random): Step[] {
  const writes = namesOf(PROGRAM).filter((action) => action !== 'program: read')
  return steps.flatMap((step) => {
    if (!random.chance(0.4)) return step
    const action = random.chance(0.4) ? 'program: read' : random.pick(writes)
    return [step, { ...step, action, moment: null, delay: random.duration(0.1, 30), salt: random.uint32() }]
  })
}

export function scheduleOf(seed: number): Schedule {
  const random = new Random(seed)
  const settings = {
    latency: { storage: random.pick([2, 10, 60]), network: random.pick([3, 20, 150]) },
    withoutStorage: random.chance(0.15) ? random.below(DEVICES) : null,
    isOldWebKit: random.chance(0.25),
    maxLooseRows: random.pick([2, 6, 300]),
  }
  const author = new Author(random)
  for (let device = 0; device < DEVICES; device++) author.add('open', device)
  const needed = OPENINGS[seed % OPENINGS.length]?.(author)
  while (author.steps.length < STEPS) {
    const one = random.below(DEVICES)
    random.pick(EPISODES)(author, one, (one + 1 + random.below(DEVICES - 1)) % DEVICES)
    author.maybe(0.5, 'open', one)
  }
  // These need a calm start, so they come last.
  if (random.chance(0.3)) typingThroughout(author, 0, 1)
  else if (random.chance(0.25)) disturbedLoading(author, 2, 1)
  else if (random.chance(0.4)) continuedAfterRestore(author, 0, 1)
  // The faults also take turns, so that a few seeds have them all.
  const faults = namesOf(FAULTS)
  author.edit(1)
  author.add(faults[seed % faults.length] ?? 'crash', 1, { delay: random.duration(0.1, 100) })
  author.edit(1)
  return { settings: { ...settings, ...needed }, steps: withProgram(author.steps, random) }
}
