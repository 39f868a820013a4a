import { z } from 'zod'
import { maySeeHistory } from '#shared/record/permissions.ts'
import { PlanParams } from '../fields.ts'
import {
  ChangeAuthors,
  Deletion,
  DeletionQuery,
  KeepVersionBody,
  TraceBody,
  SavedVersion,
  VersionRow,
} from '../history.ts'
import type { RouteGroup } from '../route.ts'

export const versionApi = {
  list: {
    method: 'GET',
    path: '/plans/:plan/versions',
    summary: 'List versions, newest first',
    auth: 'session-or-token',
    role: maySeeHistory,
    params: PlanParams,
    response: z.array(VersionRow),
  },
  get: {
    method: 'GET',
    path: '/plans/:plan/versions/:seq',
    summary: 'Get a version, or the text before a deletion, as a Yjs update',
    auth: 'session-or-token',
    role: maySeeHistory,
    params: PlanParams.extend({ seq: z.coerce.number().int().min(1) }),
    response: SavedVersion,
  },
  deletions: {
    // POST keeps the query out of proxies' access logs.
    method: 'POST',
    path: '/plans/:plan/deletions',
    summary: 'List deleted passages in their last wording, with who deleted them, newest first',
    auth: 'session-or-token',
    role: maySeeHistory,
    params: PlanParams,
    whileMoving: true,
    body: DeletionQuery,
    response: z.array(Deletion),
  },
  authors: {
    method: 'GET',
    path: '/plans/:plan/authors',
    summary: 'List who wrote in the text, with their Yjs client ids; empty for a guest',
    auth: 'session',
    params: PlanParams,
    response: z.array(z.object({ name: z.string(), clients: z.array(z.number()) })),
  },
  trace: {
    method: 'POST',
    path: '/plans/:plan/change-authors',
    summary: 'Find in the log who deleted, wrote or moved the text of some blocks',
    auth: 'session',
    whileMoving: true,
    params: PlanParams,
    body: TraceBody,
    maxBodyBytes: 4 * 1024 * 1024,
    response: z.array(ChangeAuthors),
  },
  stampKey: {
    method: 'GET',
    path: '/plans/:plan/stamp-key',
    summary: 'Get the key to the version in one exported Word file; null if `sender` is damaged',
    auth: 'session-or-token',
    role: maySeeHistory,
    params: PlanParams,
    query: z.object({ sender: z.string().describe('The third field of the file’s stamp.') }),
    response: z.object({ key: z.string().nullable() }),
  },
  save: {
    method: 'POST',
    path: '/plans/:plan/versions',
    summary: 'Save the current text as a version, or name an existing version',
    auth: 'session-or-token',
    role: maySeeHistory,
    params: PlanParams,
    body: KeepVersionBody,
    response: VersionRow,
    statuses: [201],
  },
} as const satisfies RouteGroup
