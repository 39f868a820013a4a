import { createEncoder, toUint8Array, writeAny } from 'lib0/encoding'
import type { UserId } from '#shared/plan/ids.ts'
import { MAX_RECOVERY_BYTES } from '#shared/wire/recoveryFile.ts'
import { BINARY, routeUrl } from '#shared/wire/route.ts'
import { RecoveryAnswer, recoveryApi, START_HEADER } from '#shared/wire/routes/recovery.ts'
import { parseJson, request } from '../../api/request.ts'

/** Has the server check the files or, given the `chair`, recover from them. Throws ApiError or NetworkError. */
export async function sendFiles(
  token: string,
  chosen: readonly File[],
  chair?: UserId,
): Promise<RecoveryAnswer> {
  const files = []
  let size = 0
  for (const file of chosen) {
    size += file.size
    if (size > MAX_RECOVERY_BYTES) return { status: 'refused', file: file.name, problem: 'too-large' }
    files.push({ name: file.name, bytes: new Uint8Array(await file.arrayBuffer()) })
  }
  const encoder = createEncoder()
  writeAny(encoder, { files, chair })
  const headers = { 'content-type': BINARY, [START_HEADER]: token }
  const init = { method: recoveryApi.recover.method, headers, body: toUint8Array(encoder) }
  return request(routeUrl(recoveryApi.recover), init, null, (bytes) => RecoveryAnswer.parse(parseJson(bytes)))
}
