import { fromBase64 } from 'lib0/buffer'
import type { SWRConfiguration } from 'swr'
import * as Y from 'yjs'
import type { PlanId } from '#shared/plan/ids.ts'
import type { KeepVersionBody, VersionRow } from '#shared/wire/history.ts'
import { versionApi } from '#shared/wire/routes/versions.ts'
import type { CopyOwner, PlanSession } from '../../sync/planSession.ts'
import { call } from '../../api/call.ts'
import { NetworkError } from '../../api/errors.ts'
import { withTimeout } from '../../lib/withTimeout.ts'

const POLL_MS = 20_000

/** For lists that colleagues add to. */
export const POLLING = {
  refreshInterval: POLL_MS,
  // SWR pauses polling after an error.
  shouldRetryOnError: true,
  onErrorRetry: (_error, _key, _config, retry) => setTimeout(() => void retry(), POLL_MS),
} satisfies SWRConfiguration

/** A plan's versions, newest first. */
export const fetchVersions = (plan: PlanId): Promise<VersionRow[]> =>
  call(versionApi.list, { params: { plan } })

/** Loads the text at a log position into a detached document. */
export async function openVersion(plan: PlanId, seq: number): Promise<Y.Doc> {
  const { state } = await call(versionApi.get, { params: { plan, seq } })
  const doc = new Y.Doc()
  Y.applyUpdate(doc, fromBase64(state))
  return doc
}

/** Saves the server's current text as a version, or names an existing one. */
export const requestSaveVersion = (me: CopyOwner, plan: PlanId, body: KeepVersionBody): Promise<VersionRow> =>
  call(versionApi.save, { params: { plan }, body, from: me.user.id })

/** Resolves when the server has acknowledged all local edits. Throws NetworkError when offline. */
export function whenSaved({ facts }: PlanSession): Promise<void> {
  return new Promise((resolve, reject) => {
    const check = (): void => {
      const { connected, pendingPlaces } = facts.get()
      if (connected && pendingPlaces > 0) return
      stop()
      if (connected) resolve()
      else reject(new NetworkError('not connected'))
    }
    const stop = facts.subscribe(check)
    check()
  })
}

/** Saves a version before an import. Best effort, because an import only adds text and can be undone. */
export async function saveBeforeImport(me: CopyOwner, { plan, facts }: PlanSession): Promise<void> {
  if (!facts.get().connected) return
  await withTimeout(
    requestSaveVersion(me, plan, { kind: 'import' }).catch((cause: unknown) =>
      console.warn('history:', cause),
    ),
    null,
  )
}
