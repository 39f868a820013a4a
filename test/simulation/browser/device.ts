import type { Member } from '../world/committee.ts'
import type { Moment } from '../world/context.ts'
import type { LinkFault } from '../world/network.ts'
import type { World } from '../world/world.ts'
import type { Profile } from './page.ts'
import { Storage } from './storage.ts'
import { Tab } from './tab.ts'

export const MAX_TABS = 3

/** One member's browser. */
export class Device {
  readonly member: Member
  readonly storage: Storage
  readonly profile: Profile = { channels: new Set(), localStorage: new Map() }
  /** The living tabs, oldest first. */
  tabs: Tab[] = []
  cookie: string
  /** The epoch that the server last named when a page loaded. */
  epoch: string
  readonly hasIndexedDb: boolean
  /** The fault of the link that new tabs get. */
  linkFault: LinkFault | null = null
  /** The moments that have occurred since a step began to wait for one. */
  readonly moments = new Set<Moment>()
  private opened = 0
  private readonly world: World

  constructor(world: World, member: Member) {
    this.world = world
    this.member = member
    this.hasIndexedDb = world.committee.members.indexOf(member) !== world.settings.withoutStorage
    if (!this.hasIndexedDb) world.tell(`${member.name}’s browser has no IndexedDB.`)
    this.cookie = member.cookie
    this.epoch = world.server.epoch
    this.storage = new Storage(world, (moment) => this.moments.add(moment))
  }

  get name(): string {
    return this.member.name
  }

  openTab(): Tab {
    this.opened += 1
    const tab = new Tab(this.world, this, `${this.name}’s tab ${this.opened}`)
    this.tabs.push(tab)
    tab.openPlan()
    return tab
  }

  setLink(fault: LinkFault | null): void {
    this.linkFault = fault
    for (const tab of this.tabs) tab.setLink(fault)
  }
}
