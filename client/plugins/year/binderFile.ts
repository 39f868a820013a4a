/** Fills the server's outline of the binder with photos scaled for print, so that an old PC can open the file. */
import { type ImageSource, streamWithImages } from '#shared/documents/export/docx/deferredImages.ts'
import { MEDIA_TYPES } from '#shared/documents/export/formats.ts'
import type { ExportLoss } from '#shared/documents/export/losses.ts'
import { binderFileName, type MaterialsRequest } from '#shared/documents/papers/materials.ts'
import type { MaterialsFile } from '#shared/documents/papers/writeMaterials.ts'
import { UPRIGHT } from '#shared/plan/files/exif.ts'
import { FILE_MEDIA_TYPES, ImageType } from '#shared/plan/files/file.ts'
import { parseImage } from '#shared/plan/files/imageFormats.ts'
import type { PlanId } from '#shared/plan/ids.ts'
import { frozenPlanOf } from '#shared/record/adoption/freeze.ts'
import { routeUrl } from '#shared/wire/route.ts'
import { exportApi } from '#shared/wire/routes/exports.ts'
import { fileApi } from '#shared/wire/routes/files.ts'
import { call } from '../../api/call.ts'
import { ResponseError } from '../../api/errors.ts'
import { request } from '../../api/request.ts'
import type { PlanSession } from '../../sync/planSession.ts'
import { loadFrozenSource } from '../../features/export/frozenCopy.ts'

/** About 200 dots an inch across the page's text, and twice that for photos side by side. */
const MAX_SIDE = 1_200
const QUALITY = 0.8

/** Upright and at most MAX_SIDE long. An image that the browser cannot decode stays as it is. */
async function forPrint({
  bytes,
  type: mediaType,
}: {
  bytes: Uint8Array
  type: string | null
}): Promise<Uint8Array> {
  const type = ImageType.options.find((one) => FILE_MEDIA_TYPES[one] === mediaType)
  if (type === undefined || type === 'gif') return bytes
  const { width, height, orientation } = parseImage(type, bytes)
  const scale = Math.min(1, MAX_SIDE / Math.max(width, height))
  if (scale === 1 && orientation === UPRIGHT) return bytes
  const bitmap = await createImageBitmap(new Blob([new Uint8Array(bytes)])).catch(() => null)
  const canvas = document.createElement('canvas')
  canvas.width = Math.ceil((bitmap?.width ?? 1) * scale)
  canvas.height = Math.ceil((bitmap?.height ?? 1) * scale)
  const context = canvas.getContext('2d')
  if (bitmap === null || context === null) return bytes
  context.imageSmoothingQuality = 'medium'
  context.drawImage(bitmap, 0, 0, canvas.width, canvas.height)
  bitmap.close()
  const blob = await new Promise<Blob | null>((resolve) =>
    canvas.toBlob(resolve, FILE_MEDIA_TYPES[type], QUALITY),
  )
  // Safari frees a canvas only when it is emptied.
  canvas.width = 0
  return blob === null ? bytes : new Uint8Array(await blob.arrayBuffer())
}

/** Bypasses the device's cache, which a year of photos would fill. Null for a file that has just been erased. */
const loadImage = (source: ImageSource): Promise<Uint8Array | null> =>
  request(routeUrl(fileApi.get, source), {}, undefined, (bytes, type) => ({ bytes, type })).then(
    forPrint,
    (error: unknown) => {
      if (error instanceof ResponseError && error.code === 'not-found') return null
      throw error
    },
  )

export async function describeBinder(
  session: PlanSession,
): Promise<Pick<MaterialsFile, 'name' | 'losses' | 'missing'>> {
  const { frozen = frozenPlanOf(session.doc) } = await loadFrozenSource(session)
  return { name: binderFileName(frozen.document), losses: [], missing: [] }
}

/** Throws ResponseError or NetworkError. */
export async function binderFile(
  plan: PlanId,
  materials: MaterialsRequest,
  onPhoto: (photo: [position: number, count: number]) => void,
): Promise<{ blob: Blob; losses: ExportLoss[] }> {
  const body = { materials: { ...materials, outline: true } }
  const { path } = await call(exportApi.createLink, { params: { plan }, body })
  const outline = await request(path, {}, undefined, (bytes) => bytes)
  const losses = new Set<ExportLoss>()
  const chunks = streamWithImages(outline, async (source, position, count) => {
    onPhoto([position, count])
    const image = await loadImage(source)
    if (image === null) losses.add('missing-images')
    return image
  })
  // The browser may keep blobs on disk.
  const parts: Blob[] = []
  for await (const chunk of chunks) parts.push(new Blob([chunk]))
  return { blob: new Blob(parts, { type: MEDIA_TYPES.docx }), losses: [...losses] }
}
