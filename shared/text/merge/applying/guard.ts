/**
 * A change from `base` to `wanted` that must not be applied to `current` unasked. Each text lists its blocks by id:
 * `A: a heading | b: a paragraph | c3: an item of March`. test/unit/merge/guards.test.ts runs them.
 */
export type Example = {
  base: string
  wanted: string
  current: string
  /** The change is not divided, as a conflict's is not. */
  isWhole?: true
  /** A later guard that stops it too, with another outcome. */
  also?: string
}

/** One reason to ask before a change is applied. A guard covers a kind of situation, never one seed. */
export type Guard<Subject, Shown = Example> = {
  name: string
  example: Shown
  /** The outcome is `changed` unless it says so. */
  outcome?: 'missing'
  stops: (subject: Subject) => boolean
}
