/** Wires the parts of a server around an open store, for `gongni serve`, the demo and the launcher. */
import { once } from 'node:events'
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import type { Deps } from './features/deps.ts'
import { UnusedFiles } from './features/erasure/unusedFiles.ts'
import { receiveMoves } from './features/move/arrival.ts'
import { retireOfficeCredentials } from './features/move/officeCredentials.ts'
import { Restorer } from './features/recovery/restorer.ts'
import { makeApp } from './http/app.ts'
import { Listener, type Tls } from './http/listener.ts'
import { allowedOrigins, publicUrl } from './lib/addresses.ts'
import type { Config } from './lib/config.ts'
import { exitAfterOutput } from './lib/log/output.ts'
import { startIdleGc } from './ops/idleGc.ts'
import { makeOps } from './ops/ops.ts'
import type { ServerPlugin } from './plugins/types.ts'
import { Relay } from './relay/relay.ts'
import { handleUpgrades, makeSocketServer } from './relay/transport/upgrade.ts'
import { connect } from './relay/transport/webSocket.ts'
import { systemDrives } from './store/backup/findBackups.ts'
import { LogCompactor } from './store/compaction/compactor.ts'
import type { Store } from './store/store.ts'

/** How long stopping may take altogether, milliseconds. */
const STOP_MS = 4_500
/** How often the writers' last sync times are saved. Other relays see only the saved ones. */
const SYNC_TIMES_FLUSH_MS = { single: 60_000, cluster: 2_000 }
/** A starting relay keeps the chair's links that the others have just printed. */
const SHARED_START_LINK_MS = 3_600_000
/** How long a client may take to answer the close of its socket when the server stops, milliseconds. */
const GOODBYE_MS = 1_000
/** Lets the answer to a restore leave before the process is replaced. */
const RESTART_DELAY_MS = 300

/** Where the server is reached. Read on every request, so whoever owns it may change it. */
export type Network = {
  config: Config & { chosenBackupDir?: string | null }
  port: number
  lan: readonly string[]
}

export type OpenStore = { store: Store; unlock: () => void }

/** Answers a listener's requests and upgrades. */
export type AppFetch = (request: Request, env: object) => Response | Promise<Response>

export type RunningServer = {
  deps: Deps
  /** The folder of the built client, if there is one. */
  dist: string | null
  /** A new listener for the pages, the API and the sockets. `wrap` goes around the app. `stop` closes it. */
  addListener: (tls: Tls | null, wrap?: (app: AppFetch) => AppFetch) => Listener
  restorer: Restorer
  /** Call once it listens. Starts the background jobs, and returns the start link's secret if no committee exists. */
  begin: () => Promise<string | null>
  /** Commits what has arrived and ends the process (RULES O2). Signals call it too. */
  stop: () => void
}

/** Resolves when every socket is closed, by its peer's answer or after GOODBYE_MS. */
function whenClosed(clients: ReturnType<typeof makeSocketServer>['clients']): Promise<void> {
  const timer = setTimeout(() => {
    for (const socket of clients) socket.terminate()
  }, GOODBYE_MS)
  return Promise.all([...clients].map((socket) => once(socket, 'close'))).then(() => clearTimeout(timer))
}

export async function startServer(
  { store, unlock }: OpenStore,
  network: Network,
  plugins: readonly ServerPlugin[],
  /** Starts the program again after a restore. The server has closed by then. */
  restart: () => void,
  overrides: Partial<Deps<ServerPlugin>> = {},
): Promise<RunningServer> {
  const { config } = network
  const { now } = Date
  const ops = makeOps(store, config, now)
  const { fault, backups } = ops
  store.texts.onFault = fault
  // A crash may have left erased data in the WAL (RULES J5).
  await store.maintenance.checkpoint().catch(fault)
  const compactor = new LogCompactor(store, fault)
  store.versions.onPending = (plan) => compactor.materialize(plan)
  for (const plan of await store.versions.pendingPlans()) compactor.materialize(plan)
  // Before the epoch is read, because an arrival begins one. On a full disk the data can be read all the same.
  const firstUrl = publicUrl(config, network.port, network.lan)
  await receiveMoves(store, firstUrl).catch(fault)
  await retireOfficeCredentials(store, firstUrl, now()).catch(fault)
  const epoch = await store.meta.epoch()
  const connectPeers = await plugins.find(({ peers }) => peers)?.peers?.(config, store, ops.log)
  const relay = new Relay({
    connectPeers,
    store: ops.metrics.instrument(store.forRelay),
    compactor,
    epoch,
    now,
    limits: config,
    metrics: ops.relayMetrics,
    onSeen: (plan, user) => store.syncTimes.touch(plan, user, now()),
    onFault: fault,
  })
  const syncTimer = setInterval(
    () => store.syncTimes.flush().catch(fault),
    SYNC_TIMES_FLUSH_MS[connectPeers ? 'cluster' : 'single'],
  ).unref()
  const stopSweeping = new UnusedFiles(store).start(ops.clock, now, fault)
  ops.metrics.watch(relay)
  startIdleGc(relay.connections)

  const httpOrigins = (): string[] => allowedOrigins(network.config, network.port, network.lan)
  const https = plugins
    .find((plugin) => plugin.https)
    ?.https?.({
      data: config.data,
      httpOrigins,
      addListener: (tls) => addListener(tls),
      now,
      onFault: fault,
    })
  const restorer = new Restorer({
    data: config.data,
    copyFolder: () => backups.directory,
    isChosen: Boolean(config.chosenBackupDir),
    drives: config.drives ?? systemDrives(),
    now,
    whileStopped: (work) => whileStopped(work),
    onFault: fault,
  })
  const deps: Deps<ServerPlugin> = {
    store,
    plugins,
    relay,
    ops,
    epoch,
    now,
    url: () => publicUrl(network.config, network.port, network.lan),
    origins: () => [...httpOrigins(), ...(https?.addresses() ?? []).map((pair) => pair.https)],
    https,
    restorer: config.databaseUrl === null ? restorer : undefined,
    trustedProxies: config.trustedProxies,
    icp: config.icp ?? undefined,
    robotOrigins: config.robotOrigins,
    proxy: config.proxy,
    ...overrides,
  }
  const jobs = [backups, ...plugins.flatMap((plugin) => plugin.jobs ?? []).map((make) => make(deps, config))]
  const built = join(import.meta.dirname, '..', 'dist')
  const dist = existsSync(join(built, 'index.html')) ? built : null
  const app = makeApp(deps, dist)
  const sockets = makeSocketServer()
  const listeners: Listener[] = []

  const addListener: RunningServer['addListener'] = (tls, wrap) => {
    const fetch: AppFetch = wrap?.(app.fetch) ?? app.fetch
    const listener = new Listener(fetch, tls)
    handleUpgrades({
      server: listener.server,
      sockets,
      fetch,
      onSocket: (socket, stream, as) => void connect(socket, stream, as, relay).catch(fault),
      onFault: fault,
    })
    // Failures to listen go to the caller; later ones, such as a failed accept, must not end the process.
    listener.server.once('listening', () => listener.server.on('error', fault))
    listeners.push(listener)
    return listener
  }

  const begin = async (): Promise<string | null> => {
    const startToken = (await store.committees.exist())
      ? null
      : await store.startLinks.create(now(), connectPeers ? SHARED_START_LINK_MS : 0)
    try {
      await store.meta.setAddress(deps.url())
      // An upgraded or imported installation may have none yet.
      await store.meta.ensureSigningKey()
    } catch (cause) {
      // A full disk: what is there can be read all the same.
      fault(cause)
    }
    ops.log.info({ port: network.port, schema: await store.maintenance.schemaVersion() }, 'started')
    if (config.proxy?.ignored) ops.log.warn(`${config.proxy.ignored} is ignored: expected http://HOST:PORT`)
    for (const job of jobs) job.start()
    ops.clock.fault().catch(fault)
    // Node loads what makes requests with the first one: nobody shall wait for that.
    void app.request('/healthz')
    return startToken
  }

  const drain = async (): Promise<void> => {
    ops.log.info('stopping')
    for (const listener of listeners) listener.close()
    clearInterval(syncTimer)
    stopSweeping()
    compactor.close()
    restorer.discard()
    await relay
      .close()
      .then(() => Promise.all([...jobs.map((job) => job.close()), whenClosed(sockets.clients)]))
      .then(() => store.syncTimes.flush())
      .catch(fault)
    try {
      // The last chance to rescue its data.
      if (await store.maintenance.isReplaced())
        ops.log.error('the database was replaced; see backups/rescued-*')
      await store.maintenance.checkpoint()
    } catch (cause) {
      // A full disk: what is committed is in the write-ahead log, which the next start reads.
      fault(cause)
    }
    await store.maintenance.close()
  }

  let state: 'running' | 'restoring' | 'stopping' = 'running'
  const exit = (): Promise<never> => {
    process.off('exit', unlock)
    unlock()
    ops.log.info('stopped')
    return exitAfterOutput(0)
  }
  const stop = (): void => {
    const wasRunning = state === 'running'
    state = 'stopping'
    if (!wasRunning) return
    const overdue = setTimeout(() => {
      ops.log.error('stopped before all was drained')
      // Only at the exit, because the store may still be writing.
      process.once('exit', unlock)
      void exitAfterOutput(1)
    }, STOP_MS).unref()
    void drain().then(() => {
      clearTimeout(overdue)
      return exit()
    })
  }
  const startAgain = (): void => {
    if (state === 'stopping') return void exit()
    for (const listener of listeners) listener.disconnectAll()
    unlock()
    return restart()
  }
  const whileStopped = async (work: () => Promise<unknown>): Promise<void> => {
    if (state !== 'running') throw new Error('the server is stopping')
    state = 'restoring'
    await drain()
      .then(work)
      .finally(() => setTimeout(startAgain, RESTART_DELAY_MS))
  }
  // SIGHUP is a closed terminal window; SIGBREAK is Ctrl+Break on Windows.
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP', 'SIGBREAK']) process.on(signal, stop)
  return { deps, dist, addListener, restorer, begin, stop }
}
