/** The simulation's world for a scripted test: for exact statuses and timings, and for faults that no seed injects. */
import type * as Y from 'yjs'
import { expect } from 'vitest'
import type { PlanSession, SetAsideWork } from '../../../client/sync/planSession.ts'
import type { Idb } from '../../../client/sync/storage/idb.ts'
import type { Role } from '#shared/record/roles.ts'
import type { Device } from '../browser/device.ts'
import type { Tab } from '../browser/tab.ts'
import { prepare } from '../run.ts'
import type { Settings } from '../world/context.ts'
import type { LinkFault } from '../world/network.ts'
import { appendWord, textOf } from '../world/planText.ts'
import { World } from '../world/world.ts'

/** The second paragraph, in which scripts type. */
export const LINE = '组织春游。'

/** For `test.each`: the fault of the link that leads to each transport. */
export const TRANSPORTS: [name: string, fault: LinkFault | null][] = [
  ['a socket', null],
  ['HTTP', 'no sockets'],
]

const SETTINGS: Settings = {
  hasRows: false,
  latency: { storage: 1, network: 1, commit: 1 },
  withoutStorage: null,
  isOldWebKit: false,
  maxLooseRows: 300,
}

export function sessionOf({ session, name }: Tab): PlanSession {
  if (session === null) throw new Error(`${name} shows no text`)
  return session
}

export const docOf = (tab: Tab): Y.Doc => sessionOf(tab).doc

export const type = (tab: Tab, words: string): void => appendWord(docOf(tab), 1, words)

export const lineIn = ({ session }: Tab): string | undefined =>
  session === null ? undefined : textOf(session.doc).split('\n')[1]

export const setAsideIn = ({ session }: Tab): readonly SetAsideWork[] => session?.setAsideEdits.get() ?? []

export class Stage {
  readonly world: World
  readonly ai: Device
  readonly bo: Device
  readonly cai: Device

  constructor(world: World) {
    this.world = world
    ;[this.ai, this.bo, this.cai] = world.devices as [Device, Device, Device]
  }

  readonly onServer = (): string | undefined => this.world.server.content.text.split('\n')[1]

  readonly exchanges = (): number => this.world.counts.get('sync over HTTP') ?? 0

  readonly wait = async (ms: number): Promise<void> => {
    await this.world.clock.perform(() => undefined)
    await this.world.clock.advance(ms)
  }

  /** Lets virtual time pass until the condition holds, and fails if that takes longer than `ms`. */
  readonly until = async (condition: () => unknown, ms = 30_000): Promise<void> => {
    await this.world.clock.perform(() => undefined)
    if (!(await this.world.clock.advance(ms, () => Boolean(condition()))))
      throw new Error(`not within ${ms} ms: ${condition.toString()}`)
  }

  readonly saved = (...tabs: Tab[]): Promise<void> =>
    this.until(() => tabs.every(({ status }) => status === 'saved'))

  /** Opens a tab, and waits until it has synced and stored the text. */
  readonly open = async (device: Device, fault: LinkFault | null = null): Promise<Tab> => {
    device.setLink(fault)
    const tab = device.openTab()
    await this.saved(tab)
    await this.wait(100)
    return tab
  }

  /** Closes the plan, lets `change` write to its database, and opens it again. */
  readonly reopen = async (tab: Tab, change?: (db: Idb) => Promise<unknown>): Promise<void> => {
    tab.closePlan()
    await this.wait(100)
    const db = tab.client.openPlanDatabase(tab.device.member.me.user.id, this.world.committee.plan)
    const changed = change?.(db)
    await this.wait(100)
    await changed
    db.close()
    tab.openPlan()
    await this.until(() => tab.session)
  }

  readonly setRole = ({ member }: Device, role: Role): void =>
    void this.world.server.process?.db.run(
      'UPDATE members SET role = ? WHERE user = ?',
      role,
      member.me.user.id,
    )
}

export async function play(
  script: (stage: Stage) => Promise<void>,
  settings: Partial<Settings> = {},
): Promise<void> {
  const world: World = new World(await prepare(), { ...SETTINGS, ...settings }, () => {
    if (world.server.hasChanged) world.server.read()
  })
  await world.run(async () => {
    world.server.start()
    await script(new Stage(world))
  })
  expect(world.errors).toEqual([])
}
