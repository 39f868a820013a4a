import { statSync } from 'node:fs'
import { collectDefaultMetrics, Counter, Gauge, Histogram, Registry } from '@prometheus-io/client'
import type { RefusalCode } from '#shared/plan/validation/refusals.ts'
import { databaseFile } from '../store/sqlite/connection.ts'
import type { TextStore } from '../store/text/textStore.ts'

/** Prometheus metrics. Aggregates only, with no plan or user labels. */
export class Metrics {
  readonly registry = new Registry()
  private readonly commit = new Histogram({
    name: 'gongni_commit_seconds',
    help: 'Time until one group commit was on the disk.',
    buckets: [0.0005, 0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 1, 5],
    registers: [this.registry],
  })
  private readonly updatesIn = this.lazyCounter(
    'gongni_updates_in_total',
    'Updates of plan texts that were appended to the log.',
  )
  private readonly updatesOut = this.lazyCounter(
    'gongni_updates_out_total',
    'Merged updates that were sent on, one for each reader.',
  )
  private readonly appended = this.lazyCounter(
    'gongni_log_appended_bytes_total',
    'Bytes of updates appended to the log since the start.',
  )
  private readonly refusals = new Counter({
    name: 'gongni_refused_total',
    help: 'Refused updates (text) and requests (http) by reason.',
    labelNames: ['where', 'reason'] as const,
    registers: [this.registry],
  })
  private readonly faults = new Counter({
    name: 'gongni_faults_total',
    help: 'Faults of the server itself; each is in its log.',
    registers: [this.registry],
  })

  constructor(folder: string) {
    // The default sampling intervals keep an idle server busy. Utilisation is not served, but its timer cannot be stopped.
    const sampling = { eventLoopMonitoringPrecision: 100, eventLoopUtilizationTimeout: 86_400_000 }
    collectDefaultMetrics({ register: this.registry, ...sampling })
    for (const kind of ['summary', 'histogram'])
      this.registry.removeSingleMetric(`nodejs_eventloop_utilization_${kind}`)
    this.gauge('gongni_log_bytes', 'Bytes of the database file and of its write-ahead log.', () =>
      ['', '-wal']
        .map((suffix) => statSync(`${databaseFile(folder)}${suffix}`, { throwIfNoEntry: false })?.size ?? 0)
        .reduce((sum, size) => sum + size, 0),
    )
  }

  /** A plain number that is read at scrape time. Counter.inc is too slow to call for every update. */
  private lazyCounter(name: string, help: string): { total: number } {
    const sum = { total: 0 }
    const metric: Counter = new Counter({
      name,
      help,
      registers: [this.registry],
      collect: () => {
        metric.reset()
        metric.inc(sum.total)
      },
    })
    return sum
  }

  private gauge(name: string, help: string, value: () => number | Promise<number>): void {
    const metric: Gauge = new Gauge({
      name,
      help,
      registers: [this.registry],
      collect: async () => metric.set(await value()),
    })
  }

  watchHistory(versions: { totalBytes: () => Promise<number> }): void {
    const help = "Bytes of the database that are states of the plans' history."
    this.gauge('gongni_history_bytes', help, () => versions.totalBytes())
  }

  watchBackups(age: () => Promise<number>): void {
    this.gauge(
      'gongni_backup_age_seconds',
      'Time since the last verified backup; +Inf if there is none.',
      age,
    )
  }

  watch(relay: { connections: () => number; documents: () => number }): void {
    this.gauge('gongni_connections', 'Open sockets.', relay.connections)
    this.gauge('gongni_documents_open', 'Plans with somebody in them.', relay.documents)
  }

  /** Wraps the store to count and time its commits. */
  instrument(store: TextStore): TextStore {
    return {
      ...store,
      append: async (batch, at) => {
        const end = this.commit.startTimer()
        const outcomes = await store.append(batch, at)
        end()
        for (const [index, { rows }] of batch.entries()) {
          if (outcomes[index]?.kind !== 'appended') continue
          this.updatesIn.total += rows.length
          for (const { update } of rows) this.appended.total += update.byteLength
        }
        return outcomes
      },
    }
  }

  sent(frames: number): void {
    this.updatesOut.total += frames
  }

  refused(where: 'text' | 'http', reason: RefusalCode): void {
    this.refusals.inc({ where, reason })
  }

  fault(): void {
    this.faults.inc()
  }
}
