/**
 * Each folder here converts one kind of stored data from the forms that releases wrote to today's. Its `steps.ts`
 * exports the list, oldest first, and an entry point runs that list when it reads such data. The stored data stays as
 * it is: records are hashed, and a write on loading would give every offline device a backlog.
 */

export type ReleaseNumber = '0.1' | '0.2' | '0.3' | '0.4' | '0.5' | '0.6' | '0.7' | '0.8' | '0.9'

export type UpgradeStep<Data> = {
  name: string
  /** The last release that wrote the old form. */
  writtenUpTo: ReleaseNumber
  /** Pure. Returns `data` itself if there is nothing to convert. */
  up: (data: Data) => Data
}

export const upgrade = <Data>(steps: readonly UpgradeStep<Data>[], data: Data): Data =>
  steps.reduce((current, { up }) => up(current), data)
