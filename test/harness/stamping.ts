import { randomBytes } from 'node:crypto'
import { readReviewedFile, type ReviewedFile, stampSender } from '#shared/documents/review/reviewedFile.ts'
import { recoverFileKey, type Sealing, stampPublicKey } from '#shared/documents/review/stampKeys.ts'

const SECRET = Buffer.alloc(32, 7).toString('base64url')
const PUBLIC_KEY = stampPublicKey(SECRET)

/** Stamps a file for a committee that has no server. */
export const testSealing = (): Sealing => ({ publicKey: PUBLIC_KEY, random: randomBytes(32) })

/** Reads a file that `testSealing` stamped, as a writer of `plan` does. */
export function readStamped(bytes: Uint8Array, plan: string): ReviewedFile | null {
  const sender = stampSender(bytes, TextDecoder)
  return readReviewedFile(bytes, plan, TextDecoder, sender && recoverFileKey(plan, SECRET, sender))
}
