import { type KeptBudgets, mayKeepBudgets } from '#shared/reading/budget/kept.ts'
import { currentRound } from '#shared/record/adoption/rounds.ts'
import type { Me } from '#shared/wire/api.ts'
import { NetworkError } from '../../api/errors.ts'
import { PLUGINS } from '../../plugins/index.ts'
import type { PlanSession } from '../../sync/planSession.ts'
import { useMe } from '../../ui/useMe.ts'
import { useServerData } from '../../ui/useServerData.ts'
import { loadFrozenSource } from './frozenCopy.ts'

const load = PLUGINS.find(({ keptBudgets }) => keptBudgets)?.keptBudgets

/**
 * The budgets that a year keeps. Rejects with NetworkError if the plan's amounts may be such, and the
 * device has never seen its year.
 */
export async function loadKeptBudgets(me: Me, session: PlanSession): Promise<KeptBudgets | null> {
  const round = currentRound(session.journal.state.get().rounds)
  // Guests cannot read the year.
  if (load === undefined || me.guest || round?.status !== 'adopted') return null
  const { frozen } = await loadFrozenSource(session)
  if (frozen && mayKeepBudgets(frozen.plan)) return load(me.user.id, session.plan)
  if (round.amends === undefined) return null
  // A later amendment has today's amounts, and may keep only the year's stated total.
  return load(me.user.id, session.plan).catch((error: unknown) => {
    if (error instanceof NetworkError) return null
    throw error
  })
}

/** The same for the screen, which shows today's reading until they have loaded. */
export function useKeptBudgets(session: PlanSession): KeptBudgets | null {
  const me = useMe()
  return useServerData(`kept budgets ${session.plan}`, () => loadKeptBudgets(me, session)).data ?? null
}
