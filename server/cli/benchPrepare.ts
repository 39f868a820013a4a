import type { CommitteeId, PlanId } from '#shared/plan/ids.ts'
import { createApiToken } from '../features/people/apiTokens.ts'
import { createCommittee } from '../features/people/founding.ts'
import type { Store } from '../store/store.ts'
import { blankPlan } from './blankPlan.ts'
import { command, withNewData, cliError } from './command.ts'
import { COMMITTEE_OPTION, selectCommittee } from './selectCommittee.ts'

/** The committee of the data folder; a fresh one is founded in a folder that has none. */
async function committeeOf(store: Store, wanted: string | undefined, at: number): Promise<CommitteeId> {
  if (wanted !== undefined || (await store.committees.exist())) return selectCommittee(store, wanted)
  return (await createCommittee(store, { committee: 'Bench', chair: 'Bench' }, at)).committee
}

/**
 * `bench-prepare --port PORT --data DIR --count N`: new plans for a load test, an id a line, and a line
 * `header: …` with a token that may write them all. The server may run meanwhile; --port is where it listens.
 */
export const benchPrepare = command(
  { ...COMMITTEE_OPTION, port: { type: 'string' }, count: { type: 'string', default: '1' } },
  ({ config, values }) => {
    const count = Number(values.count)
    if (!Number.isInteger(count) || count < 1)
      throw cliError('--count 应为计划的份数。', '--count takes a number of plans', 2)
    return withNewData(config, async (store) => {
      const at = Date.now()
      const { plans, token } = await store.transaction(async () => {
        const committee = await committeeOf(store, values.committee, at)
        const { id, user, token } = await createApiToken(store, committee, 'member', at)
        const plans: PlanId[] = []
        while (plans.length < count) plans.push(await blankPlan(store, { committee, user, id }, at))
        return { plans, token }
      })
      console.log([...plans, `header: Authorization: Bearer ${token}`].join('\n'))
      return 0
    })
  },
)
