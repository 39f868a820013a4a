import { z } from 'zod'
import { PlanId } from '#shared/plan/ids.ts'
import { Task } from '#shared/record/task.ts'
import { Paging } from '../paging.ts'
import type { RouteGroup } from '../route.ts'

export const InboxItem = z.object({
  plan: PlanId,
  title: z.string().nullable(),
  task: Task,
  authorName: z.string().optional(),
})
export type InboxItem = z.infer<typeof InboxItem>

/** The order of pages: votes and conflicts first, then the newest comments. */
export const urgency = ({ task }: InboxItem): number => ('at' in task ? task.at : Number.MAX_SAFE_INTEGER)

export const inboxApi = {
  list: {
    method: 'GET',
    path: '/inbox',
    summary: 'List the votes, conflicts, objections, mentions, replies and answers that wait for the caller',
    auth: 'session',
    query: Paging,
    response: z.array(InboxItem),
  },
} as const satisfies RouteGroup
