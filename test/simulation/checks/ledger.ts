/** What people have written, and what they have been told about it. */
import type { EventId } from '#shared/plan/ids.ts'
import type { PlanEventBody } from '#shared/record/events.ts'
import type { Browser, Tab, Visit } from '../browser/tab.ts'
import { figureIn, FIRST_FIGURE, wordAt } from '../world/planText.ts'
import type { ServerContent } from '../world/serverContent.ts'
import { factOf, type Field, namesIn, shows, type View, viewOf } from '../world/view.ts'
import type { World } from '../world/world.ts'
import { History } from './history.ts'
import { keptIn, type Offer } from './offers.ts'

/** What an operation gives a row. */
export type Value = { title: string; field: Field; words: string }

/**
 * A word in the text, a new figure, a comment, a row's value, or the deletion of a word or a row. `mark` is its text,
 * its fact (`factOf`) or what it deletes.
 */
export type Entry = {
  kind: 'word' | 'figure' | 'comment' | 'value' | 'deletion'
  mark: string
  value?: Value
  visit: Visit
  /** A comment's id. */
  event?: EventId
  at: number
  /** Its tab has said that the device had stored it. */
  wasStored: boolean
  /** The visits that have said 已保存 while they showed it. */
  savedIn: Set<Visit>
  wasOnServer: boolean
  wasOffered: boolean
  /** The server has had it in an event: as a comment, or as its author's side of a conflict. */
  wasInRecord: boolean
  /** A restore took its event from the server while the device's store, which was failing, had no copy of it. */
  wasOnlyOnServer: boolean
  /** The browser has since cleared the device's storage. */
  wasEvicted: boolean
  /** A restore took it from the server. Only if its device knew that it had been there must it stay away. */
  undone: 'known as saved' | 'maybe unsynced' | null
}

export const describe = ({ kind, mark, visit }: Entry): string => `the ${kind} ${mark} of ${visit.tab.name}`

export const deviceOf = ({ visit }: Entry): Browser => visit.tab.device

export const isOpen = (visit: Visit): boolean => visit.tab.visit === visit

export function isShownIn({ kind, mark }: Entry, view: View): boolean {
  if (kind === 'figure') return figureIn(view.text) === mark
  return shows(view, mark) !== (kind === 'deletion')
}

/** How often the server has it. A figure or a value counts once if the text has ever had it in this epoch. */
export function timesOn(server: ServerContent, entry: Entry): number {
  const { kind, mark } = entry
  if (kind === 'figure') return Number(server.figures.has(mark))
  if (kind === 'value') return Number(server.marks.has(mark))
  if (kind === 'deletion') return Number(isShownIn(entry, server.view))
  if (kind === 'word') return server.text.split(mark).length - 1
  return server.events.filter((body) => body.kind === 'comment' && body.text === mark).length
}

const isIn = ({ kind, mark }: Entry, text: string): boolean =>
  kind === 'figure' ? text.split(/\D/u).includes(mark) : text.includes(mark)

/** 1111元 does not mention 111元. */
export const mentions = (text: string, words: string): boolean =>
  new RegExp(`(?<!\\d)${words}`, 'u').test(text)

export const isOffered = (entry: Entry, offers: readonly Offer[]): boolean =>
  offers.some(({ ours, from, to }) => {
    const { kind, mark, value } = entry
    if (kind === 'deletion') return from.includes(mark) && !to.includes(mark)
    if (value === undefined) return isIn(entry, ours)
    // A list item has its month in no words of its own.
    return mentions(to, value.words) || (value.field === 'due' && (from + to).includes(value.title))
  })

export class Ledger {
  entries: Entry[] = []
  /** The comments that their authors have erased since the last restore. */
  erased: Entry[] = []
  readonly typedFigures = new Set([FIRST_FIGURE])
  /** Each digit is typed once in its place, so a blend of two figures is never one that somebody typed. */
  readonly unusedDigits = [Array.from('3456789'), Array.from('512346789')]
  /** The suggestions that nobody has tried to accept. */
  readonly suggestions = new Map<EventId, Value>()
  readonly history: History
  private words = 0
  private numbers = 0
  private readonly world: World

  constructor(world: World) {
    this.world = world
    this.history = new History(world)
  }

  newWord(): string {
    return wordAt(this.words++)
  }

  newNumber(): number {
    return this.numbers++
  }

  add(kind: Entry['kind'], mark: string, visit: Visit): Entry {
    if (kind === 'figure') this.typedFigures.add(mark)
    const told = {
      wasStored: false,
      wasOnServer: false,
      wasOffered: false,
      wasInRecord: false,
      wasOnlyOnServer: false,
      wasEvicted: false,
      undone: null,
    }
    const entry = { kind, mark, visit, at: this.world.clock.now, savedIn: new Set<Visit>(), ...told }
    this.entries.push(entry)
    this.world.changed.add(visit.tab)
    return entry
  }

  addValue(value: Value, visit: Visit): void {
    const { title, field, words } = value
    if (!this.history.dropped.has(title)) this.add('value', factOf(title, field, words), visit).value = value
  }

  /** `facts` are those of a row. Yjs does not date a deletion, so none is promised across a restore. */
  addDeletion(name: string, visit: Visit, facts: readonly string[] = []): void {
    this.release([name, ...facts])
    this.history.delete(name, facts)
    if (visit.tab.session?.access.get()?.epoch === this.world.server.epoch) this.add('deletion', name, visit)
  }

  /** The table no longer shows this row's values. */
  noteDropped(title: string): void {
    this.history.dropped.add(title)
    this.forget(({ value }) => value?.title === title)
  }

  /** Forgets the work with these marks, which somebody has knowingly written over. */
  release(marks: readonly string[]): void {
    const { program } = this.world
    program.calls = program.calls.filter(({ word }) => !marks.includes(word))
    this.forget(({ mark }) => marks.includes(mark))
  }

  /** Forgets the work that a member's choice has just taken out of her text, and the deletions that it has undone. */
  releaseChanges(before: View, after: View): void {
    const marks = [before, after].flatMap((view) => [...namesIn(view), ...view.table.facts])
    this.release(marks.filter((mark) => shows(before, mark) !== shows(after, mark)))
  }

  /** Forgets what somebody has decided about: anybody's work, or only this device's. */
  releaseOffers(offers: readonly Offer[], device?: Browser): void {
    this.forget((entry) => isOffered(entry, offers) && deviceOf(entry) === (device ?? deviceOf(entry)))
  }

  private forget(isForgotten: (entry: Entry) => boolean): void {
    this.entries = this.entries.filter((entry) => !isForgotten(entry))
  }

  noteEviction(device: Browser): void {
    for (const entry of this.entries) entry.wasEvicted ||= deviceOf(entry) === device
  }

  /** Call it when the restored content has been read. */
  noteRestore(before: ServerContent, after: ServerContent): void {
    this.erased = []
    this.forget(({ kind }) => kind === 'deletion')
    for (const entry of this.entries) {
      const isKept = (bodies: readonly PlanEventBody[]): boolean => isOffered(entry, keptIn(bodies))
      entry.wasOnlyOnServer ||=
        isKept(before.events) && !isKept(after.events) && !isKept(deviceOf(entry).storage.events)
      if (timesOn(after, entry) > 0) entry.undone = null
      else if (timesOn(before, entry) > 0)
        entry.undone = this.maySeemUnsynced(entry) ? 'maybe unsynced' : 'known as saved'
    }
  }

  /** A device rightly sends work again if the acknowledgement was lost, or never reached its store. */
  private maySeemUnsynced(entry: Entry): boolean {
    // A person's own comments are sent again by design (RULES J13).
    if (entry.kind === 'comment') return true
    const author = deviceOf(entry)
    const isPendingOn = (device: Browser): boolean =>
      device.storage.rows.some(
        ({ pending, update }) =>
          pending && (entry.kind === 'word' ? Buffer.from(update).includes(entry.mark) : device === author),
      )
    const isUnconfirmedIn = ({ visit, session }: Tab): boolean =>
      visit !== null &&
      !entry.savedIn.has(visit) &&
      (session === null || isShownIn(entry, viewOf(session.doc)))
    return this.world.devices.some(isPendingOn) || author.tabs.some(isUnconfirmedIn)
  }
}
