/** What goes wrong. */
import { openBallot, post, withdraw } from '../../harness/adoption.ts'
import type { Device } from '../browser/device.ts'
import type { Outage, StorageFault } from '../browser/storage.ts'
import type { Ledger } from '../checks/ledger.ts'
import { offerOf } from '../checks/offers.ts'
import type { LinkFault } from '../world/network.ts'
import type { CommitFault } from '../world/server.ts'
import type { World } from '../world/world.ts'
import type { Action } from './step.ts'

const linkFault =
  (fault: LinkFault, story: string): Action =>
  ({ device, untilOver }) => {
    device.setLink(fault)
    const length = untilOver(() => {
      if (device.linkFault === fault) device.setLink(null)
    })
    return `${device.name}’s network ${story} ${length}.`
  }

const storageFault =
  (fault: StorageFault, story: string): Action =>
  ({ world, device: { name, storage }, untilOver }) => {
    const outage: Outage = { fault, isTextOnly: world.random.chance(0.5) }
    storage.outages.add(outage)
    const length = untilOver(() => storage.outages.delete(outage))
    return `${name}’s ${outage.isTextOnly ? 'database of the text' : 'storage'} ${story} ${length}.`
  }

const commitFault =
  (fault: CommitFault, story: string): Action =>
  ({ world: { server }, untilOver }) => {
    server.commitFault = fault
    return `The server’s commits ${story} ${untilOver(() => (server.commitFault = null))}.`
  }

async function signIn({ server }: World, device: Device): Promise<void> {
  const sessions = server.process?.store.sessions
  const { user, committee } = device.member.me
  const session = await sessions?.find(device.cookie.split('=')[1] ?? '', Date.now())
  if (sessions === undefined || session?.user === user.id) return
  device.cookie = `gongni=${await sessions.create(user.id, committee.id, Date.now())}`
}

/** The chair first closes every thread, and decides every conflict for the text as it is. */
async function freeze({ server, committee: { plan } }: World, ledger: Ledger): Promise<void> {
  const chair = server.chair()
  for (const [id, body] of server.content.unsettled) {
    const isConflict = body.kind === 'conflict-opened'
    if (isConflict) ledger.releaseOffers([offerOf(body.conflict)])
    await post(
      chair,
      plan,
      isConflict
        ? { kind: 'conflict-decided', event: id, choice: 'theirs' }
        : { kind: 'resolve', thread: id },
    )
  }
  server.ballot = await openBallot(chair, plan, [chair])
  server.hasChanged = true
}

function withdrawBallot({ server }: World): void {
  if (server.ballot === null || server.process === null) return
  void withdraw(server.chair(), server.ballot).then(() => (server.hasChanged = true))
  server.ballot = null
}

export const NETWORK_FAULTS = {
  'link: down': linkFault('down', 'is down'),
  'link: offline': linkFault('offline', 'is switched off'),
  'link: stalled': linkFault('stalled', 'stalls'),
  'link: answers lost': linkFault('deaf', 'loses every answer'),
  'link: no sockets': linkFault('no sockets', 'blocks WebSockets'),
  'link: no requests': linkFault('no requests', 'carries only WebSockets'),

  /** Only the device's other tabs then learn what happens on the server. */
  'link: one tab cut off': ({ device, tab, untilOver }) => {
    if (tab === undefined) return null
    tab.setLink('down')
    return `${tab.name} alone has no connection ${untilOver(() => tab.setLink(device.linkFault))}.`
  },

  'online event': ({ device }) => {
    for (const { page } of device.tabs) page.dispatch('online')
    return device.tabs.length === 0 ? null : `${device.name}’s browser fires "online".`
  },
} satisfies Record<string, Action>

export const SERVER_FAULTS = {
  crash: ({ world: { server }, untilOver }) => {
    if (server.process === null) return null
    server.crash()
    return `The server crashes, and is down ${untilOver(() => server.start())}.`
  },

  'commit: slow': commitFault('slow', 'are slow'),
  'commit: fails': commitFault('fails', 'often fail'),
  'commit: fails when written': commitFault(
    'fails when written',
    'often report an error although they are written',
  ),

  /** A run is too short for the relay to ask for one. A plan that is loaded later starts from it. */
  snapshot: ({ world: { server } }) => {
    void server.compact()
    return server.process && 'The server stores a snapshot.'
  },

  backup: ({ world: { server } }) => {
    server.takeBackup()
    return 'The server writes a backup.'
  },

  restore: ({ world, ledger }) => {
    const { server } = world
    const before = server.content
    server.restore()
    server.read()
    server.hasChanged = true
    ledger.noteRestore(before, server.content)
    return 'The last backup is restored.'
  },

  freeze: ({ world, ledger, untilOver }) => {
    if (world.server.process === null || world.server.ballot !== null) return null
    void freeze(world, ledger)
    return `A ballot freezes the text ${untilOver(() => withdrawBallot(world))}.`
  },

  'sign-out': ({ world, device, untilOver }) => {
    if (world.server.process === null || device.cookie === world.committee.chairCookie) return null
    void world.server.answer('/api/logout', { method: 'POST' }, device.cookie)
    return `${device.name} is signed out ${untilOver(() => void signIn(world, device))}.`
  },

  'somebody else signs in': ({ world, device, untilOver }) => {
    device.cookie = world.committee.chairCookie
    for (const { page } of device.tabs) page.dispatch('online')
    return `The chair uses ${device.name}’s browser ${untilOver(() => void signIn(world, device))}.`
  },
} satisfies Record<string, Action>

export const STORAGE_FAULTS = {
  'storage: slow': storageFault('slow', 'is slow'),
  'storage: slow to open': storageFault('slow to open', 'takes 4 to 9 s to open'),
  'storage: fails to open': storageFault('fails to open', 'fails to open'),
  'storage: aborts': storageFault('aborts', 'aborts every other transaction'),
  'storage: throws': storageFault('throws', 'throws at every other put'),
  'storage: full': storageFault('full', 'is full'),

  'storage: dead': ({ world, device: { name, storage, tabs }, untilOver }) => {
    const isForOpenTabs = world.random.chance(0.5)
    const outage: Outage = { fault: 'dead', isTextOnly: false, ...(isForOpenTabs && { users: [...tabs] }) }
    storage.outages.add(outage)
    storage.disconnect(world.random.chance(0.5))
    const length = isForOpenTabs ? 'in the open tabs' : untilOver(() => storage.outages.delete(outage))
    return `${name}’s storage process dies, and nothing opens ${length}.`
  },

  'storage: dead in one tab': ({ device: { storage }, tab, untilOver }) => {
    if (tab === undefined) return null
    const outage: Outage = { fault: 'dead', isTextOnly: false, users: [tab] }
    storage.outages.add(outage)
    storage.disconnect(true)
    return `${tab.name} alone can open no database ${untilOver(() => storage.outages.delete(outage))}.`
  },

  'storage: evicted': ({ ledger, device }) => {
    device.storage.evict()
    ledger.noteEviction(device)
    return `${device.name}’s browser evicts its storage.`
  },
} satisfies Record<string, Action>

/** Ends every fault but the absence of IndexedDB. */
export function stopFaults(world: World): void {
  world.server.commitFault = null
  world.server.start()
  withdrawBallot(world)
  for (const device of world.devices) {
    device.storage.outages.clear()
    device.setLink(null)
    void signIn(world, device)
  }
}
