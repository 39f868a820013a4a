import { spawnSync } from 'node:child_process'
import { mkdtempSync, rmSync, statSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, join } from 'node:path'
import { setTimeout as delay } from 'node:timers/promises'
import { buildDownloads, isTarget } from '../../server/plugins/office/download/archives.ts'
import { DOWNLOAD_TARGETS } from '../../server/plugins/office/download/nodePackage.ts'
import { LinuxDesktop, openedBy, stopServer } from '../harness/desktop.ts'
import { Server } from '../harness/relayProcess.ts'
import { spread } from './figures.ts'
import { isQuick, sized } from './quick.ts'

const seconds = (since: number): number => (performance.now() - since) / 1000

/** Memory is read once the start's jobs, such as the daily backup, are done. */
const IDLE_MS = 30_000

/** The resident memory of the processes that run this binary. */
function residentMegabytes(binary: string): number {
  const lines = spawnSync('ps', ['-eo', 'rss=,args='], { encoding: 'utf8' }).stdout.split('\n')
  const kilobytes = lines.filter((line) => line.includes(binary)).map((line) => Number.parseInt(line))
  return (kilobytes.reduce((sum, one) => sum + one, 0) * 1024) / 1e6
}

/** The archives' sizes; on Linux also the time from a double-click to the first page, and the memory when idle. */
async function download(): Promise<void> {
  const desktop = new LinuxDesktop()
  try {
    const archives = await buildDownloads({
      targets: Object.keys(DOWNLOAD_TARGETS).filter(isTarget),
      out: desktop.home,
    })
    for (const archive of archives)
      console.log(`${basename(archive)}: ${(statSync(archive).size / 1e6).toFixed(1)} MB (aim: under 70)`)
    const own = archives.find((archive) => archive.endsWith(`${process.platform}-${process.arch}.tar.gz`))
    if (own === undefined) return
    spawnSync('tar', ['-xzf', own], { cwd: desktop.home })
    const folder = own.slice(0, -'.tar.gz'.length)
    const times: number[] = []
    for (let run = 0; run < 7; run++) {
      await stopServer(desktop.data)
      // The first run starts on an empty folder, the others on a committee.
      if (run === 1) {
        rmSync(desktop.data, { recursive: true })
        await desktop.run(join(folder, 'gongni'), 'sample')
      }
      const from = performance.now()
      await (await fetch(openedBy(await desktop.run(join(folder, '启动共拟.sh'))))).text()
      times.push(seconds(from))
    }
    console.log(
      `launcher to first page: first ${times[0]?.toFixed(2)} s, ${spread(times, 's')} (aim: under 3)`,
    )
    await delay(IDLE_MS)
    const memory = residentMegabytes(join(folder, 'app/node'))
    console.log(`the launcher's server when idle: ${memory.toFixed(0)} MB (aim: under 150)`)
  } finally {
    await desktop.remove()
  }
}

async function serverStart(): Promise<void> {
  const times: number[] = []
  for (let run = 0; run < sized(7, 1); run++) {
    const from = performance.now()
    const server = await new Server().start()
    const page = await fetch(server.url)
    await page.text()
    times.push(seconds(from) * 1000)
    await server.remove()
  }
  console.log(`server start to first page: ${spread(times, 'ms')}`)
}

function install(): void {
  const folder = mkdtempSync(join(tmpdir(), 'gongni-clone-'))
  const root = join(import.meta.dirname, '../..')
  spawnSync('git', ['clone', '-q', root, folder])
  const from = performance.now()
  const { status } = spawnSync('npm', ['ci', '--no-audit', '--no-fund', '--loglevel=error'], { cwd: folder })
  const took = seconds(from)
  const size = spawnSync('du', ['-sm', join(folder, 'node_modules')])
    .stdout.toString()
    .split('\t')[0]
  console.log(status === 0 ? `npm ci in a fresh clone: ${took.toFixed(1)} s, ${size} MB` : 'npm ci failed')
  rmSync(folder, { recursive: true, force: true })
}

/** The download, server start to first page, and `npm ci` in a fresh clone. */
export async function start(): Promise<void> {
  // The other two fetch packages and build the client.
  if (isQuick) return serverStart()
  await download()
  await serverStart()
  install()
}
