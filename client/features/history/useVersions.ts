import type { PlanId } from '../../../shared/plan/ids.ts'
import type { VersionRow } from '../../../shared/wire/history.ts'
import { listVersions } from './versions.ts'
import { useServerData } from '../../ui/useServerData.ts'

/** Other members create versions too. */
const POLL_MS = 20_000

/** `rows` is null until loaded, and keeps the last list after an error. */
type Versions = { rows: readonly VersionRow[] | null; error: unknown; reload: () => void }

export function useVersions(plan: PlanId): Versions {
  const { data, error, mutate } = useServerData(`versions ${plan}`, () => listVersions(plan), {
    refreshInterval: POLL_MS,
    // SWR pauses polling after an error.
    shouldRetryOnError: true,
    onErrorRetry: (_error, _key, _config, retry) => setTimeout(() => void retry(), POLL_MS),
  })
  return { rows: data ?? null, error: error ?? null, reload: () => void mutate() }
}
