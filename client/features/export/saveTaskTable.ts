import { exportPlan, loadWriter } from '#shared/documents/export/exportPlan.ts'
import type { ReportFormat } from '#shared/documents/export/formats.ts'
import type { Grouping } from '#shared/reading/table/groups.ts'
import type { Me } from '#shared/wire/api.ts'
import { exportApi } from '#shared/wire/routes/exports.ts'
import { call } from '../../api/call.ts'
import { NetworkError } from '../../api/errors.ts'
import { browserEnglish } from '../../i18n/language.ts'
import { isOnline } from '../../lib/online.ts'
import { loadNow } from '../../lib/prefetch.ts'
import { isInAppBrowser, openDownload, saveAsFile } from '../../lib/saveAsFile.ts'
import type { PlanSession } from '../../sync/planSession.ts'
import { loadFrozenSource } from './frozenCopy.ts'
import { loadKeptBudgets } from './keptBudgets.ts'

/** Saves the 任务分解表 of this device's copy, or of the frozen text. An in-app browser gets the server's. */
export async function saveTaskTable(
  me: Me,
  session: PlanSession,
  format: ReportFormat,
  group: Grouping,
): Promise<void> {
  const { plan, doc } = session
  const request = { format, report: 'tasks', group, locale: browserEnglish() } as const
  if (isInAppBrowser() && isOnline())
    return openDownload((await call(exportApi.createLink, { params: { plan }, body: request })).path)
  if ((await loadNow(() => loadWriter(format))) === null) throw new NetworkError()
  const kept = await loadKeptBudgets(me, session)
  const source = { ...(await loadFrozenSource(session)), id: plan, doc, kept, now: new Date() }
  const { name, bytes, mediaType } = await exportPlan(source, format, request)
  saveAsFile(name, bytes, mediaType)
}
