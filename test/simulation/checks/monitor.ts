/** The checks that run after every task of the clock, on whatever that task has changed. */
import { inspect } from 'node:util'
import type * as Y from 'yjs'
import type { PlanSession } from '../../../client/sync/planSession.ts'
import type { Conflict } from '#shared/text/merge/merging/conflict.ts'
import type { Tab, Visit } from '../browser/tab.ts'
import { figureIn, FIRST_FIGURE, PARAGRAPHS } from '../world/planText.ts'
import type { ServerContent } from '../world/serverContent.ts'
import { describeTable, NOTHING, type View, viewOf } from '../world/view.ts'
import type { World } from '../world/world.ts'
import {
  describe,
  deviceOf,
  type Entry,
  isOffered,
  isOpen,
  isShownIn,
  type Ledger,
  timesOn,
} from './ledger.ts'
import { keptIn, offersOf } from './offers.ts'
import { verify, Violation } from './rules.ts'

/** Without a new step, one tab may connect, and replace its text, this often within the window. */
const MAX_CONNECTIONS = { socket: 12, request: 80, text: 5 }
const WINDOW_MS = 10_000
/** Another open tab's work may take this long to reach a tab, since it is stored first. */
const HANDOVER_MS = 10_000

type Seen = { doc: Y.Doc | undefined; isEditable: boolean; summary: string }

const summaryOf = ({ text, table }: View): string => `${text.replaceAll('\n', ' ')} ${describeTable(table)}`

export class Monitor {
  private readonly world: World
  private readonly ledger: Ledger
  private readonly epochs = new Map<string, ServerContent>()
  private readonly seen = new Map<Visit, Seen>()
  private readonly present = new Map<Entry, ServerContent>()
  private readonly leftOffered = new Map<Y.Doc, Entry[]>()

  constructor(world: World, ledger: Ledger) {
    this.world = world
    this.ledger = ledger
  }

  afterTask(): void {
    const { world } = this
    const [error] = world.errors
    if (error instanceof Violation) throw error
    if (error !== undefined) verify(world, 'nothing throws uncaught', false, () => inspect(error))
    if (world.server.hasChanged) this.checkServer()
    if (world.changed.size === 0) return
    for (const tab of world.changed) this.checkTab(tab)
    world.changed.clear()
  }

  private checkServer(): void {
    const { world, ledger } = this
    world.server.read()
    const { content, epoch } = world.server
    this.epochs.set(epoch, content)
    for (const { before, after, returned } of content.unchecked.splice(0)) {
      world.log(`the server has ${summaryOf(after)}`)
      ledger.history.checkTable(after.table, 'the server')
      this.noteWithdrawn(before, after)
      ledger.history.checkUpdate(before, after, returned)
    }
    for (const figure of content.figures) this.checkFigure(figure, 'the server')
    const conflicts = keptIn(content.events.filter(({ kind }) => kind === 'conflict-opened'))
    for (const body of content.events) if (body.kind === 'conflict-opened') this.checkConflict(body.conflict)
    for (const entry of ledger.entries) {
      const times = timesOn(content, entry)
      if (entry.undone === 'known as saved')
        verify(world, 'what a restore undid stays undone', times === 0, () => `${describe(entry)} is back`)
      // The server also lacks a deleted word that is still on its way there.
      if (entry.kind === 'deletion') entry.wasOnServer ||= times > 0
      else if (times > 0 || this.present.get(entry) === content) {
        verify(
          world,
          'the server has each piece of work once',
          times === 1,
          () => `it has ${describe(entry)} ${times} times`,
        )
        this.present.set(entry, content)
        entry.wasOnServer = true
      }
      const sender = entry.kind === 'deletion' ? undefined : content.senders.get(entry.mark)
      if (sender !== undefined) {
        const isAuthor = sender === deviceOf(entry).member.me.user.id
        verify(
          world,
          'work is sent in its author’s name',
          isAuthor,
          () => `somebody else sent ${describe(entry)}`,
        )
      }
      entry.wasOffered ||= isOffered(entry, conflicts)
      entry.wasInRecord ||= entry.kind === 'comment' ? times > 0 : isOffered(entry, conflicts)
    }
  }

  /** One tab may send a word while another, which is connecting, merges it into a conflict. Its author then has the card. */
  private noteWithdrawn(before: View, after: View): void {
    for (const entry of this.ledger.entries) {
      const isGone = entry.kind === 'word' && isShownIn(entry, before) && !isShownIn(entry, after)
      if (!isGone || !entry.wasOffered || deviceOf(entry).tabs.length < 2) continue
      this.ledger.history.delete(entry.mark)
      this.ledger.release([entry.mark])
    }
  }

  private checkConflict({ ours, theirs, before }: Conflict): void {
    const isDerived = before.endsWith('合计') || [ours, theirs].every((side) => /^合计\d+元$/u.test(side))
    const detail = (): string => `"${ours}" is offered for "${theirs}"`
    verify(this.world, '合计 is never a conflict', !isDerived, detail)
  }

  private checkFigure(figure: string, place: string): void {
    if (figure === FIRST_FIGURE) return
    const isTyped = this.ledger.typedFigures.has(figure)
    verify(
      this.world,
      'no figure appears that nobody typed',
      isTyped,
      () => `${place} has ${figure || 'none'}`,
    )
  }

  private checkTab(tab: Tab): void {
    this.checkConnections(tab)
    const { visit, session } = tab
    if (visit === null) return
    const view = session === null ? NOTHING : viewOf(session.doc)
    const { text } = view
    this.checkReplacement(visit, view)
    if (session === null) return
    if (tab.editable !== null) {
      const isWhole = text.split('\n').length === PARAGRAPHS && !session.doc.isDestroyed
      verify(this.world, 'an editable text is whole', isWhole, () => `${tab.name} shows "${text}"`)
    }
    if (text !== '') {
      this.checkFigure(figureIn(text), tab.name)
      this.ledger.history.checkTable(view.table, tab.name)
    }
    const entries = this.ledger.entries.filter((entry) => deviceOf(entry) === tab.device)
    this.noteClaims(visit, session, entries)
    this.checkNothingWasDue(visit, session, view)
    this.checkErased(visit, session)
    if (tab.status === 'saved') this.checkSaved(visit, session, view)
  }

  /** A tab that says 已保存 beside an offer has finished with that work, and does not merge it a moment later. */
  private checkNothingWasDue(visit: Visit, { doc }: PlanSession, view: View): void {
    const { device, name, status } = visit.tab
    const left = this.leftOffered.get(doc) ?? []
    for (const entry of left.filter((one) => !one.wasOnServer && this.ledger.entries.includes(one))) {
      const detail = (): string => `${name} said so before it had merged ${describe(entry)}`
      verify(this.world, '已保存 is true of the device', !isShownIn(entry, view), detail)
    }
    // Another tab may be the one that merges.
    const isFinished = status === 'saved' && device.tabs.length === 1
    const offered = this.ledger.entries.filter((entry) => deviceOf(entry) === device && entry.wasOffered)
    this.leftOffered.set(doc, isFinished ? offered.filter((entry) => !isShownIn(entry, view)) : [])
  }

  private checkConnections({ name, recent: connections }: Tab): void {
    for (const kind of ['socket', 'request', 'text'] as const) {
      const recent = connections[kind].filter((at) => at > this.world.clock.now - WINDOW_MS)
      connections[kind] = recent
      if (recent.length < 2) continue
      const isBounded = recent.length <= MAX_CONNECTIONS[kind]
      verify(
        this.world,
        'connections are bounded',
        isBounded,
        () => `${name} opened ${recent.length} ${kind}s in 10 s`,
      )
    }
  }

  /** Typing goes into the document that the editor has, until the editor gets another. */
  private checkReplacement(visit: Visit, view: View): void {
    const { world } = this
    const { name, session, editable, status } = visit.tab
    const before = this.seen.get(visit)
    const offers = session === null ? [] : offersOf(session).map(({ ours }) => ours)
    const summary = [status, editable ? 'editable' : 'locked', summaryOf(view), ...offers].join(' | ')
    if (summary !== before?.summary) world.log(`${name} shows ${summary}`)
    this.seen.set(visit, { doc: session?.doc, isEditable: editable !== null, summary })
    if (before?.doc === undefined || before.doc === session?.doc) return
    const wasLocked = !before.isEditable || visit.lockedAt === world.clock.now
    verify(world, 'a text is read-only before it is replaced', wasLocked, () => `${name} could still type`)
  }

  private checkErased(visit: Visit, { journal }: PlanSession): void {
    for (const entry of this.ledger.erased.filter((one) => one.visit === visit)) {
      const isBack = JSON.stringify(journal.threads.get()).includes(entry.mark)
      const isRefused = journal.waiting.get().some(({ refused }) => refused !== null)
      verify(
        this.world,
        'an erased comment stays away',
        !isBack || isRefused,
        () => `${describe(entry)} is back`,
      )
    }
  }

  private noteClaims(visit: Visit, session: PlanSession, entries: readonly Entry[]): void {
    const { storedLocally, localStoreBroken, pendingPlaces } = session.facts.get()
    const { stored, waiting } = session.journal
    // Once the server has a piece of work, these flags no longer say whether the device has it too.
    const isTextStored = storedLocally && !localStoreBroken && pendingPlaces > 0
    const storedEvents = stored.get() ? keptIn(waiting.get().map(({ body }) => body)) : []
    const offers = offersOf(session)
    for (const entry of entries) {
      entry.wasOffered ||= isOffered(entry, offers)
      if (entry.visit !== visit) continue
      entry.wasStored ||= entry.kind === 'comment' ? isOffered(entry, storedEvents) : isTextStored
    }
  }

  private checkSaved(visit: Visit, session: PlanSession, view: View): void {
    const { world } = this
    const { name, device } = visit.tab
    // A tab cannot know of a restore before its connection breaks.
    const server = this.epochs.get(session.access.get()?.epoch ?? '')
    for (const entry of this.ledger.entries) {
      if (entry.kind === 'comment') continue
      const lacks = (): string => `${name} says so, and the server lacks ${describe(entry)}`
      // A tab also lacks a deleted word that it has yet to receive.
      if (isShownIn(entry, view) && (entry.kind !== 'deletion' || entry.visit === visit)) {
        verify(world, '已保存 is true of the tab', server !== undefined && timesOn(server, entry) > 0, lacks)
        entry.savedIn.add(visit)
      }
      const isAccounted = entry.wasOnServer || entry.wasOffered
      if (entry.visit === visit) verify(world, '已保存 is true of the tab', isAccounted, lacks)
      else if (deviceOf(entry) === device && entry.wasStored && !entry.wasEvicted && !visit.isInMemory) {
        const isOnItsWay = isOpen(entry.visit) && world.clock.now - entry.at < HANDOVER_MS
        if (!isOnItsWay) verify(world, '已保存 is true of the device', isAccounted, lacks)
      }
    }
  }
}
