import { z } from 'zod'
import { MAX_FRAME_BYTES } from '#shared/plan/validation/limits.ts'
import { mayCreatePlan, mayInvite } from '#shared/record/permissions.ts'
import { Empty, Name } from '../fields.ts'
import type { RouteGroup } from '../route.ts'

export const TemplateRow = z.object({
  id: z.string(),
  name: z.string(),
  createdAt: z.number(),
  mayDelete: z.boolean(),
  shared: z.boolean(),
  /** The federation's name, unless the template is the committee's own. */
  from: z.string().optional(),
})
export type TemplateRow = z.infer<typeof TemplateRow>

const TemplateParams = z.object({ template: z.string().regex(/^[\w-]{22}$/) })
/** The text of a JSON export, images included. */
const Content = z.object({ content: z.string() })

export const templateApi = {
  list: {
    method: 'GET',
    path: '/templates',
    summary: 'List saved templates, newest first',
    auth: 'session',
    role: mayCreatePlan,
    response: z.array(TemplateRow),
  },
  create: {
    method: 'POST',
    path: '/templates',
    summary: 'Save a JSON export as a template; 409 if a different template has that name',
    auth: 'session',
    role: mayCreatePlan,
    body: Content.extend({ name: Name }),
    maxBodyBytes: MAX_FRAME_BYTES,
    response: TemplateRow,
    statuses: [201],
  },
  get: {
    method: 'GET',
    path: '/templates/:template',
    summary: "Get a template's content",
    auth: 'session',
    role: mayCreatePlan,
    params: TemplateParams,
    response: Content,
  },
  share: {
    method: 'PATCH',
    path: '/templates/:template',
    summary: "Share a federation's template with its committees, or stop",
    auth: 'session',
    role: mayInvite,
    params: TemplateParams,
    body: z.object({ shared: z.boolean() }),
    response: Empty,
  },
  remove: {
    method: 'DELETE',
    path: '/templates/:template',
    summary: 'Delete a template, as the chair or its creator',
    auth: 'session',
    role: mayCreatePlan,
    params: TemplateParams,
    response: Empty,
  },
} as const satisfies RouteGroup
