import {
  downloadName,
  FILE_MEDIA_TYPES,
  FileError,
  FileInfo,
  isImageType,
  MAX_FILE_BYTES,
} from '#shared/plan/files/file.ts'
import { type PreparedFile, prepareFile } from '#shared/plan/files/prepareFile.ts'
import { fileApi } from '#shared/wire/routes/files.ts'
import type { Deps } from '../../features/deps.ts'
import { FileAccess } from '../../features/plans/fileAccess.ts'
import { addFile, linkFile } from '../../features/plans/files.ts'
import { ApiError, malformed } from '../../lib/apiError.ts'
import { withReadQuota } from '../../ops/limits/readQuota.ts'
import { acquireResponseSlot } from '../../ops/limits/responseSlot.ts'
import { nativeHash } from '../../store/files/files.ts'
import { attachment } from './attachment.ts'
import { readChunks } from './body.ts'
import { requireDiskQuota } from '../../features/plans/diskQuota.ts'
import type { Handle } from './router.ts'

/** Charged for a link's row and index entry. */
const LINK_BYTES = 256

function validateUpload(bytes: Uint8Array): PreparedFile {
  try {
    return prepareFile(bytes, nativeHash)
  } catch (cause) {
    if (!(cause instanceof FileError)) throw cause
    if (cause.problem === 'too-many-pixels') throw new ApiError('too-large')
    throw malformed('', `Expected an image, PDF or Office file (${cause.problem})`)
  }
}

/** A plan's images and attachments. */
export function fileRoutes(handle: Handle, deps: Deps): void {
  handle(fileApi.upload, async ({ c, by, plan }) => {
    requireDiskQuota(deps, by)
    const slot = acquireResponseSlot(deps, c, by.user, by.session, plan.id)
    const chunks: Uint8Array[] = []
    for await (const chunk of readChunks(c, MAX_FILE_BYTES)) {
      if (!slot.addBuffered(chunk.byteLength)) throw new ApiError('too-many')
      chunks.push(chunk)
    }
    slot.clearBuffered()
    const file = await withReadQuota(deps, by.user, () => validateUpload(Buffer.concat(chunks)))
    // Charged even for known content, so that the quota does not reveal what others have stored.
    requireDiskQuota(deps, by).consume(file.size + LINK_BYTES)
    await addFile(deps, by, plan.id, file)
    return FileInfo.parse(file)
  })

  handle(fileApi.link, async ({ by, plan, params }) => {
    requireDiskQuota(deps, by).consume(LINK_BYTES)
    return { linked: await linkFile(deps, by, plan.id, params().hash) }
  })

  const access = new FileAccess(deps.store)
  handle(fileApi.get, async ({ c, by, plan, params, query }) => {
    const { name } = query()
    acquireResponseSlot(deps, c, by.user, by.session, plan.id)
    const { hash } = params()
    const file = await deps.store.files.find(plan.id, hash)
    if (file === null) throw new ApiError('not-found')
    if (!(await access.mayRead(by, plan, hash))) throw new ApiError('not-allowed')
    if (name !== undefined || !isImageType(file.type))
      c.header('content-disposition', attachment(downloadName(name ?? '', file.type), file.type))
    return c.body(file.bytes, 200, { 'content-type': FILE_MEDIA_TYPES[file.type] })
  })
}
