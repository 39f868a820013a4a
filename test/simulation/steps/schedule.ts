/**
 * Turns a seed into steps. They are plain data and make sense in any subset, so a failing run can be shortened.
 * Uniform chance would rarely reach the dangerous orders, so a schedule is openings and some episodes.
 */
import type { Settings } from '../world/context.ts'
import { Random } from '../world/random.ts'
import { Author, DEVICES, FAULTS, namesOf, type Step } from './author.ts'
import {
  continuedAfterRestore,
  crossedRows,
  disturbedLoading,
  type Episode,
  EPISODES,
  typingThroughout,
} from './episodes.ts'
import { FIRST_OPENINGS, OPENINGS } from './openings.ts'
import { PROGRAM } from './program.ts'

export type Schedule = { settings: Settings; steps: Step[] }

/** Of the second opening and the episodes, in a plan without rows. */
const STEPS = 21

/** The program acts right after some of the steps, so people's edits and faults come between its reading and its writing. */
function withProgram(steps: readonly Step[], random: Random, share: number): Step[] {
  const writes = namesOf(PROGRAM).filter((action) => action !== 'program: read')
  return steps.flatMap((step) => {
    if (!random.chance(share)) return step
    const action = random.chance(0.4) ? 'program: read' : random.pick(writes)
    return [step, { ...step, action, moment: null, delay: random.duration(0.1, 30), salt: random.uint32() }]
  })
}

function playEpisode(author: Author, episode: Episode): void {
  const { random } = author
  const one = random.below(DEVICES)
  episode(author, one, (one + 1 + random.below(DEVICES - 1)) % DEVICES)
  author.maybe(0.5, 'open', one)
}

/** Returns the settings that its opening needs. */
function workOnProse(author: Author, seed: number): Partial<Settings> {
  const { random } = author
  const end = author.steps.length + STEPS
  const needed = OPENINGS[seed % OPENINGS.length]?.(author)
  while (author.steps.length < end) playEpisode(author, random.pick(EPISODES))
  // These need a calm start, so they come last.
  if (random.chance(0.3)) typingThroughout(author, 0, 1)
  else if (random.chance(0.25)) disturbedLoading(author, 2, 1)
  else if (random.chance(0.4)) continuedAfterRestore(author, 0, 1)
  return { ...needed }
}

/** Each tab merges its set-aside work anew after every edit, which is slow with rows. So what may set work aside comes last. */
function workOnRows(author: Author): void {
  for (let left = 4; left > 0; left--) {
    playEpisode(author, crossedRows)
    author.maybe(0.7, 'calm', 0)
  }
  playEpisode(author, author.random.pick(EPISODES))
}

export function scheduleOf(seed: number): Schedule {
  const random = new Random(seed)
  const hasRows = seed % 3 === 0
  const settings = {
    hasRows,
    latency: {
      storage: random.pick([2, 10, 60]),
      network: random.pick([3, 20, 150]),
      commit: random.pick([2, 10, 40]),
    },
    withoutStorage: random.chance(0.15) ? random.below(DEVICES) : null,
    isOldWebKit: random.chance(0.25),
    maxLooseRows: random.pick([2, 6, 300]),
  }
  const author = new Author(random, hasRows)
  for (let device = 0; device < DEVICES; device++) author.add('open', device)
  FIRST_OPENINGS[seed % FIRST_OPENINGS.length]?.(author)
  author.add('calm', 0, { delay: 5_000 })
  author.add('ask for an annex', random.below(DEVICES))
  if (hasRows) workOnRows(author)
  else Object.assign(settings, workOnProse(author, seed))
  // The faults also take turns, so that a few seeds have them all.
  const faults = namesOf(FAULTS)
  author.edit(1)
  author.add(faults[seed % faults.length] ?? 'crash', 1, { delay: random.duration(0.1, 100) })
  author.edit(1)
  return { settings, steps: withProgram(author.steps, random, hasRows ? 0.15 : 0.4) }
}
