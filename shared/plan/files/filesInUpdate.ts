import * as Y from 'yjs'
import { FileHash } from './file.ts'

/** The files that an update's attributes refer to. Matched by value: an overwritten attribute's name is not encoded. */
export function filesInUpdate(update: Uint8Array): FileHash[] {
  const hashes = new Set<FileHash>()
  for (const struct of Y.decodeUpdate(update).structs) {
    if (!(struct instanceof Y.Item && struct.content instanceof Y.ContentAny)) continue
    const value: unknown = struct.content.getContent().at(-1)
    const hash = typeof value === 'string' && value.length === 64 ? FileHash.safeParse(value).data : undefined
    if (hash !== undefined) hashes.add(hash)
  }
  return [...hashes]
}
