import { z } from 'zod'
import { PlanId } from '#shared/plan/ids.ts'
import { mayChangeRole, mayCreatePlan } from '#shared/record/permissions.ts'
import { PlanRow } from '../api.ts'
import { Empty } from '../fields.ts'
import type { RouteGroup } from '../route.ts'

export const TrashRow = PlanRow.extend({ deletedAt: z.number() })
export type TrashRow = z.infer<typeof TrashRow>

const TrashedItem = z.object({
  key: z.string(),
  kind: z.string(),
  author: z.string(),
  texts: z.array(z.string()),
})
export type TrashedItem = z.infer<typeof TrashedItem>

const TRASHED = { auth: 'session', role: mayCreatePlan, params: z.object({ id: PlanId }) } as const

export const trashApi = {
  list: {
    method: 'GET',
    path: '/trash',
    summary: 'List the deleted plans that the caller can restore, most recently deleted first',
    auth: 'session',
    role: mayCreatePlan,
    response: z.array(TrashRow),
  },
  restore: {
    ...TRASHED,
    method: 'POST',
    path: '/trash/:id/restore',
    summary: 'Restore a deleted plan; 409 for an amendment that another has replaced',
    response: PlanRow,
  },
  erasable: {
    ...TRASHED,
    method: 'GET',
    path: '/trash/:id/erasable',
    summary: 'List what the caller may erase in a deleted plan, newest first',
    response: z.array(TrashedItem),
  },
  erase: {
    ...TRASHED,
    method: 'POST',
    path: '/trash/:id/erasures',
    summary: 'Erase one of those items, by its key',
    body: z.object({ item: z.string().min(1).max(200) }),
    response: Empty,
  },
  purge: {
    ...TRASHED,
    role: mayChangeRole,
    method: 'DELETE',
    path: '/trash/:id',
    summary: "Destroy a deleted plan's text, history, record and files",
    response: Empty,
  },
} as const satisfies RouteGroup
