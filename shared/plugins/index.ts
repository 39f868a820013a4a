import type { SharedPlugin } from './types.ts'
import { federation } from './federation/index.ts'
import { office } from './office/index.ts'
import { robots } from './robots/index.ts'
import { year } from './year/index.ts'

/** The only file through which the core reaches a plugin. Hooks run in this order. */
export const PLUGINS: readonly SharedPlugin[] = [year, federation, robots, office]
