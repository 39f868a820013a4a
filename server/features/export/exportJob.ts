import { randomBytes } from 'node:crypto'
import type * as Y from 'yjs'
import { adoptionOf } from '#shared/documents/export/adoption.ts'
import type { Discussion } from '#shared/documents/export/discussion.ts'
import type { Edition } from '#shared/documents/export/edition.ts'
import {
  type ExportedFile,
  exportPlan,
  type ExportSource,
  FrozenFieldsError,
  YearRequiredError,
} from '#shared/documents/export/exportPlan.ts'
import type { DownloadRequest } from '#shared/documents/export/formats.ts'
import { TooManyRowsError } from '#shared/documents/export/rowLimit.ts'
import type { SheetTable } from '#shared/documents/export/sheetTable.ts'
import type { Material, MaterialsRequest } from '#shared/documents/papers/materials.ts'
import type { PlanWithRecord } from '#shared/documents/papers/source.ts'
import type { ServerParts } from '#shared/documents/papers/writeMaterials.ts'
import type { FileContents } from '#shared/plan/files/file.ts'
import type { EventId, PlanId, UserId } from '#shared/plan/ids.ts'
import type { KeptBudgets } from '#shared/reading/budget/kept.ts'
import { parseFrozen } from '#shared/record/adoption/frozen.ts'
import type { Consultation } from '#shared/record/consultation.ts'
import type { Thread } from '#shared/record/threads.ts'
import { docOfLog } from '../../store/text/apply.ts'
import type { StoredFrozen } from '../adoption/frozenPlan.ts'

/** A paper needs a wording's `base` to name the fields that it changes. */
export type SuggestedBlocks = Pick<Thread, 'patch' | 'base'>

/** Everything an export reads from the store, in a form that can be sent to a worker. */
export type StoredPlan = {
  id: PlanId
  stampKey?: string | undefined
  updates: readonly Uint8Array[]
  frozen?: StoredFrozen | null
  edition?: Edition
  sheets?: SheetTable[]
  kept?: KeptBudgets | null
  threads: Thread[]
  /** The threads' `SuggestedBlocks` as UTF-8 JSON, which only the worker parses. */
  patches?: ReadonlyMap<EventId, Uint8Array>
  files?: FileContents
  consultation?: Consultation
  names: ReadonlyMap<UserId, string>
}

export type ExportJob = { plan: StoredPlan; request: DownloadRequest; now: number }
export type ExportResult = ExportedFile | 'year-required' | 'frozen-fields' | 'too-many-rows'

export const withPatches = ({ threads, patches }: StoredPlan): Thread[] =>
  threads.map((thread) => {
    const json = patches?.get(thread.id)
    return json ? { ...thread, ...(JSON.parse(new TextDecoder().decode(json)) as SuggestedBlocks) } : thread
  })

export function exportSourceOf(
  plan: StoredPlan,
  doc: Y.Doc,
  now: number,
): ExportSource & { discussion: Discussion } {
  const { id, stampKey, frozen, consultation, names } = plan
  return {
    id,
    doc,
    sealing: stampKey === undefined ? undefined : { publicKey: stampKey, random: randomBytes(32) },
    frozen: frozen ? parseFrozen(frozen.canonical) : undefined,
    adoption: adoptionOf(frozen?.round),
    edition: plan.edition,
    loadFile: async (hash) => plan.files?.get(hash) ?? null,
    sheets: plan.sheets,
    kept: plan.kept,
    now: new Date(now),
    discussion: {
      threads: withPatches(plan),
      consultation,
      byline: ({ author, at }) => ({ author: names.get(author) ?? '', date: new Date(at ?? now) }),
    },
  }
}

export async function runExportJob({ plan, request, now }: ExportJob): Promise<ExportResult> {
  const doc = docOfLog(plan.id, plan.updates)
  try {
    return await exportPlan(exportSourceOf(plan, doc, now), request.format, request)
  } catch (cause) {
    if (cause instanceof YearRequiredError) return 'year-required'
    if (cause instanceof FrozenFieldsError) return 'frozen-fields'
    if (cause instanceof TooManyRowsError) return 'too-many-rows'
    throw cause
  } finally {
    doc.destroy()
  }
}

export type MaterialsJob = {
  plan: StoredPlan
  record: Omit<PlanWithRecord, 'doc' | 'discussion'> & ServerParts
  materials: Material[]
  request: MaterialsRequest
  now: number
}

export async function runMaterialsJob(job: MaterialsJob): Promise<ExportedFile | 'too-many-rows' | null> {
  const { plan, record, materials, request, now } = job
  const { writeMaterials } = await import('#shared/documents/papers/writeMaterials.ts')
  const doc = docOfLog(plan.id, plan.updates)
  try {
    return await writeMaterials({ ...exportSourceOf(plan, doc, now), ...record }, materials, request)
  } catch (cause) {
    if (cause instanceof TooManyRowsError) return 'too-many-rows'
    throw cause
  } finally {
    doc.destroy()
  }
}
