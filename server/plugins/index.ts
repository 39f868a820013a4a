import type { ServerPlugin } from './types.ts'
import { cluster } from './cluster/index.ts'
import { demo } from './demo/index.ts'
import { federation } from './federation/index.ts'
import { hosting } from './hosting/index.ts'
import { mcp } from './mcp/index.ts'
import { office } from './office/index.ts'
import { robots } from './robots/index.ts'
import { year } from './year/index.ts'

/** Only entry points import this, and they pass it down. Hooks run in this order. */
export const PLUGINS: readonly ServerPlugin[] = [
  year,
  federation,
  robots,
  office,
  hosting,
  cluster,
  mcp,
  demo,
]
