import type { Device } from '../browser/device.ts'
import type { Tab } from '../browser/tab.ts'
import type { Ledger } from '../checks/ledger.ts'
import type { World } from '../world/world.ts'

/** What an action works on. */
export type Scene = {
  world: World
  ledger: Ledger
  device: Device
  /** One of the device's tabs, if it has any. */
  tab: Tab | undefined
  /** The title of the row that the step is aimed at. */
  row: string | null
  /** Arranges the end of a fault, and returns how the story says its length. */
  untilOver: (end: () => void) => string
}

/** Returns its sentence in the story, or null if it is not possible now. */
export type Action = (scene: Scene) => string | null
