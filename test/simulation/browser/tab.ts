import type { OpenedPlan, PlanSession } from '../../../client/sync/planSession.ts'
import type { Committee, Member } from '../world/committee.ts'
import type { Context, Moment } from '../world/context.ts'
import { Link, type LinkFault } from '../world/network.ts'
import type { Server } from '../world/server.ts'
import type { Client, LoadClient } from './bundle.ts'
import { Page, type Profile } from './page.ts'
import type { Storage } from './storage.ts'

/** What a tab needs of the world. It adds itself to `changed` for the checks. */
export type Surroundings = Context & {
  server: Server
  committee: Committee
  loadClient: LoadClient
  changed: Set<Tab>
}

/** What the tabs of a device share. */
export type Browser = {
  readonly member: Member
  readonly storage: Storage
  readonly profile: Profile
  readonly hasIndexedDb: boolean
  /** The moments that have occurred since the last step. */
  readonly moments: Set<Moment>
  /** The living tabs, oldest first. */
  tabs: Tab[]
  cookie: string
  /** The epoch that the server last named when a page loaded. */
  epoch: string
  /** The fault of the link that new tabs get. */
  linkFault: LinkFault | null
}

/** One stay on the plan's page, from opening the plan to closing it. */
export type Visit = {
  tab: Tab
  plan: OpenedPlan
  /** When the text was last seen to be read-only. */
  lockedAt: number | null
  /** The member has chosen to work without the device's store. */
  isInMemory: boolean
}

/** The times at which a tab has opened a socket, made a request or shown a new text. */
export type Activity = Record<'socket' | 'request' | 'text', number[]>

export const noActivity = (): Activity => ({ socket: [], request: [], text: [] })

/** A browser tab that runs its own instance of the real client. */
export class Tab {
  readonly device: Browser
  readonly name: string
  readonly link = new Link()
  readonly page: Page
  readonly client: Client
  visit: Visit | null = null
  /** What the tab has done since the last step. */
  recent = noActivity()
  /** How often it has ever done any of that. */
  activity = 0
  private hasEnded = false
  private readonly world: Surroundings

  constructor(world: Surroundings, device: Browser, name: string) {
    this.world = world
    this.device = device
    this.name = name
    this.link.set(device.linkFault)
    this.page = new Page({
      name,
      profile: device.profile,
      indexedDB: device.hasIndexedDb ? device.storage.factoryFor(this) : undefined,
      line: {
        context: world,
        server: world.server,
        link: this.link,
        cookie: () => device.cookie,
        isAlive: this.isAlive,
        onMoment: (moment) => device.moments.add(moment),
        onConnection: (kind, path) => {
          world.log(`${name}: ${kind} ${path.replace(world.committee.plan, 'PLAN')}`)
          this.noteActivity(kind)
        },
      },
    })
    this.client = world.loadClient(this.page.globals)
  }

  readonly isAlive = (): boolean => !this.hasEnded

  get session(): PlanSession | null {
    return this.visit?.plan.session.get() ?? null
  }

  /** The session, if the editor would take typing. A member's page is editable until it knows better. */
  get editable(): PlanSession | null {
    const { session } = this
    return session?.access.get()?.mayWrite === false ? null : session
  }

  /** Whether the page asks the member to wait for the store, or to work without it. */
  get isBlocked(): boolean {
    return this.status === 'StorageError' || this.session?.facts.get().storage === 'blocked'
  }

  get status(): string {
    const { session, visit } = this
    if (session !== null) return this.client.saveStatusOf(session.facts.get()).kind
    return visit === null ? 'closed' : (visit.plan.failure.get()?.name ?? 'loading')
  }

  openPlan({ user } = this.device.member.me): void {
    const { device, world } = this
    // A page asks the server who is signed in, and falls back on what the device remembers.
    if (this.link.fault === null && world.server.process !== null) device.epoch = world.server.epoch
    if (!device.hasIndexedDb) world.count('storage: absent')
    const plan = this.client.openPlan({ user, epoch: device.epoch }, world.committee.plan)
    const visit: Visit = { tab: this, plan, lockedAt: null, isInMemory: !device.hasIndexedDb }
    this.visit = visit
    const notify = (): void => void world.changed.add(this)
    const noteLock = (): void => {
      if (this.editable !== null) return
      visit.lockedAt = world.clock.now
      device.moments.add('locked')
    }
    plan.failure.subscribe(notify)
    plan.session.subscribe(() => {
      const session = plan.session.get()
      if (session === null) return
      const { facts, access, conflicts, setAsideEdits, journal, doc } = session
      for (const observable of [
        facts,
        access,
        conflicts,
        setAsideEdits,
        journal.waiting,
        journal.stored,
        journal.threads,
      ])
        observable.subscribe(notify)
      access.subscribe(noteLock)
      doc.on('update', notify)
      device.moments.add('replaced')
      this.noteActivity('text')
    })
  }

  /** Leaves for another page of the app, so the tab lives on. */
  closePlan(): void {
    void this.visit?.plan.close()
    this.visit = null
  }

  /** After an orderly end the page has had its last events, and what it had sent still arrives. */
  end(isOrderly: boolean): void {
    if (isOrderly) for (const type of ['beforeunload', 'pagehide']) this.page.dispatch(type)
    this.hasEnded = true
    this.visit = null
    this.device.tabs = this.device.tabs.filter((tab) => tab !== this)
    this.page.destroy()
    this.device.storage.release(this, isOrderly)
    const cut = (): void => Array.from(this.link.connections).forEach((connection) => connection.cut())
    if (isOrderly) this.world.clock.after(this.world.settings.latency.network, cut)
    else cut()
  }

  private noteActivity(kind: keyof Activity): void {
    this.recent[kind].push(this.world.clock.now)
    this.activity += 1
    this.world.changed.add(this)
  }

  setLink(fault: LinkFault | null): void {
    const wasOffline = this.link.fault === 'offline'
    this.link.set(fault)
    if (wasOffline !== (fault === 'offline')) this.page.dispatch(wasOffline ? 'online' : 'offline')
  }
}
