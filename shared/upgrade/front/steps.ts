import { frontEntryOf } from '#shared/text/decisionKeys.ts'
import type { UpgradeStep } from '../step.ts'
import { decisionsFromVerdicts, VERDICT_PREFIX } from './verdictKeys.ts'

type Values = Readonly<Record<string, unknown>>

const isVerdictKey = (key: string): boolean => key.startsWith(VERDICT_PREFIX)

/** A decision that is stored in today's form is the later one. */
function withoutVerdicts(values: Values): Values {
  if (!Object.keys(values).some(isVerdictKey)) return values
  const { verdicts = [], others = [] } = Object.groupBy(Object.entries(values), ([key]) =>
    isVerdictKey(key) ? 'verdicts' : 'others',
  )
  const bare = Object.fromEntries(verdicts.map(([key, value]) => [key.slice(VERDICT_PREFIX.length), value]))
  return Object.fromEntries([...decisionsFromVerdicts(bare).map(frontEntryOf), ...others])
}

/** For the values of a draft's `front` map. */
export const FRONT_UPGRADES: readonly UpgradeStep<Values>[] = [
  { name: 'verdicts become typed decisions', writtenUpTo: '0.9', up: withoutVerdicts },
]
