import { DAY_MS } from '#shared/plan/calendar/durations.ts'
import type { CommitteeId } from '#shared/plan/ids.ts'
import { Repository } from '../repository.ts'
import type { Tables } from '../tables.ts'

type State = Tables['robot_outbox']['state']

/** Longer than any reminder stays current, so that none is queued twice. */
const KEEP_SENT_MS = 60 * DAY_MS

/** The reminders that a robot has to post, and has posted. */
export class RobotOutbox extends Repository {
  async keys(committee: CommitteeId, state: State): Promise<Set<string>> {
    const rows = await this.query
      .selectFrom('robot_outbox')
      .select('reminder')
      .where((eb) => eb.and({ committee, state }))
      .execute()
    return new Set(rows.map(({ reminder }) => reminder))
  }

  /** Queues the `current` reminders that are new, and drops the unsent ones that are no longer current. */
  async update(committee: CommitteeId, current: readonly string[], at: number): Promise<void> {
    await this.rowsToDelete(committee)
      .where((eb) => eb('state', '<>', 'sent').or('queued_at', '<', at - KEEP_SENT_MS))
      .$if(current.length > 0, (query) => query.where('reminder', 'not in', current))
      .execute()
    if (current.length === 0) return
    await this.query
      .insertInto('robot_outbox')
      .values(current.map((reminder) => ({ committee, reminder, state: 'waiting', queued_at: at })))
      .onConflict((conflict) => conflict.doNothing())
      .execute()
  }

  async mark(committee: CommitteeId, keys: readonly string[], state: State): Promise<void> {
    if (keys.length === 0) return
    await this.query
      .updateTable('robot_outbox')
      .set({ state })
      .where('committee', '=', committee)
      .where('reminder', 'in', keys)
      .execute()
  }

  /** For when the robot works again. */
  async requeueFailed(committee: CommitteeId): Promise<void> {
    await this.mark(committee, [...(await this.keys(committee, 'failed'))], 'waiting')
  }

  async clear(committee: CommitteeId): Promise<void> {
    await this.rowsToDelete(committee).execute()
  }

  private rowsToDelete(committee: CommitteeId) {
    return this.query.deleteFrom('robot_outbox').where('committee', '=', committee)
  }
}
