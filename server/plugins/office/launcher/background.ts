/** The server as the launcher starts it: without a window, and with the settings listener. It tells its parent how the start went. */
import { subscribe } from 'node:diagnostics_channel'
import type { Socket } from 'node:net'
import { networkInterfaces } from 'node:os'
import { Hono } from 'hono'
import { Listener } from '../../../http/listener.ts'
import { readConfig } from '../../../lib/config.ts'
import { loadEnvFile } from '../../../lib/envFile.ts'
import { errorCode, failureCode } from '../../../lib/errors.ts'
import { restart } from '../../../lib/restart.ts'
import { type Network, startServer } from '../../../startServer.ts'
import { PLUGINS } from '../../index.ts'
import { prepareFolder } from '../../../store/backup/prepareFolder.ts'
import { setDatabaseAside } from '../../../store/backup/swap.ts'
import { openStore } from '../../../store/open.ts'
import { lockForServer } from '../../../store/sqlite/folderLock.ts'
import { Autostart } from './autostart.ts'
import { applyUserFolder, ownInstallation } from './environment.ts'
import { type StartFailure, startFailure, type LaunchStep } from './failures.ts'
import { OfficeHttps } from './officeHttps.ts'
import { OfficeNetwork } from './officeNetwork.ts'
import { requireOwnAccount } from './ownAccount.ts'
import { openBrowser } from '../../../lib/openBrowser.ts'
import { announce, handOver, settingsUrl, takeAccess, withdraw } from './running.ts'
import { settingsActions } from './settingsActions.ts'
import { makeSettingsApp } from './settingsApp.ts'
import { StoredSettings } from './storedSettings.ts'

const data = applyUserFolder(process.env)

/** The launcher's window may have been closed meanwhile. */
const report = (message: StartFailure | 'started'): Promise<unknown> =>
  new Promise((resolve) => (process.send === undefined ? resolve(null) : process.send(message, resolve)))

/** Runs one step of the start, or reports its failure and exits. */
async function attempt<T>(step: LaunchStep, work: () => T | Promise<T>, port?: number): Promise<T> {
  try {
    return await work()
  } catch (cause) {
    console.error(cause)
    await report(startFailure(step, cause, data, port))
    return process.exit(1)
  }
}

/** One server on SQLite. The settings page decides where it listens. */
async function launcherConfig({ values }: StoredSettings): Promise<Network['config']> {
  await loadEnvFile(process.env)
  const config = readConfig(process.env, process.argv.slice(2))
  const chosenBackupDir = values.backupFolder
  return { ...config, chosenBackupDir, databaseUrl: null, redisUrl: null, tlsCert: null, tlsKey: null }
}

/** There is no shell to restore from, so a database that cannot be served makes way for the first-run page. */
async function prepareData(): Promise<void> {
  await prepareFolder(data, { isLocked: true }).catch(async (cause: unknown) => {
    // SQLite's own verdict: data that only fails the checks before an upgrade stays in place.
    const isUnreadable = errorCode(cause) === 'ERR_SQLITE_ERROR' && failureCode(cause) === 'DAMAGED'
    if (errorCode(cause) !== 'THIN_BACKUP' && !isUnreadable) throw cause
    console.error(cause)
    await setDatabaseAside(data, Date.now())
  })
}

async function start(): Promise<void> {
  const settings = new StoredSettings(data)
  const config = await attempt('config', () => launcherConfig(settings))
  const unlock = await attempt('folder', () => lockForServer(data))
  await attempt('backup', prepareData)
  const store = openStore(data, { limits: config })

  const access = takeAccess(process.env)
  const network: Network = { config, port: config.port, lan: [] }
  const release = (): void => {
    withdraw(data)
    unlock()
  }
  const startAgain = (): void => {
    listener.close()
    restart(network.port, { env: { ...process.env, ...handOver(access) }, isDetached: true })
  }
  const server = await startServer({ store, unlock: release }, network, PLUGINS, startAgain, {
    openSettings: () => openBrowser(settingsUrl(access), process.env),
  })
  const { deps, dist, restorer, stop } = server
  const { fault } = deps.ops
  if (deps.https === undefined) throw new Error('the office plugin is not in the list')
  const https = new OfficeHttps({ https: deps.https, network, settings, onFault: fault })
  const office = new OfficeNetwork({
    network,
    listener: server.addListener(null),
    settings,
    interfaces: networkInterfaces,
    onChange: () => https.follow().then(() => store.meta.setAddress(deps.url())),
    onFault: fault,
  })
  // Hears of both the http and the https listener.
  subscribe('net.server.socket', (event) =>
    office.noteConnection((event as { socket: Socket }).socket, deps.now()),
  )
  await attempt('listen', () => office.start(), config.port)

  const installation = ownInstallation()
  const autostart = new Autostart(installation.folder, process.env)
  const [startToken] = await Promise.all([server.begin(), autostart.load().catch(fault)])
  const localUrl = `http://127.0.0.1:${network.port}`
  const actions = settingsActions({
    deps,
    installation,
    data,
    localUrl,
    startToken,
    settings,
    office,
    https,
    autostart,
    restorer,
    stop,
  })
  const app = new Hono().use(requireOwnAccount).route('/', makeSettingsApp(access, actions, dist, fault))
  const listener = new Listener(app.fetch, null)
  access.port = await listener.listen('127.0.0.1', access.port)
  await attempt('folder', () => announce(data, access))
}

await attempt('other', start)
await report('started')
