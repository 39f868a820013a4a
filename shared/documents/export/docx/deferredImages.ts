/**
 * A Word file with hundreds of photos is written in two steps, so that no more than one is in memory: first an
 * outline, whose image parts only name their files, then a stream that has the files in their place.
 */
import { strFromU8, strToU8, unzipSync, Zip, ZipDeflate } from 'fflate'
import { type Bytes, FileHash, type ImageType } from '#shared/plan/files/file.ts'
import { PlanId } from '#shared/plan/ids.ts'

/** `orientation` is the turn that Word must give the pixels that will be put in. */
export type DeferredImage = { type: ImageType; orientation: number; plan: PlanId }
export type ImageSource = { plan: PlanId; hash: FileHash }

const MARK = 'gongni-image'

export const placeholder = ({ plan, hash }: ImageSource): Uint8Array => strToU8(`${MARK} ${plan} ${hash}`)

function sourceOf(path: string, part: Uint8Array): ImageSource | null {
  if (!path.startsWith('word/media/')) return null
  const [mark, plan, hash] = strFromU8(part.subarray(0, 128), true).split(' ')
  return mark === MARK ? { plan: PlanId.parse(plan), hash: FileHash.parse(hash) } : null
}

/** Null leaves the picture's frame empty. `position` counts from 1 to `count`. */
export type LoadImage = (source: ImageSource, position: number, count: number) => Promise<Uint8Array | null>

/** The finished file, in chunks. */
export async function* streamWithImages(outline: Uint8Array, load: LoadImage): AsyncGenerator<Bytes> {
  const parts = Object.entries(unzipSync(outline))
    .filter(([path]) => !path.endsWith('/'))
    .map(([path, bytes]) => ({ path, bytes, source: sourceOf(path, bytes) }))
  const count = parts.filter(({ source }) => source).length
  const chunks: Bytes[] = []
  const zip = new Zip((error, chunk) => {
    if (error) throw error
    chunks.push(chunk)
  })
  let position = 0
  for (const { path, bytes, source } of parts) {
    // Not "stored": some readers refuse a stored entry whose size follows its data.
    const entry = new ZipDeflate(path, { level: source ? 0 : 6 })
    zip.add(entry)
    entry.push(source ? ((await load(source, ++position, count)) ?? new Uint8Array()) : bytes, true)
    yield* chunks.splice(0)
  }
  zip.end()
  yield* chunks.splice(0)
}
