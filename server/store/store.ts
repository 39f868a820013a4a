import { DEFAULT_LIMITS, type Limits } from '../lib/limits.ts'
import { Baselines } from './adoption/baselines.ts'
import { FrozenTexts } from './adoption/frozenTexts.ts'
import { SyncTimes } from './adoption/syncTimes.ts'
import type { Database, LockScope } from './database.ts'
import { Repository } from './repository.ts'
import { FederationInvites } from './federation/federationInvites.ts'
import { Federations } from './federation/federations.ts'
import { Submissions } from './federation/submissions.ts'
import { Files } from './files/files.ts'
import { AutoVersions } from './history/autoVersions.ts'
import { VersionStore } from './history/versions.ts'
import { InstallationMeta } from './meta.ts'
import { ApiTokens } from './people/apiTokens.ts'
import { CalendarFeeds } from './people/calendarFeeds.ts'
import { Committees } from './people/committees.ts'
import { Devices } from './people/devices.ts'
import { Invites } from './people/invites.ts'
import { JoinRequests } from './people/joinRequests.ts'
import { LoginLinks } from './people/loginLinks.ts'
import { Members } from './people/members.ts'
import { ServerMoves } from './people/moves.ts'
import { OpenLinks } from './people/openLinks.ts'
import { Permissions } from './people/permissions.ts'
import { Sessions } from './people/sessions.ts'
import { Shares } from './people/shares.ts'
import { StartLinks } from './people/startLinks.ts'
import { JournalStore } from './record/journal.ts'
import { RobotOutbox } from './reminders/robotOutbox.ts'
import { Robots } from './reminders/robots.ts'
import { Templates } from './templates/templates.ts'
import { Appender } from './text/appender.ts'
import { ClientIds } from './text/clientIds.ts'
import { openLog } from './text/openLog.ts'
import { Plans } from './text/plans.ts'
import { PlanSummaries } from './text/planSummaries.ts'
import { Texts } from './text/texts.ts'
import type { TextStore } from './text/textStore.ts'
import type { Verification } from './verify/types.ts'

/** All repositories over one database. See docs/develop/server.md. */
export class Store extends Repository {
  readonly maintenance = this.db.maintenance
  readonly [Symbol.asyncDispose] = this.maintenance.close
  readonly meta = new InstallationMeta(this.db)
  readonly committees = new Committees(this.db)
  readonly federationInvites = new FederationInvites(this.db)
  readonly federations = new Federations(this.db)
  readonly submissions = new Submissions(this.db)
  readonly members = new Members(this.db)
  readonly moves = new ServerMoves(this.db)
  readonly sessions = new Sessions(this.db)
  readonly devices = new Devices(this.db)
  readonly shares = new Shares(this.db)
  readonly invites = new Invites(this.db)
  readonly joinRequests = new JoinRequests(this.db)
  readonly startLinks = new StartLinks(this.db)
  readonly loginLinks = new LoginLinks(this.db)
  readonly openLinks = new OpenLinks(this.db)
  readonly apiTokens = new ApiTokens(this.db)
  readonly calendarFeeds = new CalendarFeeds(this.db)
  readonly permissions = new Permissions(this.db)
  readonly journal = new JournalStore(this.db)
  readonly frozenTexts = new FrozenTexts(this.db)
  readonly baselines = new Baselines(this.db)
  readonly syncTimes = new SyncTimes(this.db)
  readonly files = new Files(this.db)
  readonly templates = new Templates(this.db)
  readonly robots = new Robots(this.db)
  readonly robotOutbox = new RobotOutbox(this.db)
  readonly log = openLog(this.db)
  readonly plans = new Plans(this.db, this.log)
  readonly planSummaries = new PlanSummaries(this.db)
  readonly versions = new VersionStore(this.db, this.log)
  readonly autoVersions = new AutoVersions(this.log, this.versions)
  readonly texts = new Texts(this.db, this.log, this.versions)
  readonly clientIds: ClientIds
  /** The relay's view. It sees committed data only, so a transaction must never await it. */
  readonly forRelay: TextStore

  constructor(db: Database, limits: Limits = DEFAULT_LIMITS) {
    super(db)
    this.clientIds = new ClientIds(db, limits)
    const appender = new Appender(db, this)
    // Detached, because a relay timer started during a transaction inherits its async context.
    this.forRelay = {
      append: (batch, at) => db.detached(() => appender.append(batch, at)),
      load: (plan, seq) => db.detached(() => this.texts.stored(plan, seq)),
      access: (...args) => db.detached(() => this.permissions.of(...args)),
      clientOwner: (...args) => db.detached(() => this.clientIds.owner(...args)),
      changes: () => db.detached(() => this.permissions.changes()),
    }
    if (db.engine === 'postgres')
      this.forRelay.accessOfAll = (...args) => db.detached(() => this.permissions.ofAll(...args))
  }

  get location(): string {
    return this.db.location
  }

  /**
   * A unit of work: every repository call made by `work` commits or rolls back together. Others that
   * need the same lock wait meanwhile, so `work` must not await the network, a worker or the relay.
   */
  transaction<T>(work: () => Promise<T>, lock?: LockScope): Promise<T> {
    return this.db.transaction(work, lock)
  }

  /** Calls back once the caller's transaction has committed, and never if it rolls back. */
  afterCommit(callback: () => void): void {
    this.db.afterCommit(callback)
  }

  /** Checks every text and journal as of one moment (RULES O4). */
  async verify(): Promise<Verification> {
    // Loaded on demand: the server and its worker never need the event and text schemas it imports.
    const { verifyStore } = await import('./verify/verifyStore.ts')
    return verifyStore(this.db)
  }
}
