import { z } from 'zod'
import { DownloadLink } from '#shared/documents/export/formats.ts'
import { Empty, LinkToken, PlanParams } from '#shared/wire/fields.ts'
import type { RouteGroup } from '#shared/wire/route.ts'

const PLAN = { path: '/plans/:plan/calendar', auth: 'session', params: PlanParams } as const
const PERSONAL = { path: '/me/calendar', auth: 'session' } as const

const GET = { method: 'GET', response: z.object({ createdAt: z.number() }).nullable() } as const
const CREATE = {
  method: 'POST',
  response: z.object({ createdAt: z.number(), url: z.string() }),
  statuses: [201],
} as const
const REVOKE = { method: 'DELETE', response: Empty } as const
const LINK = { method: 'POST', response: DownloadLink, statuses: [201] } as const

export const calendarApi = {
  get: { ...PLAN, ...GET, summary: "Get the caller's subscription to the plan's calendar, or null" },
  create: { ...PLAN, ...CREATE, summary: "Create or replace the caller's link to the plan's calendar" },
  revoke: { ...PLAN, ...REVOKE, summary: "Revoke the caller's link to the plan's calendar" },
  getPersonal: { ...PERSONAL, ...GET, summary: "Get the subscription to the caller's own work, or null" },
  createPersonal: { ...PERSONAL, ...CREATE, summary: "Create or replace the link to the caller's own work" },
  revokePersonal: { ...PERSONAL, ...REVOKE, summary: "Revoke the link to the caller's own work" },
  createDownload: {
    ...PLAN,
    ...LINK,
    path: '/plans/:plan/calendar/downloads',
    summary: "Create a short-lived link to the plan's calendar as a file",
  },
  createPersonalDownload: {
    ...PERSONAL,
    ...LINK,
    path: '/me/calendar/downloads',
    summary: "Create a short-lived link to the caller's own work as a file",
  },
  download: {
    method: 'GET',
    path: '/calendar-files/:ticket',
    summary: 'Download a calendar; an expired link gets a plain-text 404',
    auth: 'public',
    params: z.object({ ticket: z.string() }),
    response: { mediaTypes: ['text/calendar'] },
  },
  feed: {
    method: 'GET',
    path: '/calendars/:token/calendar.ics',
    summary: 'Get a subscribed calendar; 304 if If-None-Match has its ETag',
    auth: 'public',
    params: z.object({ token: LinkToken }),
    response: { mediaTypes: ['text/calendar'] },
  },
} as const satisfies RouteGroup
