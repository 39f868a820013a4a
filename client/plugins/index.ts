import { federation } from './federation/index.ts'
import { office } from './office/index.ts'
import { robots } from './robots/index.ts'
import type { ClientPlugin } from './types.ts'
import { year } from './year/index.ts'

/** The only file through which the core reaches a plugin. A slot shows them in this order. */
export const PLUGINS: readonly ClientPlugin[] = [federation, robots, year, office]
