/**
 * Login links that the old server makes for the new one, after the data was copied (RULES O10).
 *
 * A link is the member's session secret, encrypted with the move's key. The new server has that key and the session's
 * hash in its copy. Neither a backup nor the chair can make one, since only the member's browser has the secret.
 */
import { createCipheriv, createDecipheriv, randomBytes } from 'node:crypto'
import type { UsableLink } from '../../store/people/loginLinks.ts'
import type { ServerMove } from '../../store/people/moves.ts'
import type { Session } from '../../store/people/sessions.ts'
import type { Store } from '../../store/store.ts'

const CIPHER = 'aes-128-gcm'
/** A link's parts, in order. The expiry begins the nonce, so the tag covers it. */
const BYTES = { expiry: 6, nonce: 12, secret: 16, tag: 16 }

const keyOf = ({ key }: ServerMove): Buffer => Buffer.from(key, 'base64url')

export function sealArrivalLink(move: ServerMove, secret: string, expires: number): string {
  const nonce = randomBytes(BYTES.nonce)
  nonce.writeUIntBE(expires, 0, BYTES.expiry)
  const cipher = createCipheriv(CIPHER, keyOf(move), nonce)
  const sealed = [cipher.update(secret, 'base64url'), cipher.final(), cipher.getAuthTag()]
  return Buffer.concat([nonce, ...sealed]).toString('base64url')
}

/** The session's secret, or null if the link is of another move or was changed. */
function unseal(move: ServerMove, link: Buffer): string | null {
  const decipher = createDecipheriv(CIPHER, keyOf(move), link.subarray(0, BYTES.nonce))
  decipher.setAuthTag(link.subarray(-BYTES.tag))
  try {
    const secret = decipher.update(link.subarray(BYTES.nonce, -BYTES.tag))
    return Buffer.concat([secret, decipher.final()]).toString('base64url')
  } catch {
    return null
  }
}

/**
 * Null if the link is unknown, or its device has been signed out here. A session arrives once, since its cookie may
 * have been overheard. After that its links only lead on a browser that is `signedIn` as the same person.
 */
export async function findArrivalLink(
  { moves, sessions }: Store,
  token: string,
  at: number,
  signedIn: readonly Session[],
): Promise<UsableLink | 'expired' | null> {
  const link = Buffer.from(token, 'base64url')
  if (link.length !== BYTES.nonce + BYTES.secret + BYTES.tag) return null
  const expires = link.readUIntBE(0, BYTES.expiry)
  for (const move of await moves.list('arrival')) {
    const secret = unseal(move, link)
    const found = secret === null ? null : await sessions.findForArrival(secret, at)
    if (found === null) continue
    const { session, user, committee } = found
    const isSpent = session in move.used && !signedIn.some((one) => one.user === user)
    if (committee !== move.committee || isSpent) return null
    if (expires <= at) return 'expired'
    const use = (): Promise<void> =>
      moves.save('arrival', { ...move, used: { ...move.used, [session]: expires } })
    return { user, committee, use }
  }
  return null
}
