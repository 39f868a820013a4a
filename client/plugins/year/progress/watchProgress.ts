import { equalityDeep } from 'lib0/function'
import type { PlanId, UserId } from '#shared/plan/ids.ts'
import { type Progress, rollUp } from '#shared/plugins/year/progress/rollUp.ts'
import type { Stage } from '#shared/record/roles.ts'
import { isAdopted } from '#shared/record/visibility.ts'
import type { KnownMember } from '#shared/wire/api.ts'
import { memberApi } from '#shared/wire/routes/members.ts'
import { progressApi } from '#shared/plugins/year/routes/progress.ts'
import { call } from '../../../api/call.ts'
import type { Journal } from '../../../sync/record/journal.ts'
import { openJournal } from '../../../sync/record/openJournal.ts'
import { PlanFiles } from '../../../sync/files/planFiles.ts'
import { createObservable } from '../../../lib/observable.ts'
import { poll } from '../../../lib/poll.ts'
import { type CachedBaseline, readCachedBaseline, saveBaseline } from '../../../sync/storage/baselineCache.ts'

/** `journal` and `files` are the root's: propose progress events there. */
export type ProgressView = {
  progress: Progress
  stage: Stage
  /** The adoption is void, and no later version stands. */
  isVoid: boolean
  roster: KnownMember[]
  journal: Journal
  files: PlanFiles
}
export type ProgressResult = { view?: ProgressView; error?: unknown }

/** Reporting needs neither the text nor a socket. */
function connect(user: UserId, plan: PlanId, onChange: () => void) {
  const { journal, close: release } = openJournal({ user: { id: user } }, plan)
  const unsubscribe = journal.state.subscribe(onChange)
  const network = createObservable({ connected: true })
  const files = new PlanFiles(user, plan, network)
  // Uploads resume on a reconnect, instead of waiting out their backoff.
  const reconnect = (): void => {
    for (const connected of [false, true]) network.set({ connected })
  }
  addEventListener('online', reconnect)
  const close = (): void => {
    removeEventListener('online', reconnect)
    files.close()
    unsubscribe()
    void release()
  }
  return { journal, files, close }
}

/** Returns `cached` itself if nothing has changed. */
export async function fetchBaseline(
  user: UserId,
  plan: PlanId,
  cached: CachedBaseline | null,
): Promise<CachedBaseline | null> {
  const [changed, roster] = await Promise.all([
    call(progressApi.baseline, {
      params: { plan },
      query: {
        known: cached?.isOutdated ? undefined : cached?.baseline.current,
        from: cached?.baseline.span.first,
        closed: cached?.baseline.closed?.event ?? 'open',
      },
      from: user,
    }),
    call(memberApi.list).then((people) => people.filter(({ guest }) => !guest)),
  ])
  const baseline = changed ?? cached?.baseline
  if (baseline === undefined || (changed === null && equalityDeep(roster, cached?.roster))) return cached
  await saveBaseline(user, plan, { baseline, roster })
  return { baseline, roster }
}

/** Reports a plan's progress, first from this device and then on every change. Returns a function that stops. */
export function watchProgress(
  user: UserId,
  plan: PlanId,
  listener: (result: ProgressResult) => void,
): () => void {
  let cached: CachedBaseline | null = null
  let root: ReturnType<typeof connect> | undefined
  let view: ProgressView | undefined
  let isStopped = false

  const publish = (): void => {
    if (isStopped || cached === null || root === undefined) return
    const { journal, files } = root
    const { stage, progress, rounds } = journal.state.get()
    // A journal that has not loaded yet says "draft".
    if (!isAdopted(stage)) return
    const { baseline, roster } = cached
    const isVoid = baseline.current === baseline.root && rounds.at(-1)?.status === 'void'
    view = { progress: rollUp(baseline, progress, roster), stage, isVoid, roster, journal, files }
    listener({ view })
  }
  const update = (next: CachedBaseline | null): void => {
    if (isStopped || next === null || next === cached) return
    cached = next
    root ??= connect(user, next.baseline.root, publish)
    publish()
  }
  const refresh = (): void =>
    void fetchBaseline(user, plan, cached).then(update, (error: unknown) => {
      if (!isStopped && view === undefined) listener({ error })
    })

  void readCachedBaseline(user, plan).then(update).then(refresh)
  const stopPolling = poll(refresh)
  return () => {
    isStopped = true
    stopPolling()
    root?.close()
  }
}
