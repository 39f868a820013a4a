import type { Logger } from 'pino'
import type { Config } from '../../lib/config.ts'
import type { Store } from '../../store/store.ts'
import type { ClusterDeps } from './cluster.ts'

/** Undefined on SQLite. The Redis client is loaded only if it is used. */
export async function clusterFor(
  { databaseUrl, redisUrl }: Config,
  store: Store,
  log: Logger,
): Promise<ClusterDeps | undefined> {
  if (databaseUrl === null) {
    if (redisUrl !== null) log.warn('REDIS_URL is ignored without DATABASE_URL')
    return undefined
  }
  if (redisUrl === null) return { store, bus: null }
  const { RedisBus } = await import('./redisBus.ts')
  return { store, bus: new RedisBus(redisUrl, await store.meta.epoch(), log) }
}
