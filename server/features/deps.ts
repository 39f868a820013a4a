import type { PlanId } from '#shared/plan/ids.ts'
import type { RefusalCode } from '#shared/plan/validation/refusals.ts'
import type { HttpsOffer } from '#shared/wire/https.ts'
import type { Proxy } from '../lib/proxy.ts'
import type { Ops } from '../ops/ops.ts'
import type { Relay } from '../relay/relay.ts'
import type { Store } from '../store/store.ts'
import type { EventPlugin } from './plans/hookTypes.ts'
import type { Restorer } from './recovery/restorer.ts'

/** Fields for the request log (server/http/routes/operators.ts). */
declare module 'hono' {
  interface ContextVariableMap {
    refusal?: RefusalCode
    plan?: PlanId
  }
}

/** https on the LAN, beside the http address. Off until it is started. */
export type Https = {
  start: (host: string, port: number) => Promise<void>
  stop: () => void
  addresses: () => HttpsOffer['addresses']
  offer: () => HttpsOffer | null
  certificate: () => Uint8Array<ArrayBuffer> | null
}

/** What routes and background work depend on, provided by serve.ts or a test. Most need only the plugins' event hooks. */
export type Deps<Plugin extends EventPlugin = EventPlugin> = {
  store: Store
  plugins: readonly Plugin[]
  relay: Relay
  ops: Ops
  epoch: string
  now: () => number
  /** The public address, without a trailing slash. */
  url: () => string
  /** Origins that may open a socket or change something. */
  origins: () => readonly string[]
  https?: Https | undefined
  /** Only a server on SQLite has one. */
  restorer?: Restorer | undefined
  /** Proxies on other machines whose X-Forwarded-For is trusted. */
  trustedProxies?: readonly string[]
  /** Opens the settings page in this computer's browser. Only the launcher's server has one. */
  openSettings?: () => Promise<unknown>
  /** The ICP filing number, for the foot of the pages that anybody can open. */
  icp?: string | undefined
  /** Where a group robot may be, besides the three services. */
  robotOrigins?: readonly string[]
  proxy?: Proxy | undefined
}
