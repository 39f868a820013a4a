import { execFileSync } from 'node:child_process'
import { readFileSync } from 'node:fs'

const run = (command: string, ...args: string[]): string =>
  execFileSync(command, args, { encoding: 'latin1', timeout: 3_000, windowsHide: true, stdio: 'pipe' })

/** Columns are matched by position, because Windows translates the headings. */
const TABLES: Partial<Record<NodeJS.Platform, { read: () => string; route: RegExp }>> = {
  linux: {
    read: () => readFileSync('/proc/net/route', 'latin1'),
    route: /^(\S+)\t0{8}\t\w+\t\w+\t\d+\t\d+\t(\d+)\t0{8}/gmu,
  },
  win32: {
    read: () => run('route', 'print', '-4'),
    route: /^ *0\.0\.0\.0 +0\.0\.0\.0 +\S+ +(\d+(?:\.\d+){3}) +(\d+)\s*$/gmu,
  },
  darwin: { read: () => run('/sbin/route', '-n', 'get', 'default'), route: /interface: (\S+)/gu },
}

/** The name (on Windows, the address) of the adapter with the best default route, or null if that is unknown. */
export function defaultRoute(platform = process.platform, table?: string): string | null {
  const source = TABLES[platform]
  if (source === undefined) return null
  try {
    const routes = [...(table ?? source.read()).matchAll(source.route)]
    return routes.toSorted((a, b) => Number(a[2]) - Number(b[2]))[0]?.[1] ?? null
  } catch {
    // Adapters are then ranked by name and address alone.
    return null
  }
}
