import type { ServerStatus } from '#shared/wire/routes/server.ts'
import { createObservable } from '../lib/observable.ts'

/** Set at each sign that a committee's move has begun or ended. `to` is the new address, if the sign had it. */
export const heardOfMove = createObservable<{ to?: string | undefined } | null>(null)

/** Passes on a move that the server's status names. */
export function noteMove(status: ServerStatus): ServerStatus {
  if (status.movingTo !== undefined) heardOfMove.set({ to: status.movingTo })
  return status
}
