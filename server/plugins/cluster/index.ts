import type { ServerPlugin } from '../types.ts'
import { RelayCluster } from './cluster.ts'

/** Several relays on one PostgreSQL database. */
export const cluster: ServerPlugin = {
  async peers({ databaseUrl, redisUrl }, store, log) {
    if (databaseUrl === null) {
      if (redisUrl !== null) log.warn('REDIS_URL is ignored without DATABASE_URL')
      return undefined
    }
    if (redisUrl === null) return (relay) => new RelayCluster({ store, bus: null }, relay)
    // The Redis client is loaded only if it is used.
    const { RedisBus } = await import('./redisBus.ts')
    const bus = new RedisBus(redisUrl, await store.meta.epoch(), log)
    return (relay) => new RelayCluster({ store, bus }, relay)
  },
}
