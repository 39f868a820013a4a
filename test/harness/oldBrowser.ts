/** Simulates an old browser by deleting the built-ins and DOM APIs that MDN's compatibility data says it lacks. */
import { createRequire } from 'node:module'
import type { BrowserName, CompatData, Identifier } from '@mdn/browser-compat-data/types'
import type { BrowserContext } from 'playwright-core'
import { fetchRouted } from './browser.ts'

export const mdn = createRequire(import.meta.url)('@mdn/browser-compat-data') as CompatData

export type OldBrowser = { name: BrowserName; version: number }
export const OLD_BROWSERS: OldBrowser[] = [
  { name: 'chrome', version: 109 },
  { name: 'safari_ios', version: 16.4 },
]

export function lacks({ name, version }: OldBrowser, feature: Identifier | undefined): boolean {
  const support = feature?.__compat?.support[name]
  if (support === undefined) return false
  return ![support]
    .flat()
    .some(
      ({ version_added: added, flags, alternative_name: alias }) =>
        flags === undefined && alias === undefined && Number(String(added).replace('≤', '')) <= version,
    )
}

/** Pairs of a global's name and its member. */
const missingIn = (browser: OldBrowser): [string, string][] =>
  Object.entries({ ...mdn.api, ...mdn.javascript['builtins'] } as Record<string, Identifier>).flatMap(
    ([owner, feature]) => {
      // A new base interface may have taken over old members, as NodeRange has those of Range.
      const members = lacks(browser, feature)
        ? []
        : Object.keys(feature).filter((member) => lacks(browser, feature[member]))
      const missing = members.map((member): [string, string] => [owner, member.replace(/_static$/, '')])
      // MDN dates Iterator by its prototype; the global came with the constructor.
      if (lacks(browser, owner === 'Iterator' ? feature['Iterator'] : feature))
        missing.push(['globalThis', owner])
      return missing
    },
  )

/** Runs in the page and in workers, once each. */
function remove(missing: [string, string][]): void {
  if (Reflect.has(globalThis, 'isOldBrowser')) return
  Reflect.set(globalThis, 'isOldBrowser', true)
  const aliases: Record<string, unknown> = {
    TypedArray: Object.getPrototypeOf(Uint8Array),
    Window: globalThis,
  }
  for (const [name, member] of missing) {
    const owner = Object(aliases[name] ?? Reflect.get(globalThis, name)) as { prototype?: object }
    Reflect.deleteProperty(owner, member)
    Reflect.deleteProperty(owner.prototype ?? {}, member)
  }
}

/** Removes what any of the browsers lacks. */
export async function simulate(context: BrowserContext, browsers: OldBrowser[]): Promise<void> {
  const script = `(${remove.toString()})(${JSON.stringify(browsers.flatMap(missingIn))});`
  await context.addInitScript(script)
  // Init scripts do not reach workers.
  await context.route(/\/assets\/[^/]*worker[^/]*\.js$/i, async (route) => {
    const body = script + (await (await fetchRouted(route)).text())
    await route.fulfill({ body, contentType: 'text/javascript' })
  })
}
