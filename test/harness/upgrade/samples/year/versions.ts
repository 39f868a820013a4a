import type { AdoptedVersion } from '#shared/plugins/year/progress/baseline/build.ts'
import { READING } from '#shared/record/progress/baseline.ts'
import { UNRECORDED } from '#shared/upgrade/readings.ts'
import { type ReadVersion, versionToUpgrade } from '#shared/upgrade/year/versions/steps.ts'
import { releasedJson } from '../../../released.ts'
import { yearsIn } from '../../years.ts'

export async function samples(): Promise<ReadVersion[]> {
  const single = [
    releasedJson('a793e3d', 'years.json'),
    releasedJson('087eeb9', 'values.json'),
    releasedJson('4cc5ad1', 'baselines.json'),
  ]
    .flatMap((years) => Object.values<{ version: AdoptedVersion }>(years))
    .flatMap(({ version }) =>
      [UNRECORDED, READING].map((reading) => versionToUpgrade(reading, version, 0, version)),
    )
  const amended = (await yearsIn('c2f5698', 'chosen.sqlite')).flatMap(({ versions }) =>
    versions.map((version, index) => versionToUpgrade(READING, version, index, versions[0])),
  )
  return [...single, ...amended]
}
