import type * as Y from 'yjs'
import { adoptionOf } from '#shared/documents/export/adoption.ts'
import type { Discussion } from '#shared/documents/export/discussion.ts'
import type { Edition } from '#shared/documents/export/edition.ts'
import {
  type ExportedFile,
  exportPlan,
  type ExportSource,
  YearRequiredError,
} from '#shared/documents/export/exportPlan.ts'
import type { DownloadRequest } from '#shared/documents/export/formats.ts'
import type { BinderDocument, BinderSource } from '#shared/documents/papers/binder/writeBinder.ts'
import type { Material, MaterialsRequest } from '#shared/documents/papers/materials.ts'
import type { PlanRecord } from '#shared/documents/papers/source.ts'
import type { ServerParts } from '#shared/documents/papers/writeMaterials.ts'
import type { FileContents } from '#shared/plan/files/file.ts'
import type { PlanId, UserId } from '#shared/plan/ids.ts'
import { parseFrozen } from '#shared/record/adoption/frozen.ts'
import type { Consultation } from '#shared/record/consultation.ts'
import type { Progress } from '#shared/record/progress/rollUp.ts'
import type { Thread } from '#shared/record/threads.ts'
import { docOf } from '../../store/text/apply.ts'
import type { StoredFrozen } from '../adoption/frozenPlan.ts'

/** Everything an export reads from the store, in a form that can be sent to a worker. */
export type StoredPlan = {
  id: PlanId
  updates: readonly Uint8Array[]
  frozen?: StoredFrozen | null
  edition?: Edition
  progress?: Progress | null
  threads: Thread[]
  files?: FileContents
  consultation?: Consultation
  names: ReadonlyMap<UserId, string>
}

export type ExportJob = { plan: StoredPlan; request: DownloadRequest; now: number }
export type ExportResult = ExportedFile | 'year-required'

function sourceOf(plan: StoredPlan, doc: Y.Doc, now: number): ExportSource & { discussion: Discussion } {
  const { id, frozen, threads, consultation, names } = plan
  return {
    id,
    doc,
    frozen: frozen ? parseFrozen(frozen.canonical) : undefined,
    adoption: adoptionOf(frozen?.round),
    edition: plan.edition,
    loadFile: async (hash) => plan.files?.get(hash) ?? null,
    progress: plan.progress,
    now: new Date(now),
    discussion: {
      threads,
      consultation,
      byline: ({ author, at }) => ({ author: names.get(author) ?? '', date: new Date(at ?? now) }),
    },
  }
}

export async function runExportJob({ plan, request, now }: ExportJob): Promise<ExportResult> {
  const doc = docOf(plan.id, plan.updates)
  try {
    return await exportPlan(sourceOf(plan, doc, now), request.format, request)
  } catch (cause) {
    if (cause instanceof YearRequiredError) return 'year-required'
    throw cause
  } finally {
    doc.destroy()
  }
}

export async function runScoreSheetJob({ plan: { progress } }: ExportJob): Promise<ExportedFile | null> {
  const { writeScoreSheet } = await import('#shared/documents/papers/scoreSheet.ts')
  return progress ? writeScoreSheet(progress) : null
}

export type MaterialsJob = {
  plan: StoredPlan
  record: Omit<PlanRecord, 'doc' | 'discussion'> & ServerParts
  materials: Material[]
  request: MaterialsRequest
  now: number
}

export async function runMaterialsJob(job: MaterialsJob): Promise<ExportedFile | null> {
  const { plan, record, materials, request, now } = job
  const { writeMaterials } = await import('#shared/documents/papers/writeMaterials.ts')
  const doc = docOf(plan.id, plan.updates)
  try {
    return await writeMaterials({ ...sourceOf(plan, doc, now), ...record }, materials, request)
  } finally {
    doc.destroy()
  }
}

export type BinderJob = Omit<BinderSource, 'documents'> & {
  documents: (Pick<MaterialsJob, 'plan' | 'record' | 'materials'> & Pick<BinderDocument, 'summary'>)[]
  now: number
}

export async function runBinderJob({ documents: stored, now, ...source }: BinderJob): Promise<ExportedFile> {
  const { writeBinder } = await import('#shared/documents/papers/binder/writeBinder.ts')
  const documents = stored.map(({ plan, record, ...rest }) => ({
    ...rest,
    source: { ...sourceOf(plan, docOf(plan.id, plan.updates), now), ...record },
  }))
  try {
    return await writeBinder({ ...source, documents })
  } finally {
    for (const document of documents) document.source.doc.destroy()
  }
}
