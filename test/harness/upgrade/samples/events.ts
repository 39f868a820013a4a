import { PlanEventBody } from '#shared/record/events.ts'
import { releasedRows } from '../../released.ts'

export const samples = (): PlanEventBody[] =>
  (['14b10f7', '4cc5ad1', 'c2f5698'] as const)
    .flatMap((release) =>
      releasedRows<{ body: string }>(release, 'SELECT body FROM journal WHERE body IS NOT NULL'),
    )
    .flatMap(({ body }) => PlanEventBody.safeParse(JSON.parse(body)).data ?? [])
