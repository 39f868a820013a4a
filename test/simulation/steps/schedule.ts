/**
 * Turns a seed into steps. They are plain data and make sense in any subset, so a failing run can be shortened.
 *
 * Uniform chance would rarely reach the dangerous orders. So each seed uses only some of the faults (swarm testing),
 * strings together episodes that lead up to a merge or a restore, and aims faults at the moments of loading and writing.
 */
import { type Moment, MOMENTS, type Settings } from '../world/context.ts'
import { Random } from '../world/random.ts'
import { ACTORS } from './actors.ts'
import { NETWORK_FAULTS, SERVER_FAULTS, STORAGE_FAULTS } from './faults.ts'

export const FAULTS = { ...NETWORK_FAULTS, ...SERVER_FAULTS, ...STORAGE_FAULTS }
export const ACTIONS = { ...ACTORS, ...FAULTS }

type ActionName = keyof typeof ACTIONS

export type Step = {
  action: ActionName
  device: number
  /** Counts back from the device's newest tab. */
  tab: number
  /** The step waits for this moment on its device, if it comes soon, and then for `delay`. */
  moment: Moment | null
  delay: number
  /** How long its fault lasts. */
  length: number
  /** Seeds all chance until the next step, so that removing a step changes the others little. */
  salt: number
}

export type Schedule = { settings: Settings; steps: Step[] }

const DEVICES = 3
const STEPS = 30

const namesOf = <Name extends string>(actions: Record<Name, unknown>): Name[] =>
  Object.keys(actions) as Name[]

class Author {
  readonly steps: Step[] = []
  readonly random: Random
  private readonly faults: ActionName[]
  private readonly storageFaults: ActionName[]

  constructor(random: Random) {
    this.random = random
    const some = <T>(all: T[], share: number): T[] => [
      random.pick(all),
      ...all.filter(() => random.chance(share)),
    ]
    this.storageFaults = random.chance(0.85) ? some(namesOf(STORAGE_FAULTS), 0.15) : []
    this.faults = [
      ...some(namesOf(NETWORK_FAULTS), 0.3),
      ...some(namesOf(SERVER_FAULTS), 0.3),
      ...this.storageFaults,
    ]
  }

  add(action: ActionName, device: number, details: Partial<Step> = {}): void {
    const { random } = this
    const [tab, delay, length] = [random.below(3), random.duration(20, 2_500), random.duration(300, 20_000)]
    this.steps.push({ action, device, tab, moment: null, delay, length, salt: random.uint32(), ...details })
  }

  maybe(probability: number, action: ActionName, device: number, details: Partial<Step> = {}): void {
    if (this.random.chance(probability)) this.add(action, device, details)
  }

  edit(device: number, details: Partial<Step> = {}): void {
    this.add(this.random.pick(['type', 'type', 'type', 'change the figure', 'comment']), device, details)
  }

  leave(device: number): void {
    this.add(
      this.random.pick(['quit the browser', 'close the plan', 'close the tab', 'kill the tab']),
      device,
    )
  }

  cutOff(device: number): void {
    const fault = this.random.pick([
      'link: down',
      'link: offline',
      'link: stalled',
      'link: answers lost',
    ] as const)
    this.add(fault, device, { length: this.random.duration(3_000, 12_000) })
  }

  /** The fault outlasts a cut link. Half of the time it is one of those that endanger what comes next. */
  breakStorage(device: number, dangerous: ActionName[]): void {
    const { random } = this
    if (this.storageFaults.length === 0) return
    const fault = random.pick(random.chance(0.5) ? dangerous : this.storageFaults)
    this.add(fault, device, { length: random.duration(6_000, 25_000) })
  }

  /** One or two things happen in the midst of one of these moments. */
  interrupt(device: number, moments: Moment[]): void {
    const { random } = this
    const actions: ActionName[] = [
      'online event',
      'type',
      'kill the tab',
      'close the plan',
      random.pick(this.faults),
    ]
    const action = (): ActionName => random.pick([...actions, ...this.storageFaults.slice(0, 3)])
    this.add(action(), device, { moment: random.pick(moments), delay: random.duration(0.1, 10) })
    this.maybe(0.4, action(), device, { delay: random.duration(0.5, 50) })
  }

  anything(): void {
    const { random } = this
    const device = random.below(DEVICES)
    const kind = random.fraction()
    if (kind < 0.4) this.edit(device)
    else if (kind < 0.55) this.add('open', device)
    else if (kind < 0.65) this.add(random.pick(namesOf(ACTORS)), device)
    else this.add(random.pick(this.faults), device)
  }
}

const AT_LOADING: ActionName[] = ['storage: slow to open', 'storage: fails to open']
const AT_WRITING: ActionName[] = ['storage: full', 'storage: throws', 'storage: slow']

type Episode = (author: Author, one: number, other: number) => void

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
const typingThroughout: Episode = (author, one, other) => {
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
const disturbedLoading: Episode = (author, one, other) => {
  author.add('type', other)
  author.add('quit the browser', one, { delay: 2_000 })
  author.add('restore', one)
  for (const action of ['close the plan', 'online event'] as const) {
    author.add('open', one, { tab: 0 })
    author.add(action, one, { tab: 0, moment: action === 'online event' ? 'opening' : 'loading', delay: 0.1 })
  }
}

const EPISODES = [
  crossedEdits,
  crossedEdits,
  settingAside,
  settingAside,
  anotherTab,
  interruptedEdit,
  everydayWork,
]

export function scheduleOf(seed: number): Schedule {
  const random = new Random(seed)
  const settings = {
    latency: { storage: random.pick([2, 10, 60]), network: random.pick([3, 20, 150]) },
    withoutStorage: random.chance(0.15) ? random.below(DEVICES) : null,
    isOldWebKit: random.chance(0.25),
    maxLooseRows: random.pick([2, 6, 300]),
  }
  const author = new Author(random)
  for (let device = 0; device < DEVICES; device++) author.add('open', device)
  while (author.steps.length < STEPS) {
    const one = random.below(DEVICES)
    random.pick(EPISODES)(author, one, (one + 1 + random.below(DEVICES - 1)) % DEVICES)
    author.maybe(0.5, 'open', one)
  }
  // These need a calm start, so they come last.
  if (random.chance(0.3)) typingThroughout(author, 0, 1)
  else if (random.chance(0.25)) disturbedLoading(author, 2, 1)
  return { settings, steps: author.steps }
}
