/** Which committee a tab works in, when the browser is signed in to several. */
import { CommitteeId, PlanId } from '#shared/plan/ids.ts'
import type { Account, Me } from '#shared/wire/api.ts'
import { creationOf, knownPlans } from '../storage/deviceIndex.ts'
import { setDefaultUser } from '../../api/request.ts'

const KEY = 'gongni.1.committee'

/** The plan's committee wins over `committee`. */
export type AccountHint = { plan?: PlanId | undefined; committee?: CommitteeId | undefined }

export const signedInAccounts = ({ user, committee, role, movingTo, others = [] }: Me): Account[] => [
  { user, committee, role, movingTo },
  ...others,
]

export const homeOf = (committee: CommitteeId): string => `/?committee=${committee}`

/** From the address, then this tab's last committee, then any tab's. */
export function accountHint(): AccountHint {
  const committee =
    new URLSearchParams(location.search).get('committee') ??
    sessionStorage.getItem(KEY) ??
    localStorage.getItem(KEY)
  return {
    plan: PlanId.safeParse(/^\/plan\/([^/]+)/.exec(location.pathname)?.[1]).data,
    committee: CommitteeId.safeParse(committee).data,
  }
}

/** From now on this tab's requests are made as this account, whatever other tabs do. */
export function pinAccount({ user, committee }: Account): void {
  setDefaultUser(user.id)
  try {
    for (const storage of [sessionStorage, localStorage]) storage.setItem(KEY, committee.id)
  } catch (cause) {
    console.warn('saving the committee:', cause)
  }
}

async function accountWithPlan(accounts: Account[], plan: PlanId): Promise<Account | undefined> {
  for (const account of accounts) {
    const { id } = account.user
    if ((await knownPlans(id)).some((known) => known.plan === plan) || (await creationOf(id, plan)) !== null)
      return account
  }
  return undefined
}

/** Chooses from what the device knows: offline, or for a plan that the server does not have yet. */
export async function selectAccount(me: Me, { plan, committee }: AccountHint): Promise<Me> {
  if (me.others === undefined) return me
  const accounts = signedInAccounts(me)
  const chosen =
    (plan && (await accountWithPlan(accounts, plan))) ??
    accounts.find((account) => account.committee.id === committee)
  return chosen === undefined
    ? me
    : { ...me, ...chosen, movingTo: chosen.movingTo, others: accounts.filter((other) => other !== chosen) }
}
