import type { Member } from '../world/committee.ts'
import type { Moment } from '../world/context.ts'
import type { LinkFault } from '../world/network.ts'
import type { Profile } from './page.ts'
import { Storage } from './storage.ts'
import { type Browser, type Surroundings, Tab } from './tab.ts'

export const MAX_TABS = 3

/** One member's browser. */
export class Device implements Browser {
  readonly member: Member
  readonly storage: Storage
  readonly profile: Profile = { channels: new Set(), localStorage: new Map() }
  tabs: Tab[] = []
  cookie: string
  epoch: string
  readonly hasIndexedDb: boolean
  linkFault: LinkFault | null = null
  readonly moments = new Set<Moment>()
  private opened = 0
  private readonly world: Surroundings

  constructor(world: Surroundings, member: Member) {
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
