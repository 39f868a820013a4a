import { z } from 'zod'
import { PlanId } from '../../plan/ids.ts'
import { Task } from '../../record/task.ts'
import type { RouteGroup } from '../route.ts'

export const InboxItem = z.object({
  plan: PlanId,
  title: z.string().nullable(),
  task: Task,
  authorName: z.string().optional(),
})
export type InboxItem = z.infer<typeof InboxItem>

export const inboxApi = {
  list: {
    method: 'GET',
    path: '/inbox',
    summary: 'List the votes, conflicts, objections, mentions, replies and answers that wait for the caller',
    auth: 'session',
    response: z.array(InboxItem),
  },
} as const satisfies RouteGroup
