/** A user account on which the launcher runs, and what a test needs to talk to its server. */
import { execFile } from 'node:child_process'
import { existsSync, mkdirSync, mkdtempSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as delay } from 'node:timers/promises'
import { findRunning } from '../../server/plugins/office/launcher/running.ts'
import {
  SETTINGS_API,
  type SettingsBody,
  type SettingsChange,
  SettingsResult,
  SettingsStatus,
} from '#shared/plugins/office/settings.ts'

export type Outcome = { code: number; output: string }

/** `folder` is a path of the test's own system, and `path` what the desktop's user sees. */
export type Stick = { folder: string; path: string }

export function moveStick(from: string | undefined, folder: string): void {
  mkdirSync(folder, { recursive: true })
  if (from !== undefined) renameSync(from, folder)
}

export type Desktop = {
  /** Where downloads are unpacked. Like `data`, it is a path of the test's own system. */
  home: string
  data: string
  /** The extensions of the launchers and of the `gongni` command. */
  suffix: { launcher: string; command: string }
  /** Runs a file in `home`, as the working folder. */
  run: (file: string, ...args: string[]) => Promise<Outcome>
  /** Plugs in an empty USB drive, or the one at this folder of another desktop. */
  plugIn: (from?: string) => Promise<Stick>
  /** The system's entry for starting at login. */
  loginEntry: () => Promise<string>
}

export const runFile = (
  file: string,
  args: string[],
  cwd: string,
  env: NodeJS.ProcessEnv,
): Promise<Outcome> =>
  new Promise((resolve) => {
    execFile(file, args, { cwd, env }, (error, stdout, stderr) =>
      resolve({ code: error === null ? 0 : Number(error.code), output: stdout + stderr }),
    )
  })

/** The address that a launcher opened. */
export function openedBy({ code, output }: Outcome): URL {
  const url = /http:\S+/.exec(output)?.[0]
  if (code !== 0 || url === undefined) throw new Error(`the launcher failed with ${code}: ${output}`)
  return new URL(url)
}

/** Stops the server on a data folder, if there is one, and waits until it has let go of it. */
export async function stopServer(data: string): Promise<void> {
  const running = await findRunning(data)
  if (running === null) return
  await running.stop()
  for (let tries = 0; existsSync(join(data, 'running.json')); tries++) {
    if (tries === 1_000) throw new Error('the server does not stop')
    await delay(20)
  }
}

/** It has an empty PATH, and a browser that only notes what it is given. */
export class LinuxDesktop implements Desktop {
  readonly home = mkdtempSync(join(tmpdir(), 'gongni-home-'))
  readonly data = join(this.home, '.local/share/gongni')
  readonly suffix = { launcher: '.sh', command: '' }
  readonly env: NodeJS.ProcessEnv = {
    HOME: this.home,
    TMPDIR: this.home,
    PATH: this.home,
    BROWSER: join(this.home, 'browser'),
    GONGNI_PORT: '0',
    GONGNI_DRIVES: join(this.home, 'media'),
  }

  constructor() {
    writeFileSync(join(this.home, 'opened'), '')
    writeFileSync(join(this.home, 'browser'), '#!/bin/sh\necho "$1" >> "$HOME/opened"\n', { mode: 0o755 })
  }

  run(file: string, ...args: string[]): Promise<Outcome> {
    return runFile(file, args, this.home, this.env)
  }

  async plugIn(from?: string): Promise<Stick> {
    const folder = join(this.home, 'media/chair/U盘')
    moveStick(from, folder)
    return { folder, path: folder }
  }

  /** What the browser has been given, oldest first. */
  opened(): string[] {
    return readFileSync(join(this.home, 'opened'), 'utf8').split('\n').slice(0, -1)
  }

  async loginEntry(): Promise<string> {
    const file = join(this.home, '.config/autostart/gongni.desktop')
    return existsSync(file) ? readFileSync(file, 'utf8') : ''
  }

  async remove(): Promise<void> {
    await stopServer(this.data)
    rmSync(this.home, { recursive: true, force: true })
  }
}

/** Calls the settings API as the page at this address does. */
export function settingsAt({ origin, hash }: URL) {
  const headers = { authorization: `Bearer ${hash.slice(1)}`, origin }
  const ask = async (path: string, init?: RequestInit) =>
    (await fetch(origin + SETTINGS_API + path, { ...init, headers })).json()
  return {
    status: async () => SettingsStatus.parse(await ask('')),
    change: async <Name extends SettingsChange>(name: Name, body: SettingsBody<Name>) =>
      SettingsResult.parse(await ask(`/${name}`, { method: 'POST', body: JSON.stringify(body) })),
  }
}
