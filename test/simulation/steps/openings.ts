/** Narrow races, which need a calm start. Every seed begins with one of the first list. */
import type { Settings } from '../world/context.ts'
import type { Author } from './author.ts'

/** It may return the settings that it needs. */
type Opening = (author: Author) => Partial<Settings> | void

/** Time for every tab to have its text. */
const CALM = { delay: 2_000 }
const SOON = { delay: 300 }

/** Two connected people change the figure before either sees the other's edit. */
const liveCollision: Opening = (author) => {
  author.add('change the figure', 1, CALM)
  author.add('change the figure', 0, { delay: author.random.duration(0.1, 2) })
  author.add('type', 0, CALM)
}

/** Somebody types while an HTTP exchange is under way. */
const typingWhilePolling: Opening = (author) => {
  author.add('link: no sockets', 0, { ...SOON, length: 15_000 })
  author.add('type', 0, { delay: 5_000 })
  author.add('type', 0, { moment: 'polling', delay: 0.1 })
  author.add('type', 1, CALM)
}

/** Two tabs return with one backlog in the same instant, and the database cannot be their lock. */
const twinMerge: Opening = (author) => {
  author.add('open', 0, CALM)
  author.add('link: offline', 0, { ...CALM, length: 3_000 })
  author.add('change the figure', 0, SOON)
  author.add('change the figure', 1, SOON)
  author.add('storage: dead', 0, { ...SOON, length: 8_000 })
  author.add('type', 0, { delay: 4_000 })
  return { latency: { storage: 0.5, network: author.random.pick([1, 1, 3]), commit: 1 } }
}

/** A comment is erased while its author cannot know that the server has it. */
const erasingInDoubt: Opening = (author) => {
  author.add('link: answers lost', 0, { ...CALM, length: 2_000 })
  author.add('comment', 0, SOON)
  author.add('erase a comment', 0, { delay: 1_000 })
  author.add('type', 0, { delay: 4_000 })
}

/** One tab's store returns with a row from before a restore, after another tab has set the copy aside. */
const lateWrite: Opening = (author) => {
  author.add('open', 0, CALM)
  author.add('storage: dead in one tab', 0, { ...CALM, length: author.random.duration(10_000, 11_000) })
  author.add('type', 1, SOON)
  author.add('restore', 0, { delay: 1_200 })
  author.add('type', 0, { delay: 18_000 })
}

/** A tab is killed around the end of a merge that its store did not take. */
const unstoredMerge: Opening = (author) => {
  const { random } = author
  author.add('link: offline', 0, { ...CALM, length: 2_000 })
  author.add('change the figure', 0, SOON)
  author.add('change the figure', 1, SOON)
  author.add('storage: throws', 0, { ...SOON, length: 4_000 })
  author.add('kill the tab', 0, { moment: 'sending', delay: random.pick([0.1, random.duration(2, 300)]) })
  author.add('open', 0, { delay: 4_000 })
}

/** The browser clears the storage under a tab that has unsent work. */
const evictionOffline: Opening = (author) => {
  author.add('link: offline', 0, { ...CALM, length: 6_000 })
  author.add('comment', 0, SOON)
  author.add('type', 0, SOON)
  author.add('storage: evicted', 0, { delay: 1_000 })
  author.add('type', 0, { delay: 6_000 })
}

/** The server dies, or its disk fails, with an edit that it has taken and not yet written. */
const brokenCommit: Opening = (author) => {
  const fault = author.random.pick(['crash', 'commit: fails', 'commit: fails when written'] as const)
  author.add('type', 2, CALM)
  author.add(fault, 2, { moment: 'committing', delay: 0.5, length: 2_000 })
}

/** A backlog only deletes, so its sender's state vector has nothing new. */
const deletionOffline: Opening = (author) => {
  author.add('type', 2, CALM)
  author.add(author.random.pick(['link: offline', 'link: down'] as const), 2, { ...CALM, length: 2_000 })
  author.add('delete a word', 2, SOON)
  if (author.random.chance(0.5)) author.add('link: no sockets', 2, { ...SOON, length: 15_000 })
  author.maybe(0.5, 'type', 1, SOON)
}

/** A tab's last edit reaches the store after another tab has read it, and before that one listens to the channel. */
const unheardTab: Opening = (author) => {
  author.add('link: offline', 2, { ...CALM, length: 4_000 })
  author.add('open', 2, SOON)
  author.add('change the figure', 2, { tab: 1, moment: 'loading', delay: 0.1 })
  author.add('close the plan', 2, { tab: 1, delay: 0.1 })
  author.add('change the figure', 1, SOON)
}

/** A comment's request fails while the socket lives, so no new connection prompts another try. */
const failedRequest: Opening = (author) => {
  author.add('link: no requests', 2, { ...CALM, length: 3_000 })
  author.add('comment', 2, SOON)
}

/** Between devices 2 and 1. A calm follows each. */
export const FIRST_OPENINGS = [brokenCommit, deletionOffline, unheardTab, failedRequest]

/** Between devices 0 and 1. One follows in a plan without rows. */
export const OPENINGS = [
  liveCollision,
  typingWhilePolling,
  twinMerge,
  erasingInDoubt,
  lateWrite,
  unstoredMerge,
  evictionOffline,
]
