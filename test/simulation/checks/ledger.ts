/** What people have written, and what they have been told about it. */
import type { PlanSession } from '../../../client/sync/planSession.ts'
import type { EventId } from '#shared/plan/ids.ts'
import type { PlanEventBody } from '#shared/record/events.ts'
import type { Browser, Tab, Visit } from '../browser/tab.ts'
import { figureIn, FIRST_FIGURE, textOf, wordAt } from '../world/planText.ts'
import type { ServerContent } from '../world/serverContent.ts'
import type { World } from '../world/world.ts'

/** A word in the text, a new figure, or a comment. `mark` is its text, which nothing else has. */
export type Entry = {
  kind: 'word' | 'figure' | 'comment'
  mark: string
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

export const isShownIn = ({ kind, mark }: Entry, text: string): boolean =>
  kind === 'figure' ? figureIn(text) === mark : text.includes(mark)

/** How often the server has it. A figure counts once if the text has ever had it in this epoch. */
export function timesOn(server: ServerContent, { kind, mark }: Entry): number {
  if (kind === 'figure') return Number(server.figures.has(mark))
  if (kind === 'word') return server.text.split(mark).length - 1
  return server.events.filter((body) => body.kind === 'comment' && body.text === mark).length
}

/** The words that these events keep for their author: her side of a conflict, or her comment. */
export const keptIn = (bodies: readonly PlanEventBody[]): string[] =>
  bodies.flatMap((body) =>
    body.kind === 'conflict-opened' ? body.conflict.ours : body.kind === 'comment' ? body.text : [],
  )

/** The words that a page offers: in conflicts, in work that was set aside, and in refused events. */
export const offersOf = ({ conflicts, setAsideEdits, journal }: PlanSession): string[] => [
  ...conflicts.get().map(({ ours }) => ours),
  ...setAsideEdits.get().flatMap(({ edits }) => edits.map(({ ours }) => ours)),
  ...keptIn(journal.waiting.get().flatMap(({ refused, body }) => (refused === null ? [] : body))),
]

export class Ledger {
  entries: Entry[] = []
  /** The comments that their authors have erased since the last restore. */
  erased: Entry[] = []
  readonly typedFigures = new Set([FIRST_FIGURE])
  /** Each digit is typed once in its place, so a blend of two figures is never one that somebody typed. */
  readonly unusedDigits = [Array.from('3456789'), Array.from('512346789')]
  private words = 0
  private readonly world: World

  constructor(world: World) {
    this.world = world
  }

  newWord(): string {
    return wordAt(this.words++)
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

  /** Forgets what somebody has knowingly written over or chosen between: anybody's work, or only this device's. */
  release(text: string, device?: Browser): void {
    const { program } = this.world
    if (device === undefined) program.calls = program.calls.filter(({ word }) => !text.includes(word))
    this.entries = this.entries.filter(
      (entry) => !text.includes(entry.mark) || deviceOf(entry) !== (device ?? deviceOf(entry)),
    )
  }

  noteEviction(device: Browser): void {
    for (const entry of this.entries) entry.wasEvicted ||= deviceOf(entry) === device
  }

  /** Call it when the restored content has been read. */
  noteRestore(before: ServerContent, after: ServerContent): void {
    this.erased = []
    for (const entry of this.entries) {
      const isIn = (bodies: readonly PlanEventBody[]): boolean => keptIn(bodies).join().includes(entry.mark)
      entry.wasOnlyOnServer ||=
        isIn(before.events) && !isIn(after.events) && !isIn(deviceOf(entry).storage.events)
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
          pending && (entry.kind === 'figure' ? device === author : Buffer.from(update).includes(entry.mark)),
      )
    const isUnconfirmedIn = ({ visit, session }: Tab): boolean =>
      visit !== null &&
      !entry.savedIn.has(visit) &&
      (session === null || isShownIn(entry, textOf(session.doc)))
    return this.world.devices.some(isPendingOn) || author.tabs.some(isUnconfirmedIn)
  }
}
