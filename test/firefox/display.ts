/** A virtual screen with a window manager and the fcitx5 pinyin input method. */
import { type ChildProcess, execFile, spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { expect, onTestFinished } from 'vitest'
import { tempFolder } from '../harness/tempFolder.ts'

const PROGRAMS = ['Xvfb', 'dbus-daemon', 'dbus-send', 'openbox', 'fcitx5', 'fcitx5-remote', 'xdotool']

export const hasFcitx =
  PROGRAMS.every((name) => existsSync(`/usr/bin/${name}`)) &&
  existsSync('/usr/share/fcitx5/addon/pinyin.conf')

const PROFILE = `[Groups/0]
Name=Default
Default Layout=us
DefaultIM=pinyin

[Groups/0/Items/0]
Name=keyboard-us

[Groups/0/Items/1]
Name=pinyin

[GroupOrder]
0=Default
`

export type Display = {
  /** What a program needs to use this screen and its input method. */
  env: Record<string, string>
  /** Presses keys as a keyboard does, so that they pass through the input method. `\n` is Enter. */
  type: (keys: string) => Promise<void>
  /** Presses one key, such as ctrl+z. */
  press: (key: string) => Promise<void>
  /** Waits until pinyin is on in the focused field. */
  ready: () => Promise<void>
}

async function firstLine({ stdout }: ChildProcess): Promise<string> {
  if (stdout === null) throw new Error('no output')
  return String(await once(stdout, 'data')).trim()
}

export async function startDisplay(): Promise<Display> {
  const home = tempFolder()
  const config = join(home, 'config')
  mkdirSync(join(config, 'fcitx5'), { recursive: true })
  writeFileSync(join(config, 'fcitx5/profile'), PROFILE)
  writeFileSync(join(config, 'fcitx5/config'), '[Behavior]\nActiveByDefault=True\n')
  const env: Record<string, string> = {
    PATH: '/usr/bin:/bin',
    HOME: home,
    XDG_CONFIG_HOME: config,
    LANG: 'C.UTF-8',
    GTK_IM_MODULE: 'fcitx',
    XMODIFIERS: '@im=fcitx',
    NO_AT_BRIDGE: '1',
  }
  const start = (program: string, ...args: string[]): ChildProcess => {
    const child = spawn(program, args, { env, stdio: ['ignore', 'pipe', 'ignore'] })
    const exited = once(child, 'exit')
    onTestFinished(async () => {
      // Openbox can hang on SIGTERM. The others need it to remove their sockets.
      child.kill(program === 'openbox' ? 'SIGKILL' : 'SIGTERM')
      await exited
    })
    return child
  }
  const run = async (program: string, ...args: string[]): Promise<string> =>
    (await promisify(execFile)(program, args, { env })).stdout.trim()

  env['DISPLAY'] =
    `:${await firstLine(start('Xvfb', '-displayfd', '1', '-noreset', '-screen', '0', '1440x1000x24'))}`
  env['DBUS_SESSION_BUS_ADDRESS'] = await firstLine(start('dbus-daemon', '--session', '--print-address'))
  start('openbox')
  // Cloud pinyin would send the keys to a web service.
  start('fcitx5', '--disable', 'cloudpinyin')
  // Asking fcitx5 itself this early would make the bus start another one.
  const listNames = ['--print-reply', '--dest=org.freedesktop.DBus', '/', 'org.freedesktop.DBus.ListNames']
  await expect.poll(() => run('dbus-send', ...listNames)).toContain('org.fcitx.Fcitx5')
  return {
    env,
    type: async (keys) => {
      await run('xdotool', 'type', '--delay', '80', keys.replaceAll('\n', '\r'))
    },
    press: async (key) => {
      // For 100 ms after a composition, an Enter counts as the input method's (client/lib/ime.ts).
      await run('xdotool', 'sleep', '0.2', 'key', key, 'sleep', '0.1')
    },
    ready: () => expect.poll(() => run('fcitx5-remote', '-n')).toBe('pinyin'),
  }
}
