import { createHash } from 'node:crypto'
import type { Context } from 'hono'
import type { UserId } from '#shared/plan/ids.ts'
import { importLimit } from '#shared/reading/inputs/importLimit.ts'
import { importApi } from '#shared/wire/routes/imports.ts'
import type { Deps } from '../../features/deps.ts'
import { importFile, importTarget } from '../../features/import/importFile.ts'
import { requirePlan } from '../../features/plans/access.ts'
import { planRow } from '../../features/plans/planRows.ts'
import { ApiError } from '../../lib/apiError.ts'
import { KeyedMutex } from '../../lib/mutex.ts'
import { readChunks } from './body.ts'
import { requireDiskQuota } from '../../features/plans/diskQuota.ts'
import type { Handle } from './router.ts'

/** Hashes each chunk as it arrives, so that a large file never holds up the event loop. */
async function readUpload(c: Context, limit: number): Promise<{ bytes: Uint8Array; hash: string }> {
  const hash = createHash('sha256')
  const chunks: Uint8Array[] = []
  for await (const chunk of readChunks(c, limit)) {
    hash.update(chunk)
    chunks.push(chunk)
  }
  return { bytes: Buffer.concat(chunks), hash: hash.digest('hex') }
}

export function importRoutes(handle: Handle, deps: Deps): void {
  /** A user's uploads are read one after another, which bounds their memory (RULES P7). */
  const uploads = new KeyedMutex<UserId>()

  handle(importApi.file, async ({ c, by, params, query }) => {
    const { id } = params()
    await importTarget(deps.store, by, id)
    const options = query()
    // A response slot would close the connection while a slow file is still being read.
    const slot = deps.relay.connectionLimiter.acquire(by.user, by.session, id)
    if (slot === null) throw new ApiError('too-many')
    const run = async () => {
      requireDiskQuota(deps, by)
      return importFile(deps, by, id, { ...options, ...(await readUpload(c, importLimit(options.name))) })
    }
    const result = await uploads.run(by.user, run).finally(slot.release)
    if (!result.imported) c.status(200)
    return { plan: await planRow(deps, await requirePlan(deps.store, by, id)), ...result }
  })
}
