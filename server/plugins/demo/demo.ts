/**
 * `gongni demo`: a temporary committee on three free ports of loopback. It reads no settings, and removes its data when it
 * ends. Only the app's own files stay in the browser's cache. It opens its address in a terminal, or with `--open`.
 */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { parseArgs } from 'node:util'
import { isAttended, openBrowser } from '../../lib/openBrowser.ts'
import { Config } from '../../lib/config.ts'
import { exitWith } from '../../lib/errors.ts'
import { terminalLanguage, tr } from '../../lib/locale.ts'
import { printLine } from '../../lib/log/output.ts'
import { type Network, startServer } from '../../startServer.ts'
import { openStore } from '../../store/open.ts'
import type { ServerPlugin } from '../types.ts'
import { Device, listenOnLoopback, onlyAt } from './device.ts'
import { demoRoutes } from './routes.ts'
import { isLanguage, type DemoLanguage, DEMO_WORDS } from './words.ts'

/** A double-clicked demo may have no terminal, so it ends this long after its page was closed. */
const IDLE_MS = 15 * 60_000

function readFlags(args: readonly string[]): { language: DemoLanguage; opens: boolean } | null {
  try {
    const options = { lang: { type: 'string' }, open: { type: 'boolean' } } as const
    const { lang, open } = parseArgs({ args: [...args], options }).values
    const language = lang ?? terminalLanguage(process.env, process.platform)
    return isLanguage(language) ? { language, opens: open ?? isAttended(process.env) } : null
  } catch {
    return null
  }
}

export async function runDemo(args: readonly string[], plugins: readonly ServerPlugin[]): Promise<number> {
  const flags = readFlags(args)
  if (flags === null) {
    console.error(`${tr('用法：', 'Usage: ')}gongni demo [--lang zh|en] [--open]`)
    return 2
  }
  const data = mkdtempSync(join(tmpdir(), 'gongni-demo-'))
  const removeData = (): void => rmSync(data, { recursive: true, force: true, maxRetries: 5 })
  process.on('exit', removeData)
  const config = Config.parse({ data, backupKeep: 0, drives: data, logLevel: 'error' })
  const network: Network = { config, port: 0, lan: [] }
  const devices: Device[] = []
  const server = await startServer(
    { store: openStore(data), unlock: removeData },
    network,
    plugins,
    () => undefined,
    {
      origins: () => devices.map(({ origin }) => origin),
      restorer: undefined,
    },
  )
  if (server.dist === null)
    exitWith(tr('请先运行 npm run build。', 'The client is not built: run `npm run build`.'))

  const idle = setTimeout(server.stop, IDLE_MS)
  const routes = await demoRoutes(server, devices, flags.language, () => idle.refresh())
  const url: string = await listenOnLoopback(server.addListener(null, () => onlyAt(() => url, routes.fetch)))
  devices.push(await new Device(server, url).listen(), await new Device(server, url).listen())
  network.port = Number(new URL(devices[0]?.origin ?? url).port)
  await server.begin()

  printLine(`${DEMO_WORDS[flags.language].started}\n共拟 Gongni: ${url}`)
  if (flags.opens) await openBrowser(url, process.env)
  return 0
}
