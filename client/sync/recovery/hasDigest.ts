/** Not part of the first load, because the first comparison comes seconds later. */
import { digest as sha256 } from 'lib0/hash/sha256'
import type * as Y from 'yjs'
import { docDigest } from '#shared/text/digest.ts'

/** Web Crypto is unavailable on plain http. */
const hash = (content: string): Uint8Array => sha256(new TextEncoder().encode(content))

/** The relay digests the view that the user may have. A new writer's copy has blank entries, and so matches neither. */
export const hasDigest = (doc: Y.Doc, digest: Uint8Array): boolean =>
  (['whole', 'present'] as const).some((view) =>
    docDigest(doc, hash, view).every((byte, index) => byte === digest[index]),
  )
