import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync } from 'node:fs'
import { delimiter, parse } from 'node:path'
import { isatty } from 'node:tty'

/** An opener that fails does so at once. One that is still running after this is the browser itself. */
const START_MS = 3_000

/** The commands to try, in order. `BROWSER` is a list like `PATH`, and `%s` in an entry stands for the address. */
function openers(url: string, env: NodeJS.ProcessEnv): string[][] {
  const system = process.platform === 'darwin' ? ['open'] : ['xdg-open']
  if (!env['BROWSER'])
    return [
      [...(process.platform === 'win32' ? ['rundll32.exe', 'url.dll,FileProtocolHandler'] : system), url],
    ]
  return env['BROWSER'].split(delimiter).map((entry) => {
    const words = existsSync(entry) ? [entry] : entry.trim().split(/\s+/)
    return entry.includes('%s') ? words.map((word) => word.replaceAll('%s', () => url)) : [...words, url]
  })
}

async function run([command = '', ...args]: readonly string[]): Promise<boolean> {
  const started = AbortSignal.timeout(START_MS)
  try {
    // Windows would not let an old version's folder be deleted while the browser works in it.
    const child = spawn(command, args, { cwd: parse(process.execPath).root, detached: true, stdio: 'ignore' })
    const [code] = await once(child, 'exit', { signal: started }).finally(() => child.unref())
    return code === 0
  } catch {
    return started.aborted
  }
}

/** Opens an address in `BROWSER` or the default browser, which outlives this process. False if none opened it. */
export async function openBrowser(url: string, env: NodeJS.ProcessEnv): Promise<boolean> {
  for (const command of openers(url, env)) if (await run(command)) return true
  return false
}

/** Whether a person is at the terminal, and so expects a browser to open. */
export const isAttended = (env: NodeJS.ProcessEnv): boolean => isatty(0) && isatty(1) && !env['CI']
