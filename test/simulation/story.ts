/** Shortens a failing schedule, and tells what is left of it. */
import type { Rule } from './checks/rules.ts'
import { run } from './run.ts'
import type { Schedule } from './steps/schedule.ts'
import type { Fixtures, TraceLine } from './world/world.ts'

/** Removes ever smaller runs of steps, for as long as the same rule is broken without them. */
export async function shrink(fixtures: Fixtures, failing: Schedule, rule: Rule): Promise<Schedule> {
  let shortest = failing
  const adopt = async (changes: Partial<Schedule>): Promise<boolean> => {
    const candidate = { ...shortest, ...changes }
    const stillFails = (await run(fixtures, candidate)).violation?.rule === rule
    if (stillFails) shortest = candidate
    return stillFails
  }
  if (failing.settings.withoutStorage !== null)
    await adopt({ settings: { ...failing.settings, withoutStorage: null } })
  for (const size of [8, 4, 2, 1, 1])
    for (let start = shortest.steps.length - size; start >= 0; start -= size)
      await adopt({ steps: shortest.steps.toSpliced(start, size) })
  return shortest
}

/** With details, the trace also has what each tab shows, sends and stores. */
export const storyOf = (trace: readonly TraceLine[], hasDetails: boolean): string =>
  trace
    .filter(({ isDetail }) => hasDetails || !isDetail)
    .map(
      ({ at, text, isDetail }) =>
        `${(at / 1_000).toFixed(3).padStart(8)} s  ${isDetail ? '    ' : ''}${text}`,
    )
    .join('\n')
