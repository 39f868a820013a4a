/** Which test files each command runs. `main` and `rest` are complements, so no file is in both or in neither. */
import { existsSync } from 'node:fs'
import { source } from '../harness/programs.ts'
import { ALL_PROGRAMS, type ProgramName } from '../system.ts'

/** Between them: import, co-writing, offline work, merging, comments, adoption and Word files. */
const MAIN_JOURNEYS = ['adoption', 'comments', 'editing', 'merging', 'offline'].map(
  (name) => `test/browser/${name}.test.ts`,
)

/** These need Redis, nginx or strace, which `npm test` does not install. */
const HOSTING = ['cluster', 'clusterFaults', 'fsync', 'nginx'].map((name) => `test/relay/${name}.test.ts`)

const isFast = (file: string): boolean => /^test\/(unit|property|contract)\//u.test(file)

const isMain = (file: string): boolean =>
  isFast(file) || MAIN_JOURNEYS.includes(file) || (file.startsWith('test/relay/') && !HOSTING.includes(file))

/** These need Wine or WebKit, and only `npm run soak` runs them. */
export const SOAK_PROJECTS: readonly string[] = ['wine', 'webkit']

/** The program that every test of a project needs. */
export const PROJECT_PROGRAMS: Record<string, ProgramName> = {
  browser: 'chromium',
  component: 'chromium',
  install: 'git',
}

export type TestSet = {
  /** Takes a path from the project's root, with forward slashes. */
  includes: (file: string) => boolean
  /** The system programs that its tests use. */
  programs: readonly ProgramName[]
}

export const SETS = {
  fast: { includes: isFast, programs: ['postgres'] },
  main: { includes: isMain, programs: ['chromium', 'openssl', 'postgres'] },
  rest: { includes: (file) => !isMain(file), programs: ALL_PROGRAMS },
  full: { includes: () => true, programs: ALL_PROGRAMS },
} satisfies Record<string, TestSet>

/** The listed files that do not exist. */
export const staleNames = (): string[] =>
  [...MAIN_JOURNEYS, ...HOSTING].filter((file) => !existsSync(source(file)))
