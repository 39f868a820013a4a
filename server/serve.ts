/** `gongni serve`: reads the settings, listens, and prints the address and, while no committee exists, the chair's link. */
import { existsSync, readFileSync } from 'node:fs'
import { networkInterfaces } from 'node:os'
import { createSecureContext } from 'node:tls'
import type { ServerType } from '@hono/node-server'
import { banner, httpsBanner, missingDataBanner, movingBanner } from './banner.ts'
import type { Tls } from './http/listener.ts'
import { isAttended, openBrowser } from './lib/openBrowser.ts'
import { type Interfaces, lanAddresses } from './lib/addresses.ts'
import { type Config, readConfig } from './lib/config.ts'
import { errorCode, errorMessage, exitWith, orExit } from './lib/errors.ts'
import { bilingual } from './lib/locale.ts'
import { printLine } from './lib/log/output.ts'
import { restart } from './lib/restart.ts'
import { PLUGINS } from './plugins/index.ts'
import { type Network, type OpenStore, startServer } from './startServer.ts'
import { prepareFolder } from './store/backup/prepareFolder.ts'
import { preparePostgres } from './store/backup/preparePostgres.ts'
import { connectStore, openStore } from './store/open.ts'
import { databaseFile } from './store/sqlite/connection.ts'
import { lockForServer } from './store/sqlite/folderLock.ts'

/** Opens the server's store, or exits with one message. */
async function openServerStore(config: Config): Promise<OpenStore> {
  const { data, databaseUrl } = config
  if (databaseUrl === null) {
    const cannot = bilingual('数据文件夹无法使用', `The data folder ${data} cannot be used: `)
    const unlock = orExit(() => lockForServer(data), cannot)
    await prepareFolder(data, { isLocked: true }).catch((cause: unknown) => exitWith(cause, cannot))
    return { store: orExit(() => openStore(data, { limits: config }), cannot), unlock }
  }
  await preparePostgres(databaseUrl, data).catch(exitWith)
  const store = await connectStore(databaseUrl, config).catch(exitWith)
  if (existsSync(databaseFile(data)))
    printLine(
      bilingual(
        `已设置 DATABASE_URL，不使用 ${data} 里的数据；可用 gongni move 迁移`,
        `DATABASE_URL is set, so the data in ${data} is not used; gongni move copies it`,
      ),
    )
  return { store, unlock: () => undefined }
}

function readTls({ tlsCert, tlsKey }: Config): Tls | null {
  if (tlsCert === null || tlsKey === null) return null
  const files = { cert: readFileSync(tlsCert), key: readFileSync(tlsKey) }
  createSecureContext(files)
  return files
}

function cannotListen(cause: unknown, port: number, setting = 'GONGNI_PORT or --port'): string {
  const [zh, en] =
    errorCode(cause) === 'EADDRINUSE'
      ? [
          `端口 ${port} 已被占用，请用 ${setting.split(' ').at(-1)} 换一个`,
          `port ${port} is in use; set ${setting}`,
        ]
      : ['服务器无法启动', errorMessage(cause)]
  return bilingual(zh, `The server cannot listen: ${en}`)
}

export async function serve(
  args: readonly string[],
  interfaces: () => Interfaces = networkInterfaces,
): Promise<ServerType> {
  const config = orExit(() => readConfig(process.env, args))
  const network: Network = { config, port: config.port, lan: orExit(() => lanAddresses(config, interfaces)) }
  const server = await startServer(await openServerStore(config), network, PLUGINS, () =>
    restart(network.port, { env: process.env }),
  )
  const tls = orExit(() => readTls(config), bilingual('证书无法使用', 'The certificate cannot be used: '))
  const listener = server.addListener(tls)
  network.port = await listener
    .listen(config.host, config.port)
    .catch((cause: unknown) => exitWith(cannotListen(cause, config.port)))
  const { httpsPort } = config
  if (httpsPort !== null) {
    await server.deps.https
      ?.start(config.host, httpsPort)
      .catch((cause: unknown) => exitWith(cannotListen(cause, httpsPort, 'GONGNI_HTTPS_PORT')))
  }
  const { store, url } = server.deps
  const destinations = new Set((await store.moves.list('departure')).map(({ to }) => to))
  // After a planned move, the change of address is no accident.
  const hasArrived = (await store.moves.list('arrival')).some(({ to }) => to === new URL(url()).origin)
  const lastUrl = hasArrived ? null : await store.meta.address()
  const https = httpsPort === null ? '' : `${httpsBanner(server.deps.https?.offer() ?? null)}\n`
  const startToken = await server.begin()
  const { restorer } = server.deps
  if (startToken !== null && restorer?.hasEarlierData() === true)
    printLine(missingDataBanner((await restorer.list(undefined, false)).backups[0]?.file))
  for (const to of destinations) printLine(movingBanner(to))
  printLine(https + banner(config, network.port, network.lan, startToken, lastUrl))
  if (startToken !== null && process.env['npm_lifecycle_event'] === 'start' && isAttended(process.env))
    await openBrowser(`${url()}/start#${startToken}`, process.env)
  return listener.server
}
