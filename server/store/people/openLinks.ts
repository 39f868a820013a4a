import { Repository } from '../repository.ts'

/** Every kind of link that lets somebody in. */
export class OpenLinks extends Repository {
  /** For a restore: the backup does not know which were used, revoked or declined since it was made. */
  async revokeAll(at: number): Promise<void> {
    for (const table of ['invites', 'federation_invites'] as const)
      await this.query.updateTable(table).set({ revoked_at: at }).where('revoked_at', 'is', null).execute()
    for (const table of ['login_links', 'join_requests'] as const)
      await this.query.deleteFrom(table).execute()
  }
}
