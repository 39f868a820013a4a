/** The checks that need the faults to have stopped. */
import type { Device } from '../browser/device.ts'
import type { Tab } from '../browser/tab.ts'
import { figureIn, wordsIn } from '../world/planText.ts'
import { viewOf } from '../world/view.ts'
import type { World } from '../world/world.ts'
import { describe, deviceOf, type Entry, isOffered, isOpen, type Ledger, timesOn } from './ledger.ts'
import { keptIn, type Offer, offersOf } from './offers.ts'
import { type Rule, verify } from './rules.ts'

/** Longer than the longest backoff and the longest timeout together. */
const SETTLE_MS = 90_000
/** Longer than the longest backoff, so that a retry which is still waiting would show. */
const QUIET_MS = 31_000

const sum = (numbers: number[]): number => numbers.reduce((total, one) => total + one, 0)

const openTabs = (world: World): Tab[] => world.tabs.filter(({ visit }) => visit !== null)

/** What keeps a tab from being in step with the server, or null. */
function lagOf(world: World, { name, session, status }: Tab): string | null {
  if (session === null) return `${name} stays at "${status}"`
  const { connected, pendingPlaces, storage, localStoreBroken } = session.facts.get()
  // Work that is set aside only in memory rightly holds back 已保存.
  const holdsOffers =
    storage === 'memory' && session.setAsideEdits.get().some(({ edits }) => edits.length > 0)
  if (holdsOffers ? !connected || pendingPlaces > 0 : status !== 'saved')
    return `${name} stays at "${status}"`
  if (localStoreBroken && storage !== 'memory') return `${name} does not store again`
  if (session.access.get()?.mayWrite !== true) return `${name} stays read-only`
  if (session.journal.waiting.get().some(({ refused }) => refused === null))
    return `${name} has unsent events`
  const [{ text, whole }, { content }] = [viewOf(session.doc), world.server]
  if (text !== content.text) return `${name} shows "${text}", and the server has "${content.text}"`
  if (whole !== content.view.whole) return `${name} has other rows or front matter than the server`
  const events = session.journal.history().length
  return events === content.length ? null : `${name} has ${events} of ${content.length} events`
}

export async function settle(world: World): Promise<void> {
  const lag = (): string | undefined => openTabs(world).flatMap((tab) => lagOf(world, tab) ?? [])[0]
  const end = world.clock.now + SETTLE_MS
  do await world.clock.advance(1_000)
  while (lag() !== undefined && world.clock.now < end)
  verify(world, 'all replicas agree in the end', lag() === undefined, () => lag() ?? '')
}

async function expectQuiet(world: World): Promise<void> {
  const { clock, tabs, devices } = world
  const activity = (): number =>
    sum([...tabs.map((tab) => tab.activity), ...devices.map(({ storage }) => storage.writes)])
  const end = clock.now + SETTLE_MS
  let isQuiet = false
  while (!isQuiet && clock.now < end) {
    const before = activity()
    isQuiet = !(await clock.advance(QUIET_MS, () => activity() !== before))
  }
  verify(world, 'all is quiet in the end', isQuiet, () => 'tabs keep connecting or writing')
}

/** All that a device's pages offer, with the events that the server has lost. */
async function offersOn(world: World, tabs: readonly Tab[]): Promise<Offer[]> {
  const offers = tabs.flatMap(({ session }) => (session === null ? [] : offersOf(session)))
  // Each tab has its own list of those that the store did not take.
  for (const tab of tabs) {
    let isRead = false
    await world.clock.perform(() => {
      void tab.client.readKept(tab.device.member.me.user.id).then((plans) => {
        offers.push(...keptIn(plans.flatMap(({ events }) => events.map(({ body }) => body))))
        isRead = true
      })
    })
    await world.clock.advance(SETTLE_MS, () => isRead)
  }
  return offers
}

async function expectKept(
  world: World,
  rule: Rule,
  device: Device,
  entries: readonly Entry[],
): Promise<void> {
  const offers = await offersOn(world, device.tabs)
  for (const entry of entries.filter((one) => deviceOf(one) === device)) {
    const isKept = timesOn(world.server.content, entry) > 0 || isOffered(entry, offers)
    verify(world, rule, isKept, () => `${describe(entry)} is gone`)
  }
}

/** An edit that was set aside must bring something that the text lacks: a word, a figure or a deletion. */
function expectUsefulOffers(world: World, { history }: Ledger, { name, session }: Tab): void {
  const { text } = world.server.content
  for (const { ours, theirs } of session?.setAsideEdits.get().flatMap(({ edits }) => edits) ?? []) {
    const struck = wordsIn(theirs).filter((word) => !ours.includes(word))
    const bringsSomething =
      wordsIn(ours).some((word) => !text.includes(word)) ||
      figureIn(ours) !== figureIn(theirs) ||
      struck.some((word) => history.isDeleted(word))
    const detail = (): string => `${name} offers "${ours}" for "${theirs}"`
    verify(world, 'an offer strikes out no newer words', bringsSomething || struck.length === 0, detail)
  }
}

function expectNothingLeft(world: World, { name, page, link }: Tab): void {
  const left = [
    ...page.channels().map(() => 'a channel'),
    ...Array.from(link.connections, () => 'a connection'),
    ...page.listened().map((type) => `a listener for ${type}`),
    ...(page.timers.pending > 0 ? ['a timer'] : []),
  ]
  verify(
    world,
    'a closed plan leaves nothing behind',
    left.length === 0,
    () => `${name} has ${left.join(', ')}`,
  )
}

/** A suggestion has its word in the record, and never in the text. */
function expectProgramsWork(world: World): void {
  const { content, epoch } = world.server
  const suggested = content.events.map((body) => (body.kind === 'comment' ? body.suggestion : '')).join()
  for (const { body, word, status, pending } of world.program.calls.filter((call) => call.epoch === epoch)) {
    const [inText = 0, inRecord = 0] = [content.text, suggested].map((text) => text.split(word).length - 1)
    const [times, stray] = body.suggest ? [inRecord, inText] : [inText, 0]
    const detail = (): string =>
      `after ${status}, ${word} is ${inText} times in the text and in ${inRecord} suggestions`
    if (status === 200)
      verify(world, 'a program’s accepted request took effect once', times === 1 && stray === 0, detail)
    else if (pending === 0)
      verify(world, 'a program’s refused request took no effect', inText + inRecord === 0, detail)
  }
}

const isPromised = (entry: Entry): boolean => entry.wasStored && !entry.wasEvicted && !entry.wasOnlyOnServer

export async function checkEnding(world: World, ledger: Ledger): Promise<void> {
  const { clock, devices } = world
  await expectQuiet(world)
  await settle(world)
  // An event that a restore took is kept in the device's store alone, so an eviction may then take the last copy.
  const inOpenTabs = ledger.entries.filter(
    (entry) => isOpen(entry.visit) && !(entry.wasInRecord && entry.wasEvicted),
  )
  for (const device of devices) await expectKept(world, 'an open tab loses nothing', device, inOpenTabs)
  for (const tab of openTabs(world)) expectUsefulOffers(world, ledger, tab)
  expectProgramsWork(world)

  world.tell('Everybody closes the plan, and opens it in a new tab.')
  const earlier = world.tabs
  await clock.perform(() => earlier.forEach((tab) => tab.closePlan()))
  await clock.advance(1_000)
  await clock.perform(() => devices.forEach((device) => device.openTab()))
  await settle(world)
  await clock.advance(2_000)
  await settle(world)
  const promised = ledger.entries.filter(isPromised)
  for (const device of devices)
    await expectKept(world, 'stored work is on the server or offered', device, promised)
  for (const tab of openTabs(world)) expectUsefulOffers(world, ledger, tab)

  await clock.perform(() => world.tabs.forEach((tab) => tab.closePlan()))
  await clock.advance(1_000)
  world.server.timers.stop()
  await clock.advance(SETTLE_MS)
  for (const tab of world.tabs) expectNothingLeft(world, tab)
  verify(world, 'nothing throws uncaught', world.errors.length === 0, () => String(world.errors))

  const failure: unknown = await world.server.roundTrip().catch((cause: unknown) => cause)
  verify(world, 'the data verifies, backs up and restores', failure === undefined, () => String(failure))
}
