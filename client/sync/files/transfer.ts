import { FILE_MEDIA_TYPES, type FileContent, type FileHash, FileType } from '#shared/plan/files/file.ts'
import type { PlanId, UserId } from '#shared/plan/ids.ts'
import { BINARY, routeUrl } from '#shared/wire/route.ts'
import { fileApi } from '#shared/wire/routes/files.ts'
import { call } from '../../api/call.ts'
import { parseJsonBytes, request } from '../../api/request.ts'
import { fileCache } from './fileCache.ts'

/**
 * Links the file if the server has it, else uploads this device's copy, if any.
 * Throws ResponseError or NetworkError.
 */
export async function sendFile(user: UserId, plan: PlanId, hash: FileHash): Promise<void> {
  const { linked } = await call(fileApi.link, { params: { plan, hash }, from: user })
  const file = linked ? null : await fileCache(user).get(hash)
  if (file === null) return
  const init = { method: fileApi.upload.method, headers: { 'content-type': BINARY }, body: file.bytes }
  await request(routeUrl(fileApi.upload, { plan }), init, user, (bytes) =>
    fileApi.upload.response.parse(parseJsonBytes(bytes)),
  )
}

/** Downloads run one at a time, leaving the session's connection slots and bandwidth to sync. */
let lastDownload: Promise<unknown> = Promise.resolve()

/** From the cache, else from the server. Null if neither can provide it now. */
export async function loadFile(user: UserId, plan: PlanId, hash: FileHash): Promise<FileContent | null> {
  const cache = fileCache(user)
  const download = async (): Promise<FileContent> => {
    const file = await request(routeUrl(fileApi.get, { plan, hash }), {}, user, (bytes, mediaType) => ({
      type: FileType.parse(FileType.options.find((type) => FILE_MEDIA_TYPES[type] === mediaType)),
      bytes: new Uint8Array(bytes),
    }))
    void cache.put(hash, file)
    return file
  }
  const cached = await cache.get(hash)
  if (cached !== null) return cached
  const result = lastDownload.then(async () => (await cache.get(hash)) ?? download()).catch(() => null)
  lastDownload = result
  return result
}
