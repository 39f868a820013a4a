import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { parse } from 'node:path'
import { isatty } from 'node:tty'
import type { Environment } from './environment.ts'

function opener(env: Environment): [string, ...string[]] {
  if (env['BROWSER']) return [env['BROWSER']]
  if (process.platform === 'win32') return ['rundll32.exe', 'url.dll,FileProtocolHandler']
  return [process.platform === 'darwin' ? 'open' : 'xdg-open']
}

/** Opens an address in `BROWSER` or the default browser, which outlives this process. False if there is none. */
export async function openBrowser(url: string, env: Environment): Promise<boolean> {
  const [command, ...args] = opener(env)
  try {
    // Windows would not let an old version's folder be deleted while the browser works in it.
    const child = spawn(command, [...args, url], {
      cwd: parse(process.execPath).root,
      detached: true,
      stdio: 'ignore',
    })
    child.unref()
    await once(child, 'spawn')
    return true
  } catch {
    return false
  }
}

/** Whether a person is at the terminal, and so expects a browser to open. */
export const isAttended = (env: Environment): boolean => isatty(0) && isatty(1) && !env['CI']
