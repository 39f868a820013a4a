import { z } from 'zod'
import { DownloadLink, MAX_YEAR, MEDIA_TYPES, MIN_YEAR } from '#shared/documents/export/formats.ts'
import { FILE_MEDIA_TYPES, FileHash } from '#shared/plan/files/file.ts'
import { MAX_SCORES, ScoreList } from '#shared/record/progress/events.ts'
import { ScoreReason } from '#shared/record/progress/scoreEvents.ts'
import { seesAllPlans } from '#shared/record/visibility.ts'
import {
  SubmissionDeadline,
  MAX_RETURN_LENGTH,
  Overview,
  SubmissionDetail,
  WorkbookRequest,
} from '../schemas.ts'
import { Empty } from '#shared/wire/fields.ts'
import type { RouteGroup } from '#shared/wire/route.ts'

const SubmissionParams = z.object({ submission: z.string().regex(/^[\w-]{22}$/) })
const ReviewedScore = ScoreList.element.extend({ reason: ScoreReason.optional() })
const byStaff = { auth: 'session', role: seesAllPlans } as const

/** What a federation's chair and members can do with submissions. No other route reads another committee's plans. */
export const federationApi = {
  overview: {
    ...byStaff,
    method: 'GET',
    path: '/federation/overview',
    summary:
      "List the federation's committees with their submissions for a year; by default this year, or the latest that has any",
    query: z.object({ year: z.coerce.number().int().min(MIN_YEAR).max(MAX_YEAR).optional() }),
    response: Overview,
  },
  submission: {
    ...byStaff,
    method: 'GET',
    path: '/federation/submissions/:submission',
    summary: "Get a submission's adopted text and progress",
    params: SubmissionParams,
    response: SubmissionDetail,
  },
  image: {
    ...byStaff,
    method: 'GET',
    path: '/federation/submissions/:submission/images/:image',
    summary: 'Get an image of the adopted text',
    params: SubmissionParams.extend({ image: FileHash }),
    response: { mediaTypes: Object.values(FILE_MEDIA_TYPES).filter((type) => type.startsWith('image/')) },
  },
  score: {
    ...byStaff,
    method: 'PATCH',
    path: '/federation/submissions/:submission/scores',
    summary: "Enter the reviewer's scores, with reasons for deductions; null clears one",
    params: SubmissionParams,
    body: z.object({ scores: z.array(ReviewedScore).min(1).max(MAX_SCORES) }),
    response: Empty,
  },
  return: {
    ...byStaff,
    method: 'PUT',
    path: '/federation/submissions/:submission/return',
    summary: 'Return a document with a comment; it counts as missing until it is submitted again',
    params: SubmissionParams,
    body: z.object({ comment: z.string().trim().min(1).max(MAX_RETURN_LENGTH) }),
    response: Empty,
  },
  cancelReturn: {
    ...byStaff,
    method: 'DELETE',
    path: '/federation/submissions/:submission/return',
    summary: 'Take a return back',
    params: SubmissionParams,
    response: Empty,
  },
  setDeadline: {
    ...byStaff,
    method: 'PUT',
    path: '/federation/deadlines',
    summary: "Set the last day for a year's documents of one category; null removes it",
    body: SubmissionDeadline.extend({ date: SubmissionDeadline.shape.date.nullable() }),
    response: Empty,
  },
  wordLink: {
    ...byStaff,
    method: 'POST',
    path: '/federation/submissions/:submission/download-link',
    summary: 'Create a ten-minute link to a submission as a Word file',
    params: SubmissionParams,
    response: DownloadLink,
  },
  workbookLink: {
    ...byStaff,
    method: 'POST',
    path: '/federation/overview/download-link',
    summary: 'Create a ten-minute link to the overview as an Excel file',
    body: WorkbookRequest,
    response: DownloadLink,
  },
  download: {
    method: 'GET',
    path: '/federation/downloads/:ticket',
    summary: "Download a federation's file; an expired link gets a plain-text 404",
    auth: 'public',
    params: z.object({ ticket: z.string() }),
    response: { mediaTypes: [MEDIA_TYPES.docx, MEDIA_TYPES.xlsx] },
  },
} as const satisfies RouteGroup
