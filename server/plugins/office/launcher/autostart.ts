/** Starting at login. The system's own entry is the only record of it, and the system can switch that off too. */
import { execFile } from 'node:child_process'
import { mkdir, readFile, rm, writeFile } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import { promisify } from 'node:util'
import { type Environment, userFolder } from './environment.ts'
import { START_NAME } from './names.ts'

type Entry = {
  exists: () => Promise<boolean>
  /** In the system's list of startup programs. */
  isDisabled: () => Promise<boolean>
  /** Points an existing entry at this copy, and changes nothing else. */
  repoint: () => Promise<unknown>
  enable: () => Promise<unknown>
  remove: () => Promise<unknown>
}

const RUN_KEY = String.raw`HKCU\Software\Microsoft\Windows\CurrentVersion\Run`
/** Task Manager's switch: a binary value whose first byte is odd while the entry is disabled. */
const APPROVED_KEY = String.raw`HKCU\Software\Microsoft\Windows\CurrentVersion\Explorer\StartupApproved\Run`

const reg = (verb: string, key: string, ...rest: string[]): Promise<{ stdout: string }> =>
  promisify(execFile)('reg.exe', [verb, key, '/v', 'Gongni', ...rest], { windowsHide: true })

/** Null if there is no such value. */
const query = (key: string): Promise<string | null> =>
  reg('query', key).then(
    ({ stdout }) => stdout,
    () => null,
  )

async function removeValue(key: string): Promise<void> {
  if ((await query(key)) !== null) await reg('delete', key, '/f')
}

/** The registry takes any path, whereas a script in the Startup folder would depend on the code page. */
function windowsEntry(folder: string): Entry {
  const write = (): Promise<unknown> =>
    reg('add', RUN_KEY, '/d', `"${join(folder, `${START_NAME}.cmd`)}" --quiet`, '/f')
  return {
    exists: async () => (await query(RUN_KEY)) !== null,
    isDisabled: async () => /REG_BINARY\s+[\da-f][13579bdf]/i.test((await query(APPROVED_KEY)) ?? ''),
    repoint: write,
    enable: () => write().then(() => removeValue(APPROVED_KEY)),
    remove: () => Promise.all([RUN_KEY, APPROVED_KEY].map(removeValue)),
  }
}

/** An argument of `Exec`, escaped as a quoted word and then as a string (Desktop Entry Specification). */
const execArgument = (text: string): string =>
  `"${text.replaceAll(/["`$\\]/g, '\\$&')}"`.replaceAll('\\', '\\\\').replaceAll('%', '%%')

const DISABLED_DESKTOP_ENTRY = /^(Hidden\s*=\s*true|X-\w+-Autostart-enabled\s*=\s*false)\s*$/im

function desktopEntry(folder: string, env: Environment): Entry {
  const file = join(userFolder(env['XDG_CONFIG_HOME'], '.config'), 'autostart', 'gongni.desktop')
  const exec = `Exec=/bin/sh ${execArgument(join(folder, `${START_NAME}.sh`))} --quiet`
  const read = (): Promise<string> => readFile(file, 'utf8').catch(() => '')
  return {
    exists: async () => (await read()) !== '',
    isDisabled: async () => DISABLED_DESKTOP_ENTRY.test(await read()),
    repoint: async () =>
      writeFile(
        file,
        (await read()).replace(/^Exec\s*=.*/m, () => exec),
      ),
    enable: async () => {
      await mkdir(dirname(file), { recursive: true })
      await writeFile(file, `[Desktop Entry]\nType=Application\nName=共拟\n${exec}\nTerminal=false\n`)
    },
    remove: () => rm(file, { force: true }),
  }
}

export class Autostart {
  private readonly entry: Entry | null

  /** `folder` holds the launcher. */
  constructor(folder: string, env: Environment) {
    const { platform } = process
    this.entry =
      platform === 'win32' ? windowsEntry(folder) : platform === 'linux' ? desktopEntry(folder, env) : null
  }

  /** Null where it is not supported. */
  async isOn(): Promise<boolean | null> {
    return this.entry && (await this.entry.exists()) && !(await this.entry.isDisabled())
  }

  /** Points the entry at this copy, which may be an upgrade in another folder. A disabled entry stays so. */
  async load(): Promise<void> {
    if (await this.entry?.exists()) await this.entry?.repoint()
  }

  async set(isOn: boolean): Promise<void> {
    await (isOn ? this.entry?.enable() : this.entry?.remove())
  }
}
