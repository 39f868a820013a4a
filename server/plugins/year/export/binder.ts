/** The stored side of the binder (台账). Photos are read one at a time and never held. */
import { setImmediate as nextTurn } from 'node:timers/promises'
import {
  type DeferredImage,
  type ImageSource,
  streamWithImages,
} from '#shared/documents/export/docx/deferredImages.ts'
import { evidenceOf, readableFiles } from '#shared/plugins/year/binder/attachments.ts'
import type { Material, MaterialsRequest } from '#shared/documents/papers/materials.ts'
import { UPRIGHT } from '#shared/plan/files/exif.ts'
import { type Bytes, type FileContent, type FileHash, isImageType } from '#shared/plan/files/file.ts'
import { filesInUpdate } from '#shared/plan/files/filesInUpdate.ts'
import { type ParsedImage, parseImage } from '#shared/plan/files/imageFormats.ts'
import type { PlanId } from '#shared/plan/ids.ts'
import { SummaryKind } from '#shared/plan/blocks/summaryRef.ts'
import { isAdopted } from '#shared/record/visibility.ts'
import type { Viewer } from '../../../features/export/viewer.ts'
import { ApiError } from '../../../lib/apiError.ts'
import type { Store } from '../../../store/store.ts'
import type { PlanRecord } from '../../../store/text/plans.ts'
import { adoptedVersions, isVoid } from '../../../features/adoption/versions.ts'
import { loadText } from '../../../features/export/loadPlan.ts'
import { loadProgress } from '../progress/loadProgress.ts'
import { loadPapers, type Server } from '../../../features/publish/loadMaterials.ts'
import type { BinderJob } from './jobs.ts'

/** A zip file ends at 4 GB. Further photos are only named. */
const MAX_IMAGE_BYTES = 4e9

/** Ballot papers are blank forms, and the bundle is not for reading. */
const isBound = ({ kind }: Material): boolean => kind !== 'ballots' && kind !== 'bundle' && kind !== 'binder'

/** Of each kind, the latest adopted summary, else the draft that was edited last. */
async function summariesOf(store: Store, root: PlanRecord, { sees }: Viewer): Promise<PlanRecord[]> {
  const own: PlanRecord[] = []
  for (const plan of await store.plans.list(root.committee))
    if (plan.summarises === root.id && (await sees(plan.id)) && !(await isVoid(store, plan))) own.push(plan)
  return SummaryKind.options.toSorted().flatMap((kind) => {
    const same = own.filter(({ summary }) => summary === kind)
    return same.find(({ stage }) => isAdopted(stage)) ?? same[0] ?? []
  })
}

async function readImage(
  store: Store,
  { plan, hash }: ImageSource,
): Promise<(ParsedImage & FileContent) | null> {
  // SQLite answers at once, so hundreds of photos would otherwise stall the relay.
  await nextTurn()
  const file = await store.files.find(plan, hash)
  return file && isImageType(file.type) ? { ...file, ...parseImage(file.type, file.bytes) } : null
}

/** The wanted images that are still stored. Whoever fills an outline turns the photos upright. */
async function findImages(
  store: Store,
  wanted: ReadonlyMap<PlanId, readonly FileHash[]>,
  isOutline: boolean,
): Promise<BinderJob['images']> {
  const images = new Map<FileHash, DeferredImage>()
  let total = 0
  for (const [plan, list] of wanted) {
    const hashes = new Set(list)
    for (const { hash, type, size } of await store.files.describe(plan)) {
      if (!hashes.has(hash) || images.has(hash) || !isImageType(type)) continue
      const image = isOutline ? { orientation: UPRIGHT } : await readImage(store, { plan, hash })
      total += size
      if (image && (isOutline || total < MAX_IMAGE_BYTES))
        images.set(hash, { plan, type, orientation: image.orientation })
    }
  }
  return images
}

/** Takes any version of a plan, or its summary. Refuses a guest, and anybody who lacks an adopted version. */
export async function loadBinder(
  server: Server,
  id: PlanId,
  viewer: Viewer,
  { today, locale, outline = false }: MaterialsRequest,
): Promise<BinderJob> {
  const { store } = server
  const versions = await adoptedVersions(store, (await store.plans.find(id))?.summarises ?? id)
  const [root] = versions
  const progress = root && (await loadProgress(store, root.id))
  if (!root || !progress || viewer.guest) throw new ApiError('not-found')
  for (const version of versions) if (!(await viewer.sees(version.id))) throw new ApiError('not-found')

  const documents: BinderJob['documents'] = []
  for (const plan of [...versions, ...(await summariesOf(store, root, viewer))]) {
    const choose = (all: Material[]): Material[] =>
      all.filter((one) => one.kind === 'plan' || (isAdopted(plan.stage) && isBound(one)))
    const papers = await loadPapers(server, plan, viewer, choose)
    documents.push({ ...papers, plan: await loadText(store, plan.id, viewer), summary: plan.summary })
  }
  const { role } = viewer
  const attached = [
    ...progress.reports.flatMap((report) => readableFiles(report, role)),
    ...(progress.scores?.rows ?? []).flatMap((row) => evidenceOf(row, role)),
  ]
  const wanted = new Map(documents.map(({ plan }) => [plan.id, plan.updates.flatMap(filesInUpdate)]))
  wanted.get(root.id)?.push(...attached.map(({ hash }) => hash))
  const images = await findImages(store, wanted, outline)
  return { documents, progress, images, role, today, locale, now: server.now() }
}

/** The file with its photos as they were uploaded. */
export const streamBinder = (store: Store, outline: Uint8Array): AsyncGenerator<Bytes> =>
  streamWithImages(outline, async (source) => {
    const image = await readImage(store, source)
    return image && (image.orientation === UPRIGHT ? image.bytes : image.write(UPRIGHT))
  })
