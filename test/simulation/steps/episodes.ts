/** Runs of steps that lead up to a merge or a restore, with faults aimed at the moments of loading and writing. */
import { MOMENTS } from '../world/context.ts'
import { COSTS, GRID, LIST, SENTENCE } from '../world/planText.ts'
import { type ActionName, type Author, DEVICES, namesOf, type Step } from './author.ts'

const AT_LOADING: ActionName[] = ['storage: slow to open', 'storage: fails to open']
const AT_WRITING: ActionName[] = ['storage: full', 'storage: throws', 'storage: slow']

export type Episode = (author: Author, one: number, other: number) => void

/** Two people change the same figure, one of them without a connection. */
const crossedEdits: Episode = (author, one, other) => {
  const { random } = author
  author.cutOff(one)
  author.add('change the figure', one)
  author.maybe(0.5, 'type', one)
  author.add('change the figure', other)
  author.maybe(0.4, 'type', other)
  const leaves = random.chance(0.5)
  if (leaves) author.leave(one)
  if (random.chance(0.8)) author.breakStorage(one, leaves ? AT_LOADING : ['storage: dead'])
  author.maybe(leaves ? 1 : 0.2, 'open', one)
  author.maybe(0.3, 'work without storage', one, { tab: 0 })
  author.maybe(0.5, 'type', one)
  if (random.chance(0.5)) author.interrupt(one, ['connecting', 'writing', 'sending'])
  else author.add('type', one, { moment: 'connecting' })
}

/** A restore or a ballot makes a device set its copy aside. */
const settingAside: Episode = (author, one, other) => {
  const { random } = author
  const isRestore = random.chance(0.7)
  author.maybe(0.3, 'backup', one)
  author.maybe(0.5, 'open', one)
  author.edit(one)
  author.edit(other)
  if (!isRestore || random.chance(0.5)) {
    if (random.chance(0.7)) author.cutOff(one)
    else author.add('link: one tab cut off', one, { length: random.duration(3_000, 20_000) })
    author.edit(one)
    author.maybe(0.4, 'type', one)
  }
  const leaves = random.chance(0.35)
  if (leaves) author.leave(one)
  if (random.chance(0.55)) author.breakStorage(one, leaves ? AT_LOADING : AT_WRITING)
  author.add(isRestore ? 'restore' : 'freeze', one, { length: random.duration(4_000, 20_000) })
  if (leaves) author.add('open', one)
  author.interrupt(one, leaves ? ['opening', 'loading', 'locked'] : ['locked', 'loading'])
  author.maybe(0.25, 'work without storage', one)
  author.maybe(0.6, 'type', one, { moment: 'replaced', delay: random.duration(1, 2_500) })
  author.maybe(0.2, 'accept an offer', one)
  author.maybe(0.3, 'discard what was set aside', other)
}

/** Rows whose edits meet: in one block, in one list or table, or in one total. */
const NEIGHBOURS = [SENTENCE, SENTENCE, LIST, GRID, COSTS]

/** Two or three members edit neighbouring rows: at the same instant, without a connection, or by a late suggestion. */
export const crossedRows: Episode = (author, one, other) => {
  const { random } = author
  const rows = random.pick(NEIGHBOURS)
  const aimed = (delay = random.duration(20, 300)): Partial<Step> => ({ row: random.pick(rows), delay })
  const way = random.pick(['live', 'offline', 'offline', 'suggestion'])
  if (way === 'offline') author.cutOff(one)
  if (way === 'suggestion') author.add('suggest', one, aimed())
  else author.editRow(one, aimed())
  if (rows === SENTENCE && random.chance(0.25)) author.add('stop counting a row', other, aimed())
  else author.editRow(other, way === 'live' ? aimed(random.duration(0.1, 2)) : aimed())
  if (random.chance(0.5)) author.editRow(random.below(DEVICES), aimed())
  if (way === 'suggestion') author.add('accept a suggestion', random.below(DEVICES), { delay: 1_500 })
  else {
    author.maybe(0.5, 'calm', one)
    author.maybe(0.7, 'accept an offer', random.below(DEVICES))
  }
}

const anotherTab: Episode = (author, one) => {
  if (author.random.chance(0.3)) author.breakStorage(one, AT_LOADING)
  author.add('open', one)
  author.interrupt(one, ['opening', 'loading', 'replaced', 'connecting'])
  author.edit(one)
}

const interruptedEdit: Episode = (author, one) => {
  author.edit(one)
  author.interrupt(one, namesOf(MOMENTS))
}

const everydayWork: Episode = (author) => {
  for (let left = 5; left > 0; left--) author.anything()
}

/** Two tabs keep typing on a troubled disk while their copy is set aside, and afterwards in the same places. */
export const typingThroughout: Episode = (author, one, other) => {
  const { random } = author
  author.add('open', one, { delay: 8_000 })
  author.add('type', other)
  const fault = random.pick(['storage: slow', 'storage: slow', 'storage: throws'] as const)
  author.add(fault, one, { delay: 1_500, length: random.duration(3_000, 8_000) })
  author.add('restore', one, { delay: 50 })
  for (let left = 4; left > 0; left--) author.add('type', one, { delay: random.duration(10, 100) })
  author.maybe(0.3, 'quit the browser', one, { moment: 'loading', delay: random.duration(10, 500) })
  author.add('type', one, { delay: 12_000 })
  author.add('type', one)
}

/** A device that has missed a restore is disturbed while it loads its copy. */
export const disturbedLoading: Episode = (author, one, other) => {
  author.add('type', other)
  author.add('quit the browser', one, { delay: 2_000 })
  author.add('restore', one)
  for (const action of ['close the plan', 'online event'] as const) {
    author.add('open', one, { tab: 0 })
    author.add(action, one, { tab: 0, moment: action === 'online event' ? 'opening' : 'loading', delay: 0.1 })
  }
}

/** Work that was merged after a restore is continued, while a colleague's undone word is still offered. */
export const continuedAfterRestore: Episode = (author, one, other) => {
  author.add('open', one, { delay: 8_000 })
  author.add('type', other)
  author.add('link: offline', one, { delay: 1_500, length: 3_000 })
  author.add('type', one, { delay: 300 })
  author.add('restore', one, { delay: 300 })
  author.add('type', one, { delay: 6_000 })
  author.add('type', one)
}

export const EPISODES = [
  crossedEdits,
  crossedEdits,
  settingAside,
  settingAside,
  anotherTab,
  interruptedEdit,
  everydayWork,
]
