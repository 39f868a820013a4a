import type { Hono } from 'hono'
import type { Logger } from 'pino'
import type { ExportedFile } from '#shared/documents/export/exportPlan.ts'
import type { SheetTable } from '#shared/documents/export/sheetTable.ts'
import type { CommitteeId, PlanId } from '#shared/plan/ids.ts'
import type { KeptBudgets } from '#shared/reading/budget/kept.ts'
import type { Task } from '#shared/record/task.ts'
import type { Deps, Https } from '../features/deps.ts'
import type { Download } from '../features/export/downloadTickets.ts'
import type { Viewer } from '../features/export/viewer.ts'
import type { EventPlugin } from '../features/plans/hookTypes.ts'
import type { Listener, Tls } from '../http/listener.ts'
import type { Handle } from '../http/routes/router.ts'
import type { Config } from '../lib/config.ts'
import type { FailedAttemptLimiter } from '../ops/limits/failedAttemptLimiter.ts'
import type { ConnectPeers } from '../relay/peers.ts'
import type { Store } from '../store/store.ts'

/** What a plugin adds to the server. `index.ts` lists them, and the entry points pass that list down. */
export type ServerPlugin = EventPlugin & {
  /** Mounted under /api. */
  routes?: readonly Routes[]
  /** Mounted at the root, for another protocol. They are not in the route table. */
  rootRoutes?: readonly ((deps: Deps<ServerPlugin>) => Hono)[]
  /** The paths that take only a token. A program that sends none is asked for it, and not for an Origin. */
  tokenPaths?: readonly string[]
  /** Of `gongni`, by name. It is given the whole list, which a plugin cannot import. */
  commands?: (plugins: readonly ServerPlugin[]) => Record<string, CliCommand>
  /** Started once the server listens, and closed when it stops. */
  jobs?: readonly ((deps: Deps, config: Config) => Job)[]
  /** Rows of 等我处理, for those who see all of a committee's plans. */
  tasks?: (store: Store, committee: CommitteeId) => Promise<ReadonlyMap<PlanId, Task>>
  /** Further sheets of a plan's workbook. */
  sheets?: (store: Store, plan: PlanId, viewer: Viewer) => Promise<SheetTable[]>
  /** The budgets that an adopted plan's files keep, or null for today's reading. */
  keptBudgets?: (store: Store, plan: PlanId) => Promise<KeptBudgets | null>
  download?: DownloadHook
  /** Makes the https listener beside the http one. The first plugin that has this hook does. */
  https?: (options: HttpsOptions) => Https
  /** Finds the other relays, if the database is one that they can share. The first plugin that has this hook does. */
  peers?: (config: Config, store: Store, log: Logger) => Promise<ConnectPeers | undefined>
}

/** `guesses` counts the wrong secrets of all kinds of link together. */
export type Routes = (handle: Handle, deps: Deps<ServerPlugin>, guesses: FailedAttemptLimiter) => void

export type CliCommand = {
  usage: string[]
  summary: string
  /** Its module is loaded only when it runs. The result is the exit code. */
  load: () => Promise<(args: readonly string[]) => number | Promise<number>>
}

export type Job = { start: () => void; close: () => Promise<void> }

/** A file that is too large to hold is sent as `chunks`. */
export type DownloadedFile = ExportedFile & { chunks?: AsyncIterator<Uint8Array> }

/** Resolves to undefined for a request that is not this plugin's, and to null if there is no such file. */
export type DownloadHook = (
  deps: Deps,
  download: Download,
  viewer: () => Promise<Viewer>,
) => Promise<DownloadedFile | null | undefined>

export type HttpsOptions = {
  data: string
  /** The main one first. */
  httpOrigins: () => readonly string[]
  addListener: (tls: Tls) => Pick<Listener, 'listen' | 'close' | 'disconnectOtherComputers' | 'setTls'>
  now: () => number
  onFault: (cause: unknown) => void
}
