import { createObservable } from '../lib/observable.ts'

/** Set at each sign that a committee's move has begun or ended. `to` is the new address, if the sign had it. */
export const heardOfMove = createObservable<{ to?: string | undefined } | null>(null)
