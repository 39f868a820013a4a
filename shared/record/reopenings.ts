import { z } from 'zod'
import type { Reopening } from './adoption/corrections.ts'
import { Grounds } from './adoption/events.ts'
import type { Subject } from './subject.ts'

const YearReopened = Grounds.extend({ kind: z.literal('year-reopened') })

/** The chair reopens a year that was closed by mistake. It is signed like a meeting's correction. */
export const reopenings: Subject<readonly Reopening[], typeof YearReopened> = {
  schema: YearReopened,
  initial: [],
  kinds: {
    'year-reopened': {
      decide: ({ stage }, { role }) =>
        role !== 'chair' ? 'not-allowed' : stage === 'closed' ? null : 'conflict',
    },
  },
  reduce(state, { body }) {
    if (body?.kind !== 'year-reopened') return
    state.reopenings.push({ on: body.on, reason: body.reason })
    state.stage = 'in-force'
  },
}
