import { fieldsIn, withoutLabelled } from '#shared/plan/fields/fields.ts'
import { baselineFrom, nameRows, type AdoptedVersions } from '#shared/plugins/year/progress/baseline/build.ts'
import type { Baseline, TrackedItem } from '#shared/record/progress/baseline.ts'
import { UNLABELLED_NAMES, WHOLE_NAMES } from '../readings.ts'
import { upgrade } from '../step.ts'
import { VERSION_UPGRADES, versionToUpgrade } from './versions/steps.ts'

/** For a plan that was frozen without titles, when a value still ended at a comma. */
function releasedTitle(task: string): string {
  const fields = fieldsIn(task).map((field) => {
    const comma = task
      .slice(field.from, field.to)
      .search(/，|,(?= ?\p{Script=Han})|, (?:who|which|with|by|to|but|from)\b/u)
    return comma < 0 ? field : { ...field, to: field.from + comma }
  })
  return withoutLabelled(task, fields)
}

/** The baseline that a reading gave these versions. See `baselineFrom` for `stored`. */
export function readAs(reading: number, versions: AdoptedVersions, stored: Baseline | null = null): Baseline {
  const untitled = ({ task, source }: TrackedItem): string =>
    source === 'block' && reading >= UNLABELLED_NAMES ? releasedTitle(task) : task
  const baseline = baselineFrom(versions, stored, {
    read: (...version) => upgrade(VERSION_UPGRADES, versionToUpgrade(reading, ...version)).baseline,
    name: (rows) => (reading < WHOLE_NAMES ? rows : nameRows(rows, versions, untitled)),
  })
  return { ...baseline, reading }
}
