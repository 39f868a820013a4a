import type { ServerPlugin } from '../types.ts'
import { RobotSender } from './robotSender.ts'
import { reminderRoutes } from './routes.ts'

/** Reminders for a committee's group chat, posted by a robot or copied by the chair. */
export const robots: ServerPlugin = {
  routes: [reminderRoutes],
  jobs: [
    (deps, { robotDelay, databaseUrl }) =>
      new RobotSender(deps, { delayMs: robotDelay * 1000, isCluster: databaseUrl !== null }),
  ],
  async afterEvent({ kind }, { store, caller, before, state }) {
    if (state.stage !== before.stage || kind === 'consultation-opened')
      await store.robots.wake(caller.committee)
  },
}
