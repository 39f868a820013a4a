/** Writes steps. Each seed uses only some of the faults (swarm testing), so that those occur often. */
import type { Moment } from '../world/context.ts'
import type { Random } from '../world/random.ts'
import { ACTORS } from './actors.ts'
import { NETWORK_FAULTS, SERVER_FAULTS, STORAGE_FAULTS } from './faults.ts'
import { PROGRAM } from './program.ts'
import { TABLE } from './table.ts'

export const FAULTS = { ...NETWORK_FAULTS, ...SERVER_FAULTS, ...STORAGE_FAULTS }
export const ACTIONS = { ...ACTORS, ...TABLE, ...PROGRAM, ...FAULTS }

/** `calm` stops all faults, and waits until the replicas agree. Later edits would hide that a retry is missing. */
export type ActionName = 'calm' | keyof typeof ACTIONS

export type Step = {
  action: ActionName
  device: number
  /** Counts back from the device's newest tab. */
  tab: number
  /** The title of the row that an edit of the table is aimed at. */
  row: string | null
  /** The step waits for this moment on its device, if it comes soon, and then for `delay`. */
  moment: Moment | null
  delay: number
  /** How long its fault lasts. */
  length: number
  /** Seeds all chance until the next step, so that removing a step changes the others little. */
  salt: number
}

export const DEVICES = 3

const ROW_EDITS = [
  'set a budget',
  'set a budget',
  'set an owner',
  'set a month',
  'add a row',
  'delete a row',
] as const

export const namesOf = <Name extends string>(actions: Record<Name, unknown>): Name[] =>
  Object.keys(actions) as Name[]

export class Author {
  readonly steps: Step[] = []
  readonly random: Random
  private readonly hasRows: boolean
  private readonly faults: ActionName[]
  private readonly storageFaults: ActionName[]

  constructor(random: Random, hasRows: boolean) {
    this.hasRows = hasRows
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
    this.steps.push({
      action,
      device,
      tab,
      row: null,
      moment: null,
      delay,
      length,
      salt: random.uint32(),
      ...details,
    })
  }

  maybe(probability: number, action: ActionName, device: number, details: Partial<Step> = {}): void {
    if (this.random.chance(probability)) this.add(action, device, details)
  }

  edit(device: number, details: Partial<Step> = {}): void {
    const { random } = this
    if (this.hasRows && random.chance(0.6)) this.editRow(device, details)
    else if (random.chance(0.12)) this.add('delete a word', device, details)
    else this.add(random.pick(['type', 'type', 'type', 'change the figure', 'comment']), device, details)
  }

  editRow(device: number, details: Partial<Step> = {}): void {
    this.add(this.random.pick(ROW_EDITS), device, details)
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
