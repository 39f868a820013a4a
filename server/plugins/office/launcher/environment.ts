/** Where the download keeps things. */
import { existsSync, readFileSync } from 'node:fs'
import { homedir } from 'node:os'
import { isAbsolute, join, resolve } from 'node:path'
import { Installation } from '#shared/plugins/office/settings.ts'

export type Environment = Record<string, string | undefined>

/** Holds the server's settings, like `.env`. Notepad opens this name with a double-click. */
export const configFile = (data: string): string => join(data, 'config.txt')

/** A variable that names a folder counts only if it is absolute, as in the XDG specification. */
export function userFolder(value: string | undefined, ...belowHome: string[]): string {
  return value !== undefined && isAbsolute(value) ? value : join(homedir(), ...belowHome)
}

/** Not the roaming profile on Windows, which a domain copies to and fro. */
const userDataFolder = (env: Environment): string =>
  process.platform === 'win32'
    ? join(userFolder(env['LOCALAPPDATA'], 'AppData', 'Local'), 'Gongni')
    : join(userFolder(env['XDG_DATA_HOME'], '.local', 'share'), 'gongni')

/** Points `env` at the user's data folder and its settings, unless it names others. Returns the folder. */
export function applyUserFolder(env: Environment): string {
  const data = resolve(env['GONGNI_DATA'] || userDataFolder(env))
  env['GONGNI_DATA'] = data
  env['GONGNI_ENV_FILE'] ??= existsSync(configFile(data)) ? configFile(data) : ''
  return data
}

/** This copy of the program. A checkout has no build time. */
export function ownInstallation(): Installation {
  const app = join(import.meta.dirname, '../../../..')
  const manifest: object = JSON.parse(readFileSync(join(app, 'package.json'), 'utf8'))
  return Installation.parse({ builtAt: 0, ...manifest, folder: join(app, '..') })
}

/** Whether a launcher stops the running server to start its own: it is newer, or the same one in another folder. */
export function replaces(own: Installation, running: Installation): boolean {
  const order =
    own.version.localeCompare(running.version, 'en', { numeric: true }) || own.builtAt - running.builtAt
  return order === 0 ? own.folder !== running.folder : order > 0
}
