/** Which test files each command runs. `main` and `rest` are complements, so no file is in both or in neither. */
import { existsSync } from 'node:fs'
import { source } from '../harness/programs.ts'

const filesIn = (folders: Record<string, string[]>): string[] =>
  Object.entries(folders).flatMap(([folder, names]) => names.map((name) => `test/${folder}/${name}.test.ts`))

/** Between them: import, co-writing, offline work, the table, merging, comments, adoption and every download. */
export const MAIN_JOURNEYS = filesIn({
  browser: ['mainJob', 'comments', 'editing', 'merging', 'offline', 'rightRow'],
})

/** What `npm test` takes from the levels that it otherwise leaves out. */
const SAMPLES = filesIn({
  browser: ['mainJob'],
  relay: ['stockClient', 'convergence'],
  property: ['amounts', 'anchors', 'mergeOrder', 'record', 'relayValidEdits'],
})

/** Unit tests that take seconds, mostly because they walk every route, format or variant. */
const SLOW_UNITS = filesIn({
  unit: ['longBodies', 'routeTable'],
  'unit/adoption': ['corrections', 'votesCast'],
  'unit/archive': ['archive'],
  'unit/audiences': ['audiences'],
  'unit/comments': ['internal', 'journal'],
  'unit/committees': ['documentedAccess', 'isolation', 'move'],
  'unit/editor': ['typedLines', 'undoTableEdits'],
  'unit/export': ['annex', 'docx', 'download', 'edition'],
  'unit/files': ['formats'],
  'unit/inputs': ['annex', 'clutter'],
  'unit/limits': ['recordQuota'],
  'unit/merge': [
    'lateChanges',
    'longText',
    'merge',
    'reordering',
    'rowVariants',
    'sumDecisions',
    'typedProse',
    'wording',
  ],
  'unit/people': ['consultationLink', 'sharing'],
  'unit/publish': ['papers', 'statements'],
  'unit/reading': ['rereading'],
  'unit/recovery': ['recover'],
  'unit/review': ['annex', 'laterText', 'libreoffice'],
  'unit/store': ['dailyBackups', 'migrations', 'unverifiedBackups'],
  'unit/sync': ['afterRestore', 'compaction', 'importWork'],
  'unit/writing': ['balance', 'entries'],
})

const isFast = (file: string): boolean => /^test\/(plugins\/\w+\/)?(unit|property|contract)\//u.test(file)

/** Without the unit tests of commands and workers, which mostly wait for other processes and threads. */
const isMain = (file: string): boolean =>
  SAMPLES.includes(file) ||
  (/^test\/(unit|simulation\/scripts)\/(?!cli\/|workers\/)/u.test(file) && !SLOW_UNITS.includes(file))

/** These need Wine, Firefox, fcitx5 or buildah, or repeat a story in WebKit. Only `npm run soak` runs them. */
export const SOAK_PROJECTS = {
  wine: 'test/install/windows.test.ts',
  // It changes the system, so it needs namespaces of its own.
  installed: 'test/plugins/hosting/installed/*.test.ts',
  webkit: 'test/webkit/*.test.ts',
  firefox: 'test/firefox/*.test.ts',
  container: 'test/container/*.test.ts',
}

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
  [...MAIN_JOURNEYS, ...SAMPLES, ...SLOW_UNITS].filter((file) => !existsSync(source(file)))
