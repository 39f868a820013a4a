import { PLUGINS } from '#shared/plugins/index.ts'
import type { RouteGroup } from './route.ts'
import { accessApi } from './routes/access.ts'
import { adoptionApi } from './routes/adoption.ts'
import { archiveApi } from './routes/archive.ts'
import { deviceApi } from './routes/devices.ts'
import { erasureApi } from './routes/erasure.ts'
import { eventApi } from './routes/events.ts'
import { exportApi } from './routes/exports.ts'
import { fileApi } from './routes/files.ts'
import { importApi } from './routes/imports.ts'
import { inboxApi } from './routes/inbox.ts'
import { inviteApi } from './routes/invites.ts'
import { joinApi } from './routes/join.ts'
import { joinRequestApi } from './routes/joinRequests.ts'
import { loginApi } from './routes/logins.ts'
import { lostApi } from './routes/lost.ts'
import { memberApi } from './routes/members.ts'
import { moveApi } from './routes/move.ts'
import { openApi } from './routes/openApi.ts'
import { operationsApi, QuotedComment } from './routes/operations.ts'
import { planApi } from './routes/plans.ts'
import { publishingApi } from './routes/publishing.ts'
import { recoveryApi } from './routes/recovery.ts'
import { restoreApi } from './routes/restore.ts'
import { searchApi } from './routes/search.ts'
import { serverApi } from './routes/server.ts'
import { sessionApi } from './routes/session.ts'
import { startApi } from './routes/start.ts'
import { templateApi } from './routes/templates.ts'
import { textApi } from './routes/text.ts'
import { tokenApi } from './routes/tokens.ts'
import { trashApi } from './routes/trash.ts'
import { typedPlanApi } from './routes/typedPlan.ts'
import { versionApi } from './routes/versions.ts'

/** Every route under /api. Pages import single groups instead, to keep their bundles small. */
export const ROUTE_TABLE: Record<string, RouteGroup> = {
  access: accessApi,
  adoption: adoptionApi,
  archive: archiveApi,
  devices: deviceApi,
  erasure: erasureApi,
  // Added here, so that the client does not load a schema which only programs use.
  // The handler picks one of the two forms itself, because a union would blur the errors of both.
  events: { ...eventApi, append: { ...eventApi.append, body: eventApi.append.body.or(QuotedComment) } },
  exports: exportApi,
  files: fileApi,
  imports: importApi,
  inbox: inboxApi,
  invites: inviteApi,
  join: joinApi,
  joinRequests: joinRequestApi,
  logins: loginApi,
  lost: lostApi,
  members: memberApi,
  move: moveApi,
  openApi,
  operations: operationsApi,
  plans: planApi,
  publishing: publishingApi,
  recovery: recoveryApi,
  restore: restoreApi,
  search: searchApi,
  server: serverApi,
  session: sessionApi,
  start: startApi,
  templates: templateApi,
  text: textApi,
  tokens: tokenApi,
  trash: trashApi,
  typedPlan: typedPlanApi,
  versions: versionApi,
  ...Object.fromEntries(PLUGINS.flatMap(({ routes }) => Object.entries(routes))),
}
