import { randomBytes } from 'node:crypto'
import { readFileSync, writeFileSync } from 'node:fs'
import { nativeHash } from '../../server/store/files/files.ts'
import type { Store } from '../../server/store/store.ts'
import type { FileHash } from '#shared/plan/files/file.ts'
import type { PlanId } from '#shared/plan/ids.ts'

/** Stores a file of random, and so incompressible, bytes. */
export async function addPhoto(
  store: Store,
  plan: PlanId,
  size = 2_000,
): Promise<{ hash: FileHash; bytes: Buffer }> {
  const bytes = randomBytes(size)
  const hash = nativeHash(bytes)
  await store.files.add(plan, { hash, type: 'jpg', bytes })
  return { hash, bytes }
}

/** Whether a file holds this content. Its start is enough, and is not split over database pages. */
export const holds = (file: string, content: Buffer): boolean =>
  readFileSync(file).includes(content.subarray(0, 12))

/** Flips one bit of the content inside a file. */
export function damage(file: string, content: Buffer): void {
  const bytes = readFileSync(file)
  const at = bytes.indexOf(content.subarray(0, 12)) + 2
  if (at < 2) throw new Error(`${file} does not hold the content`)
  bytes.writeUInt8(bytes.readUInt8(at) ^ 1, at)
  writeFileSync(file, bytes)
}
