/** Which test files each command runs. `main` and `rest` are complements, so no file is in both or in neither. */
import { existsSync } from 'node:fs'
import { source } from '../harness/programs.ts'

/** Between them: import, co-writing, offline work, the table, merging, comments, adoption and every download. */
export const MAIN_JOURNEYS = ['mainJob', 'comments', 'editing', 'merging', 'offline', 'rightRow'].map(
  (name) => `test/browser/${name}.test.ts`,
)

/** The protocol's basics, against a server process. */
const MAIN_RELAY = ['relay', 'stockClient', 'convergence'].map((name) => `test/relay/${name}.test.ts`)

const isFast = (file: string): boolean => /^test\/(plugins\/\w+\/)?(unit|property|contract)\//u.test(file)

/** Without the unit tests of commands and workers, which mostly wait for other processes and threads. */
const isMain = (file: string): boolean =>
  [...MAIN_JOURNEYS, ...MAIN_RELAY].includes(file) ||
  /^test\/(unit|property|simulation)\/(?!cli\/|workers\/)/u.test(file)

/** These need Wine, Firefox or fcitx5, or repeat a story in WebKit. Only `npm run soak` runs them. */
export const SOAK_PROJECTS: readonly string[] = ['wine', 'webkit-faults', 'firefox']

/** Takes a path from the project's root, with forward slashes. */
export type TestSet = (file: string) => boolean

export const SETS = {
  fast: isFast,
  main: isMain,
  rest: (file) => !isMain(file),
  full: () => true,
} satisfies Record<string, TestSet>

/** The listed files that do not exist. */
export const staleNames = (): string[] =>
  [...MAIN_JOURNEYS, ...MAIN_RELAY].filter((file) => !existsSync(source(file)))
