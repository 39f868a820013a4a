import type { Updateable } from 'kysely'
import type { CommitteeId } from '#shared/plan/ids.ts'
import { type Locale, RobotFailure, type RobotService } from '#shared/record/reminders/robot.ts'
import { Repository } from '../repository.ts'
import type { Tables } from '../tables.ts'

export type RobotSettings = Locale & { service: RobotService; address: string; secret: string }

export type Robot = RobotSettings & {
  committee: CommitteeId
  since: number
  lastSentAt: number
  revision: number
  attempts: number
  notBefore: number
  failure: RobotFailure | null
}

type Attempt = Pick<Robot, 'attempts' | 'notBefore' | 'failure' | 'lastSentAt'>

/** Group robots, at most one per committee. The columns are described in migration 20. */
export class Robots extends Repository {
  /** Called after a commit that gives a robot something to look at. */
  onWake = (): void => undefined

  async find(committee: CommitteeId): Promise<Robot | null> {
    const row = await this.query
      .selectFrom('robots')
      .select(['committee', 'service', 'address', 'secret', 'lang', 'time_zone as timeZone', 'since'])
      .select(['last_sent_at as lastSentAt', 'revision', 'attempts', 'not_before as notBefore'])
      .select(['failure', 'failure_code as code'])
      .where('committee', '=', committee)
      .executeTakeFirst()
    if (row === undefined) return null
    const { failure, code, ...robot } = row
    const [reason, cause] = failure?.split(' ') ?? []
    return { ...robot, failure: failure === null ? null : RobotFailure.parse({ reason, cause, code }) }
  }

  /** Stores a robot that has just taken a message. A replacement inherits `since`, and so the unsent reminders. */
  async save(committee: CommitteeId, { timeZone, ...settings }: RobotSettings, at: number): Promise<void> {
    const row = { ...settings, time_zone: timeZone, last_sent_at: at }
    await this.query
      .insertInto('robots')
      .values({ ...row, committee, since: at })
      .onConflict((conflict) => conflict.column('committee').doNothing())
      .execute()
    await this.wake(committee, { ...row, attempts: 0, not_before: 0, failure: null, failure_code: null })
  }

  setTimeZone(committee: CommitteeId, timeZone: string): Promise<void> {
    return this.wake(committee, { time_zone: timeZone })
  }

  async remove(committee: CommitteeId): Promise<void> {
    await this.query.deleteFrom('robots').where('committee', '=', committee).execute()
  }

  /** Has the committee's robot, if it has one, look at the plans at once. */
  async wake(committee: CommitteeId, changes: Updateable<Tables['robots']> = {}): Promise<void> {
    const { numUpdatedRows } = await this.update(committee)
      .set((eb) => ({ ...changes, wake_at: 0, revision: eb('revision', '+', 1) }))
      .executeTakeFirst()
    if (numUpdatedRows > 0) this.db.afterCommit(() => this.db.detached(this.onWake))
  }

  /** Does nothing if the robot was woken after it was read. */
  async sleepUntil({ committee, revision }: Robot, at: number): Promise<void> {
    await this.update(committee).set({ wake_at: at }).where('revision', '=', revision).execute()
  }

  /** Does nothing if the robot was replaced after it was read. */
  async recordAttempt(robot: Robot, changes: Partial<Attempt>): Promise<boolean> {
    const { attempts, notBefore, failure, lastSentAt } = { ...robot, ...changes }
    const { numUpdatedRows } = await this.update(robot.committee)
      .set({ attempts, not_before: notBefore, last_sent_at: lastSentAt })
      .set({
        failure: failure && `${failure.reason} ${failure.cause ?? ''}`.trim(),
        failure_code: failure?.code ?? null,
      })
      .where((eb) => eb.and({ address: robot.address, secret: robot.secret }))
      .executeTakeFirst()
    return numUpdatedRows > 0
  }

  wakeTimes(): Promise<{ committee: CommitteeId; at: number }[]> {
    return this.query.selectFrom('robots').select(['committee', 'wake_at as at']).execute()
  }

  /** For a restore: the backup does not know what has been posted since it was made. */
  async skipEverythingBefore(at: number): Promise<void> {
    await this.query.updateTable('robots').set({ since: at, wake_at: 0 }).execute()
  }

  /** Skips `work` while another relay serves this robot. The claim ends with the relay's connection. */
  claim(committee: CommitteeId, work: () => Promise<void>): Promise<void> {
    return this.db.unlessRunning(`robot ${committee}`, work)
  }

  private update(committee: CommitteeId) {
    return this.query.updateTable('robots').where('committee', '=', committee)
  }
}
