import type { Logger } from 'pino'
import { type LogLevel, makeLog } from '../lib/log/log.ts'
import { serializeError } from '../lib/log/serializeError.ts'
import { DailyBackups } from '../store/backup/dailyBackups.ts'
import type { Store } from '../store/store.ts'
import { dailyBackupsKept } from './backupSettings.ts'
import { ClockWatch } from './clockWatch.ts'
import { Metrics } from './metrics.ts'
import { readiness, type Readiness } from './readiness.ts'
import type { RelayMetrics } from './relayMetrics.ts'

/** Logging, metrics, readiness, the clock and daily backups. */
export type Ops = {
  log: Logger
  metrics: Metrics
  relayMetrics: RelayMetrics
  clock: ClockWatch
  backups: DailyBackups
  ready: () => Promise<Readiness>
  /** Whether /metrics is served to non-loopback clients. */
  metricsForAll: boolean
  /** Logs and counts an internal error. */
  fault: (cause: unknown) => void
}

export function makeOps(
  store: Store,
  settings: {
    data: string
    databaseUrl?: string | null
    backupDir?: string | null
    chosenBackupDir?: string | null
    backupKeep?: number
    logLevel: LogLevel
    metrics: 'loopback' | 'everyone'
  },
  now: () => number,
  log: Logger = makeLog(settings.logLevel),
): Ops {
  const metrics = new Metrics(settings.data)
  metrics.watchHistory(store.versions)
  const fault = (cause: unknown): void => {
    metrics.fault()
    log.error({ fault: serializeError(cause) }, 'fault')
  }
  const backups = new DailyBackups({
    store,
    data: settings.data,
    configured: settings.backupDir ?? null,
    chosen: settings.chosenBackupDir,
    keep: dailyBackupsKept(settings),
    isOnPostgres: Boolean(settings.databaseUrl),
    now,
    onBackup: (file) => log.info({ file }, 'backup written'),
    onFault: fault,
  })
  metrics.watchBackups(async () => {
    const { lastGoodAt, copy } = await backups.status()
    // Local backups must not hide a second copy that keeps failing.
    return (now() - ((copy?.failure ? copy.lastGoodAt : lastGoodAt) ?? -Infinity)) / 1_000
  })
  return {
    log,
    clock: new ClockWatch(store, now, log),
    backups,
    metrics,
    relayMetrics: {
      sent: (frames) => metrics.sent(frames),
      refused: (plan, refusal) => {
        metrics.refused('text', refusal)
        log.debug({ plan, refusal }, 'update refused')
      },
    },
    ready: readiness(store, settings.databaseUrl ? null : settings.data, now),
    metricsForAll: settings.metrics === 'everyone',
    fault,
  }
}
