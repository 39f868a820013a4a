import { z } from 'zod'
import { CommitteeId } from '#shared/plan/ids.ts'
import { InstallationMeta } from '../meta.ts'
import { Repository } from '../repository.ts'
import type { Tables } from '../tables.ts'

export const ServerMove = z.object({
  committee: CommitteeId,
  /** The new server's origin. */
  to: z.string(),
  at: z.number(),
  /** Seals the login links that the old server makes for the new one. Each move has its own. */
  key: z.string(),
  /** On the new server: the copied sessions that have arrived, each with its link's expiry. */
  used: z.record(z.string(), z.number()),
  /** On the new server: the copied credentials have been ended. */
  isRetired: z.literal(true).optional(),
})
export type ServerMove = z.infer<typeof ServerMove>

/** A move is a departure on the old server. The new one turns its copy of that into an arrival. */
type Side = 'departure' | 'arrival'

/** Planned moves to another server (RULES O10). They are rows of `meta`, so every copy of the data has them. */
export class ServerMoves extends Repository {
  private readonly meta = new InstallationMeta(this.db)

  async find(side: Side, committee: CommitteeId): Promise<ServerMove | null> {
    const value = await this.meta.get(`${side}:${committee}`)
    return value === null ? null : ServerMove.parse(JSON.parse(value))
  }

  async list(side: Side): Promise<ServerMove[]> {
    const pattern: Tables['meta']['key'] = `${side}:%`
    const rows = await this.query.selectFrom('meta').select('value').where('key', 'like', pattern).execute()
    return rows.map(({ value }) => ServerMove.parse(JSON.parse(value)))
  }

  save(side: Side, move: ServerMove): Promise<void> {
    return this.meta.set(`${side}:${move.committee}`, JSON.stringify(move))
  }

  async removeDeparture(committee: CommitteeId): Promise<void> {
    await this.query.deleteFrom('meta').where('key', '=', `departure:${committee}`).execute()
  }
}
