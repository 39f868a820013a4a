import { createCipheriv, createDecipheriv, createHash, randomBytes } from 'node:crypto'
import type { PlanId } from '#shared/plan/ids.ts'
import type { LinkRequest } from '#shared/wire/routes/exports.ts'
import type { Session } from '../../store/people/sessions.ts'
import type { Store } from '../../store/store.ts'
import { sign } from '../adoption/signing.ts'

const LIFETIME_MS = 10 * 60_000
const CIPHER = 'aes-256-gcm'
const IV_BYTES = 12
const TAG_BYTES = 16

export type Download = { plan: PlanId; by: Pick<Session, 'user' | 'session'>; request: LinkRequest }

/**
 * Short-lived secrets that each allow one export. An in-app browser may hand a download to another app, which has
 * no session cookie and requests the link again, so a ticket works until it expires.
 * A ticket is the encrypted request, so any relay can serve it.
 */
export class DownloadTickets<Content extends object> {
  private readonly store: Store
  private readonly purpose: string

  /** Each purpose has its own key, so a ticket works for no other. */
  constructor(store: Store, purpose: string) {
    this.store = store
    this.purpose = purpose
  }

  async issue(content: Content, now: number): Promise<{ ticket: string; expiresAt: number }> {
    const [iv, expiresAt] = [randomBytes(IV_BYTES), now + LIFETIME_MS]
    const cipher = createCipheriv(CIPHER, await this.key(), iv)
    const json = JSON.stringify({ ...content, expiresAt })
    const ticket = Buffer.concat([iv, cipher.update(json), cipher.final(), cipher.getAuthTag()])
    return { ticket: ticket.toString('base64url'), expiresAt }
  }

  async find(ticket: string, now: number): Promise<Content | null> {
    const [key, bytes] = [await this.key(), Buffer.from(ticket, 'base64url')]
    try {
      const decipher = createDecipheriv(CIPHER, key, bytes.subarray(0, IV_BYTES), {
        authTagLength: TAG_BYTES,
      })
      decipher.setAuthTag(bytes.subarray(-TAG_BYTES))
      const json = Buffer.concat([decipher.update(bytes.subarray(IV_BYTES, -TAG_BYTES)), decipher.final()])
      const download = JSON.parse(json.toString()) as Content & { expiresAt: number }
      return download.expiresAt > now ? download : null
    } catch {
      // The ticket was truncated or altered.
      return null
    }
  }

  /** Ed25519 is deterministic, so every relay derives the same key. The label has the format's version. */
  private async key(): Promise<Buffer> {
    return createHash('sha256')
      .update(await sign(this.store, `gongni-${this.purpose}-ticket 1`))
      .digest()
  }
}
