import type { AdoptedVersion } from '#shared/plugins/year/progress/baseline/build.ts'
import { asTyped } from '#shared/reading/render/annex.ts'
import { tableBlocksOf } from '#shared/documents/export/tableBlocks.ts'
import type { StatedTotal } from '#shared/upgrade/statedTotal/steps.ts'
import { releasedJson } from '../../released.ts'

export const samples = (): StatedTotal[] =>
  Object.values<{ version: AdoptedVersion }>(releasedJson('087eeb9', 'values.json')).map(
    ({ version: { frozen } }) => ({
      plan: frozen.plan,
      blocks: tableBlocksOf(asTyped(frozen), frozen.plan),
      stated: null,
    }),
  )
