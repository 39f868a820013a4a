import { PlanId } from '#shared/plan/ids.ts'
import { imageFiles } from '#shared/reading/render/walk.ts'
import type { WorkbookRequest } from '#shared/plugins/federation/schemas.ts'
import { workerModule } from '../../lib/workers/jobs.ts'
import type { Session } from '../../store/people/sessions.ts'
import type { Services } from '../../features/people/authorize.ts'
import type * as FileJobs from './fileJobs.ts'
import { loadOverview } from './overview.ts'
import { loadTextInForce, requireSubmission } from './submissions.ts'

const runJob = workerModule<typeof FileJobs>(new URL('./fileJobs.ts', import.meta.url), {
  deadlineMs: 60_000,
})

export type FileRequest = { submission: string } | WorkbookRequest

/** A submission as a Word file, or the overview as a workbook. */
export async function writeFile(
  services: Services,
  by: Session,
  request: FileRequest,
  onFault: (cause: unknown) => void,
): Promise<FileJobs.NamedFile> {
  const { store } = services
  if (!('submission' in request))
    // The workbook has no plan, so it takes its turn as the federation.
    return runJob('writeOverview', { plan: PlanId.parse(by.committee), user: by.user }, async () => ({
      overview: await loadOverview(services, by.committee, request.year, onFault),
      federation: by.committeeName,
      request,
    }))
  const { plan } = await requireSubmission(store, by, request.submission)
  return runJob('writeSubmission', { plan, user: by.user }, async () => {
    // It may have been withdrawn while the job was waiting.
    const { committee } = await requireSubmission(store, by, request.submission)
    const { record, frozen, adoption } = await loadTextInForce(store, plan)
    const files = await store.files.findAll(record.id, imageFiles(frozen.document.blocks))
    return { committee: await store.committees.nameOf(committee), frozen, adoption, files }
  })
}
