import { PlanEventBody } from '#shared/record/events.ts'
import { releasedRows } from '../../released.ts'

export const samples = (): PlanEventBody[] =>
  releasedRows<{ body: string }>('c2f5698', 'SELECT body FROM journal WHERE body IS NOT NULL').flatMap(
    ({ body }) => PlanEventBody.safeParse(JSON.parse(body)).data ?? [],
  )
