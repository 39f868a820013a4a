import { createHmac, hash } from 'node:crypto'
import type { CommitteeId } from '#shared/plan/ids.ts'
import { generatePrivateKey, publicKeyOf } from './adoption/ed25519.ts'
import { Repository } from './repository.ts'
import { randomId } from './secrets.ts'
import type { Tables } from './tables.ts'

/** An installation is named after its signing key, so backups that are older than the id have one too. */
export const installationOf = (signingKey: string): string =>
  hash('sha256', publicKeyOf(signingKey)).slice(0, 32)

/** Facts about the installation. */
export class InstallationMeta extends Repository {
  /** The installation's id. A restore and `gongni move` keep it; a committee's archive does not. */
  async installation(): Promise<string> {
    return installationOf(await this.ensureSigningKey())
  }

  /** Identifies this history of the data. A client from another epoch sets its unsent work aside (RULES O3). */
  async epoch(): Promise<string> {
    return (await this.get('epoch')) ?? ''
  }

  /** For a restore. */
  async beginEpoch(): Promise<void> {
    await this.set('epoch', randomId())
    await this.set('restored', '1')
  }

  /** False also after a restore by a version that did not note it. */
  async wasRestored(): Promise<boolean> {
    return (await this.get('restored')) !== null
  }

  /** The server's last public address, for the links that commands print. */
  address(): Promise<string | null> {
    return this.get('address')
  }

  setAddress(url: string): Promise<void> {
    return this.set('address', url)
  }

  /** When the last verified backup was written, or null. */
  async lastBackup(): Promise<number | null> {
    return Number(await this.get('last-backup')) || null
  }

  setLastBackup(at: number): Promise<void> {
    return this.set('last-backup', String(at))
  }

  /** The span of event times that a chair has put down to a clock that ran ahead. */
  async misdated(): Promise<{ after: number; until: number }> {
    const [after = 0, until = 0] = (await this.get('misdated'))?.split(' ').map(Number) ?? []
    return { after, until }
  }

  setMisdated(after: number, until: number): Promise<void> {
    return this.set('misdated', `${after} ${until}`)
  }

  /** Returns the signing key, which it creates if there is none. */
  async ensureSigningKey(): Promise<string> {
    return (await this.signingKey()) ?? this.initSigningKey(generatePrivateKey())
  }

  /** The private key that seals adopted plans, or null before setup. */
  signingKey(): Promise<string | null> {
    return this.get('signing-key')
  }

  /** Stores `candidate` unless there is a key already, and returns the stored one. */
  async initSigningKey(candidate: string): Promise<string> {
    await this.query
      .insertInto('meta')
      .values({ key: 'signing-key', value: candidate })
      .onConflict((conflict) => conflict.doNothing())
      .execute()
    return (await this.signingKey()) ?? candidate
  }

  /**
   * The secret that opens a committee's Word stamps. It follows from the signing key, so a backup of any age has it.
   * A committee that came in an archive keeps the one that it brought.
   */
  async stampSecret(committee: CommitteeId): Promise<string> {
    const key = `stamp-secret ${committee}` as const
    return (
      (await this.get(key)) ??
      createHmac('sha256', await this.ensureSigningKey())
        .update(key)
        .digest('base64url')
    )
  }

  setStampSecret(committee: CommitteeId, secret: string): Promise<void> {
    return this.set(`stamp-secret ${committee}`, secret)
  }

  async get(key: Tables['meta']['key']): Promise<string | null> {
    const row = await this.query.selectFrom('meta').select('value').where('key', '=', key).executeTakeFirst()
    return row?.value ?? null
  }

  async set(key: Tables['meta']['key'], value: string): Promise<void> {
    await this.query
      .insertInto('meta')
      .values({ key, value })
      .onConflict((conflict) => conflict.column('key').doUpdateSet({ value }))
      .execute()
  }
}
