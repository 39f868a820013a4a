import { z } from 'zod'
import { MAX_FILE_NAME_LENGTH } from '#shared/plan/files/file.ts'
import { PlanId } from '#shared/plan/ids.ts'
import { mayCreatePlan } from '#shared/record/permissions.ts'
import { PlanRow } from '../api.ts'
import { BINARY, type RouteGroup } from '../route.ts'

export const ImportQuery = z.object({
  name: z
    .string()
    .min(1)
    .max(MAX_FILE_NAME_LENGTH)
    .describe(
      'The file’s name. Its content decides the format, but only the extension marks CSV. A .docx or .json file may have 100 MiB with its images, and any other 10 MiB.',
    ),
  part: z.coerce
    .number()
    .int()
    .min(1)
    .optional()
    .describe('Which of the file’s plans to import, from 1. Required if it holds several.'),
  keepAll: z
    .stringbool()
    .optional()
    .describe('Whether to keep a web page’s lines, and count a collection’s preface as a plan.'),
})
export type ImportQuery = z.infer<typeof ImportQuery>

export const PlanImported = z.object({
  plan: PlanRow,
  imported: z.boolean().describe('False if an earlier request had imported this file.'),
  parts: z.int().describe('How many plans the file holds.'),
  omitted: z
    .array(
      z.object({
        kind: z.string().describe('Such as `footnotes`, `image`, `clutter` or `preface`. More may be added.'),
        text: z.string().describe('The start of its text, which may be empty.'),
      }),
    )
    .describe('What the file holds that was not imported.'),
})
export type PlanImported = z.infer<typeof PlanImported>

export const importApi = {
  file: {
    method: 'PUT',
    path: '/imports/:id',
    summary:
      'Import a file as the plan with this id: a new one, or one that has at most a title. A token cannot make a new one. A repeated request gets 200, and a plan with other text 409',
    auth: 'session-or-token',
    role: mayCreatePlan,
    params: z.object({ id: PlanId }),
    query: ImportQuery,
    body: { mediaTypes: [BINARY] },
    response: PlanImported,
    statuses: [201, 200],
  },
} as const satisfies RouteGroup
