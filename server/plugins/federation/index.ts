import type { ServerPlugin } from '../types.ts'
import { returnedTasks } from './duties.ts'
import { affiliationRoutes } from './routes/affiliation.ts'
import { federationRoutes } from './routes/federation.ts'

/** Committees hand their adopted plans in to a federation, which reviews and scores them. */
export const federation: ServerPlugin = {
  routes: [affiliationRoutes, federationRoutes],
  tasks: returnedTasks,
}
