import { DEFAULT_LIMITS, type Limits } from '../lib/limits.ts'
import { Baselines } from './adoption/baselines.ts'
import { FrozenTexts } from './adoption/frozenTexts.ts'
import { SyncTimes } from './adoption/syncTimes.ts'
import type { Database, LockScope, Maintenance } from './database.ts'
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
import type { UpdateLog } from './text/updateLog.ts'
import type { Verification } from './verify/types.ts'

/** All repositories over one database. See docs/develop/server.md. */
export class Store {
  readonly meta: InstallationMeta
  readonly committees: Committees
  readonly federationInvites: FederationInvites
  readonly federations: Federations
  readonly submissions: Submissions
  readonly members: Members
  readonly moves: ServerMoves
  readonly sessions: Sessions
  readonly devices: Devices
  readonly shares: Shares
  readonly invites: Invites
  readonly joinRequests: JoinRequests
  readonly startLinks: StartLinks
  readonly loginLinks: LoginLinks
  readonly openLinks: OpenLinks
  readonly apiTokens: ApiTokens
  readonly calendarFeeds: CalendarFeeds
  readonly permissions: Permissions
  readonly plans: Plans
  readonly planSummaries: PlanSummaries
  readonly log: UpdateLog
  readonly texts: Texts
  readonly clientIds: ClientIds
  readonly versions: VersionStore
  readonly autoVersions: AutoVersions
  readonly journal: JournalStore
  readonly frozenTexts: FrozenTexts
  readonly baselines: Baselines
  readonly syncTimes: SyncTimes
  readonly files: Files
  readonly templates: Templates
  readonly robots: Robots
  readonly robotOutbox: RobotOutbox
  /** The relay's view. It sees committed data only, so a transaction must never await it. */
  readonly forRelay: TextStore
  readonly maintenance: Maintenance
  private readonly db: Database

  constructor(db: Database, limits: Limits = DEFAULT_LIMITS) {
    this.db = db
    this.maintenance = db.maintenance
    this.meta = new InstallationMeta(db)
    this.committees = new Committees(db)
    this.federationInvites = new FederationInvites(db)
    this.federations = new Federations(db)
    this.submissions = new Submissions(db)
    this.members = new Members(db)
    this.moves = new ServerMoves(db)
    this.sessions = new Sessions(db)
    this.devices = new Devices(db)
    this.shares = new Shares(db)
    this.invites = new Invites(db)
    this.joinRequests = new JoinRequests(db)
    this.startLinks = new StartLinks(db)
    this.loginLinks = new LoginLinks(db)
    this.openLinks = new OpenLinks(db)
    this.apiTokens = new ApiTokens(db)
    this.calendarFeeds = new CalendarFeeds(db)
    this.permissions = new Permissions(db)
    this.journal = new JournalStore(db)
    this.frozenTexts = new FrozenTexts(db)
    this.baselines = new Baselines(db)
    this.syncTimes = new SyncTimes(db)
    this.files = new Files(db)
    this.templates = new Templates(db)
    this.robots = new Robots(db)
    this.robotOutbox = new RobotOutbox(db)
    this.log = openLog(db)
    this.plans = new Plans(db, this.log)
    this.planSummaries = new PlanSummaries(db)
    this.clientIds = new ClientIds(db, limits)
    this.versions = new VersionStore(db, this.log)
    this.autoVersions = new AutoVersions(this.log, this.versions)
    this.texts = new Texts(db, this.log, this.versions)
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
