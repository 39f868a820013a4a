import type { Clock } from './clock.ts'
import type { Random } from './random.ts'

/** The short moments at which a step can be aimed, and how a story names them. */
export const MOMENTS = {
  opening: 'as the text’s database opens',
  loading: 'as the copy is loaded or set aside',
  writing: 'during a write',
  connecting: 'as a connection begins',
  sending: 'as an edit is sent',
  committing: 'as the server begins a commit',
  polling: 'as an HTTP exchange begins',
  locked: 'as the text turns read-only',
  replaced: 'as a text is shown',
} as const

export type Moment = keyof typeof MOMENTS

/** What differs between seeds, besides their steps. */
export type Settings = {
  /** Whether the plan has rows below its prose. */
  hasRows: boolean
  /** The longest usual delays, in milliseconds. */
  latency: { storage: number; network: number; commit: number }
  /** The device that has no IndexedDB. */
  withoutStorage: number | null
  /** Older WebKit does not commit early. */
  isOldWebKit: boolean
  maxLooseRows: number
}

/** What every part of a simulation shares. */
export type Context = {
  clock: Clock
  random: Random
  settings: Settings
  /** Counts a fault that took effect, or a check that had something to judge. */
  count: (name: string) => void
  /** Adds a line to the story. */
  tell: (line: string) => void
  /** Adds a line that only the detailed trace has. */
  log: (line: string) => void
}
