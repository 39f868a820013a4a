/**
 * What a double-click runs. Starts the server in the background unless it is running, and opens the browser: on the
 * settings page with `--settings`, and with `--quiet` only if the data is missing.
 */
import { fork } from 'node:child_process'
import { closeSync, existsSync, mkdtempSync, openSync, statSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as delay } from 'node:timers/promises'
import { pathToFileURL } from 'node:url'
import { html } from 'hono/html'
import { renameWithRetry } from '../../../store/backup/disk.ts'
import { lockForServer } from '../../../store/sqlite/folderLock.ts'
import { applyUserFolder, configFile, ownInstallation, replaces } from './environment.ts'
import { type StartFailure, startFailure } from './failures.ts'
import { openBrowser } from '../../../lib/openBrowser.ts'
import { findRunning, type Running } from './running.ts'

/** How long another launcher's server may take to come up, or an earlier version to stop. */
const LOCK_WAIT_MS = 60_000
const RETRY_MS = 300
const MAX_LOG_BYTES = 5 * 1024 * 1024
const CONFIG =
  '\uFEFF# 共拟使用的端口。被其他程序占用时，把 8440 改成别的数字（如 8450），保存后重新启动共拟。\r\nGONGNI_PORT=8440\r\n'

const data = applyUserFolder(process.env)
const logFile = join(data, 'gongni.log')
const unexplained = (): StartFailure => startFailure('other', `详情见 ${logFile}`, data)

/** Prepares the data folder, and returns the log's descriptor. Throws while a server holds the folder. */
async function openLog(): Promise<number> {
  // Only a probe, which is much cheaper than starting a server that fails.
  lockForServer(data)()
  if (!existsSync(configFile(data))) writeFileSync(configFile(data), CONFIG)
  if (existsSync(logFile) && statSync(logFile).size > MAX_LOG_BYTES)
    await renameWithRetry(logFile, `${logFile}.old`)
  return openSync(logFile, 'a', 0o600)
}

/** Detached, so that closing or clicking in the launcher's window does not affect it. */
async function startBackground(): Promise<StartFailure | 'started'> {
  let log: number
  try {
    log = await openLog()
  } catch (cause) {
    return startFailure('folder', cause, data)
  }
  const child = fork(new URL('./background.ts', import.meta.url), {
    cwd: data,
    detached: true,
    stdio: ['ignore', log, log, 'ipc'],
  })
  closeSync(log)
  const outcome = await new Promise<StartFailure | 'started'>((resolve) => {
    child.once('message', resolve)
    child.once('error', (cause) => resolve(startFailure('other', cause, data)))
    child.once('close', () => resolve(unexplained()))
  })
  if (child.connected) child.disconnect()
  child.unref()
  return outcome
}

async function findOrStart(): Promise<Running | StartFailure> {
  const own = ownInstallation()
  const deadline = performance.now() + LOCK_WAIT_MS
  for (;;) {
    const running = await findRunning(data)
    if (running !== null && !replaces(own, running.installation)) return running
    await running?.stop()
    const outcome = await startBackground()
    if (outcome === 'started') return (await findRunning(data)) ?? unexplained()
    if (!outcome.isLocked || performance.now() > deadline) return outcome
    await delay(RETRY_MS)
  }
}

/** The launcher's script keeps its window open. A Linux desktop may run it without one, so the browser shows the sentence. */
async function showFailure(sentence: string): Promise<void> {
  console.error(sentence)
  process.exitCode = 1
  if (process.stderr.isTTY || process.platform === 'win32') return
  try {
    const page = join(mkdtempSync(join(tmpdir(), 'gongni-')), 'gongni.html')
    const markup = await html`<!doctype html><meta charset="utf-8" /><title>共拟</title>
      <h2>${sentence}</h2>`
    writeFileSync(page, String(markup))
    await openBrowser(pathToFileURL(page).href, process.env)
  } catch {
    // The disk is full, and the sentence has been printed.
  }
}

const isQuiet = process.argv.includes('--quiet')
console.log('正在启动共拟，请稍候…')
const found = await findOrStart()
if ('sentence' in found) await showFailure(found.sentence)
else if (!isQuiet || found.isDataMissing === true) {
  const url = process.argv.includes('--settings') ? found.settingsUrl : found.home
  if (await openBrowser(url, process.env)) console.log(`共拟已在浏览器里打开：${url}`)
  else await showFailure(`共拟已经启动，但没能打开浏览器，请在浏览器里输入 ${url}`)
}
