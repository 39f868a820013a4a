/** Measures two pages in turn, in one run of Chromium on the built client. `ROUNDS=1` shortens it. */
import type { Browser, BrowserContext } from 'playwright-core'
import { build } from 'vite'
import { z } from 'zod'
import type { PlanId } from '#shared/plan/ids.ts'
import { launch, newContext } from '../../harness/browser.ts'
import { freePort } from '../../harness/daemon.ts'
import { OfficeServer } from '../../harness/office.ts'
import { foundCommittee, OFFICE_HOST, type Person } from '../../harness/relayProcess.ts'
import { quantile } from '../figures.ts'
import { breaksLimit, isQuick, sized } from '../quick.ts'
import { type Caddy, IS_BEHIND_CADDY, prepareCaddy } from './caddy.ts'

export const ROUNDS = z.coerce.number().int().positive().default(sized(3, 1)).parse(process.env['ROUNDS'])

export type Stack = { browser: Browser; origin: string; chair: Person; caddy: Caddy | null }
export type Pair<T> = [subject: T[], yardstick: T[]]

export const urlOf = ({ origin }: Stack, plan: PlanId): string => `${origin}/plan/${plan}`

export async function withStack(work: (stack: Stack) => Promise<void>): Promise<void> {
  // Tests that run beside a quick run serve dist/.
  if (!isQuick) await build({ logLevel: 'error' })
  await using caddy = IS_BEHIND_CADDY ? prepareCaddy() : null
  const port = await freePort()
  const settings = caddy ? { GONGNI_URL: await caddy.proxy(port) } : undefined
  const server = await new OfficeServer(OFFICE_HOST, port, settings).start()
  // Only the browser trusts the proxy's certificate.
  server.url = `http://127.0.0.1:${port}`
  try {
    await using browser = await launch(caddy ? [caddy.trustSwitch] : [])
    await work({ browser, origin: server.origin, chair: await foundCommittee(server), caddy })
  } finally {
    await server.remove()
  }
}

/** A new browser profile, in which the chair is signed in. */
export async function newProfile({ browser, origin, chair, caddy }: Stack): Promise<BrowserContext> {
  const context = await newContext(browser, { serviceWorker: caddy !== null })
  const [name = '', value = ''] = chair.cookie.split('=')
  await context.addCookies([{ name, value, url: origin }])
  return context
}

/** Alternates between the two sides, each time in a new browser profile. */
export async function compare<Side, T>(
  stack: Stack,
  sides: readonly [Side, Side],
  measure: (context: BrowserContext, side: Side) => Promise<T>,
): Promise<Pair<T>> {
  const results: Pair<T> = [[], []]
  for (let round = 0; round < ROUNDS; round++)
    for (const side of [0, 1] as const) {
      await using context = await newProfile(stack)
      results[side].push(await measure(context, sides[side]))
    }
  return results
}

export const printHeading = (label: string, subject: string, yardstick: string): void =>
  console.log(`${label.padEnd(44)}${subject.padStart(10)}${yardstick.padStart(10)}`)

/** Prints the two medians and their ratio, and fails the run if that is over `limit`. */
export function report<T>(
  label: string,
  pair: Pair<T>,
  value: (result: T) => number,
  unit: string,
  limit = Infinity,
): void {
  const [subject = 0, yardstick = 0] = pair.map((results) => quantile(results.map(value), 0.5))
  const [a, b] = [subject, yardstick].map((median) => `${Number(median.toPrecision(3))}${unit}`.padStart(10))
  console.log(`${label.padEnd(44)}${a}${b}${(subject / yardstick).toFixed(2).padStart(8)}×`)
  if (!breaksLimit(!(subject / yardstick <= limit))) return
  console.error(`${label}: over the limit of ${limit}×`)
  process.exitCode = 1
}
