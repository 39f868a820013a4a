import type { Discussion } from '#shared/documents/export/discussion.ts'
import { type ExportedFile, exportPlan, loadWriter } from '#shared/documents/export/exportPlan.ts'
import { type DownloadRequest, ExportFormat, hasFigures } from '#shared/documents/export/formats.ts'
import { isAdopted } from '#shared/record/visibility.ts'
import type { Me } from '#shared/wire/api.ts'
import { NetworkError } from '../../api/errors.ts'
import { loadNow, prefetch } from '../../lib/prefetch.ts'
import { PLUGINS } from '../../plugins/index.ts'
import type { PlanSession } from '../../sync/planSession.ts'
import { loadFrozenSource } from './frozenCopy.ts'
import { loadKeptBudgets } from './keptBudgets.ts'
import { newSealing } from './sealing.ts'

// On plain http there is no service worker to keep the libraries for offline use.
for (const format of ExportFormat.options) prefetch(() => loadWriter(format))

/** Exports this device's copy of the plan, including unsynced changes, or its frozen text. */
export async function exportFile(
  me: Me,
  session: PlanSession,
  discussion: Discussion,
  request: DownloadRequest,
): Promise<ExportedFile> {
  const { plan, doc, journal, files } = session
  if ((await loadNow(() => loadWriter(request.format))) === null) throw new NetworkError()
  const { stage } = journal.state.get()
  const plugins = request.format === 'xlsx' && !request.report && isAdopted(stage) ? PLUGINS : []
  const sheets = await Promise.all(plugins.flatMap((one) => one.sheets?.(me.user.id, plan, stage) ?? []))
  const kept = hasFigures(request) ? await loadKeptBudgets(me, session) : null
  const source = {
    id: plan,
    sealing: newSealing(me),
    doc,
    now: new Date(),
    discussion,
    sheets: sheets.flat(),
    kept,
  }
  return exportPlan(
    { ...source, ...(await loadFrozenSource(session)), loadFile: (hash) => files.load(hash) },
    request.format,
    request,
  )
}
