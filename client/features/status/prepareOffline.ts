import { mayCreatePlan } from '#shared/record/permissions.ts'
import { isAdopted } from '#shared/record/visibility.ts'
import type { Me } from '#shared/wire/api.ts'
import { pageRelease } from '../../lib/ourServer.ts'
import { primePages } from '../../sw/primePages.ts'
import { offlineStartPossible } from '../../sw/register.ts'
import { signedInAccounts, homeOf } from '../../sync/account/accounts.ts'
import { copyCurrentPlans } from '../../sync/plans/backgroundCopy.ts'
import { type KnownPlan, knownPlans } from '../../sync/storage/deviceIndex.ts'

/** The page's own requests go first. */
const START_MS = 1_000
const REPEAT_MS = 5 * 60_000
/** A server that is switched on causes no `online` event. */
const RETRY_MS = 30_000

/** The other copied plans are reached through Home. */
const PRIMED_PLANS = 3

/** Links are sent for a consultation or a vote, and seldom for a closed year. */
const rankOf = ({ stage }: KnownPlan): number =>
  stage === 'consultation' || stage === 'ballot' ? 0 : stage === 'closed' ? 2 : 1

async function prime(me: Me): Promise<void> {
  if (offlineStartPossible() || pageRelease() === null) return
  const known = await Promise.all(signedInAccounts(me).map(({ user }) => knownPlans(user.id)))
  const current = known
    .flat()
    .toSorted((a, b) => rankOf(a) - rankOf(b) || b.openedAt - a.openedAt)
    .slice(0, PRIMED_PLANS)
  // Reminders and the monthly digest link to the progress, and a consultation's link is an invitation.
  const others = current.map(({ plan, stage }) =>
    isAdopted(stage) ? `/plan/${plan}/progress` : `/join?plan=${plan}`,
  )
  // Switching the committee loads its home page.
  const homes =
    me.others === undefined ? [] : signedInAccounts(me).map(({ committee }) => homeOf(committee.id))
  // A phone restores a tab at its last address.
  await primePages(
    ['/', '/join', ...current.map(({ plan }) => `/plan/${plan}`)],
    [...others, ...homes, location.pathname],
  )
}

const savesData = (): boolean =>
  (navigator as { connection?: { saveData?: boolean } }).connection?.saveData === true

async function prepare(me: Me, stop: AbortSignal): Promise<void> {
  // Before the copies too, because a visit may be short.
  await prime(me).catch(() => undefined)
  if (mayCreatePlan(me.role) && !savesData()) await copyCurrentPlans(me, stop)
  await prime(me)
}

/** Keeps this device ready to start offline: the app, its addresses and the plans. Returns a function that stops. */
export function prepareOffline(me: Me): () => void {
  const stop = new AbortController()
  let timer: ReturnType<typeof setTimeout> | undefined
  let isRunning = false
  /** A run under way may have chosen its addresses already, so a request during it needs another. */
  let isRequested = false
  const runIn = (ms: number): void => {
    clearTimeout(timer)
    if (!isRunning && !stop.signal.aborted) timer = setTimeout(() => void run(), ms)
  }
  const run = async (): Promise<void> => {
    isRunning = true
    isRequested = false
    const wait = await prepare(me, stop.signal).then(
      () => REPEAT_MS,
      () => RETRY_MS,
    )
    isRunning = false
    runIn(isRequested ? START_MS : wait)
  }
  const requestRun = (): void => {
    isRequested = true
    runIn(START_MS)
  }
  // wouter announces its navigations, which may lead to a plan that is new on this device.
  for (const type of ['online', 'pushState']) addEventListener(type, requestRun, { signal: stop.signal })
  runIn(START_MS)
  return () => {
    stop.abort()
    clearTimeout(timer)
  }
}
