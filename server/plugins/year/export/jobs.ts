/** The year's files, written in a worker. */
import type { ExportedFile } from '#shared/documents/export/exportPlan.ts'
import {
  type BinderDocument,
  type BinderSource,
  writeBinder,
} from '#shared/plugins/year/binder/writeBinder.ts'
import { type MaterialsJob, exportSourceOf } from '../../../features/export/exportJob.ts'
import { docOfLog } from '../../../store/text/apply.ts'

export { writeScoreSheet } from '#shared/plugins/year/export/scoreSheet.ts'

export type BinderJob = Omit<BinderSource, 'documents'> & {
  documents: (Pick<MaterialsJob, 'plan' | 'record' | 'materials'> & Pick<BinderDocument, 'summary'>)[]
  now: number
}

export async function runBinderJob({ documents: stored, now, ...source }: BinderJob): Promise<ExportedFile> {
  const documents = stored.map(({ plan, record, ...rest }) => ({
    ...rest,
    source: { ...exportSourceOf(plan, docOfLog(plan.id, plan.updates), now), ...record },
  }))
  try {
    return await writeBinder({ ...source, documents })
  } finally {
    for (const document of documents) document.source.doc.destroy()
  }
}
