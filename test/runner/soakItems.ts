/** What `npm run soak` runs. */
import { markedFiles } from './shares.ts'

export type Item = {
  /** What `--item` takes. */
  name: string
  what: string
  /** Under test/. */
  files: readonly string[]
  /** The number of scenarios that share the item's time. */
  scenarios: number
  /** Whether its files run in parallel. */
  isParallel?: boolean
  /** Whether it runs only the tests that CI leaves out, with CI's seed and counts. */
  isRestOfCi?: boolean
  /** Whether it runs in namespaces of its own, where it may change the system (harness/hosting). */
  isIsolated?: boolean
  /** The item's relative share of the time. */
  weight: number
}

/** In running order: bounded items first, so that the open-ended ones share the remaining time. */
export const ITEMS: readonly Item[] = [
  { name: 'fsync', what: 'fsync before acknowledgement', files: ['relay/fsync'], scenarios: 0, weight: 1 },
  {
    name: 'disk-faults',
    what: 'full disk, EIO and BUSY',
    files: ['relay/sqlFaults', 'relay/storeFaults', 'relay/diskFull'],
    scenarios: 0,
    weight: 1,
  },
  {
    name: 'restores',
    what: 'older pages and restored backups',
    files: [
      'relay/accessChanges',
      'relay/backup',
      'simulation/scripts/session',
      'browser/upgrade',
      'browser/recovery',
    ],
    scenarios: 0,
    weight: 1,
  },
  {
    name: 'access',
    what: 'roles, messages, plans and revocations',
    files: ['relay/access', 'relay/apiTokens'],
    scenarios: 2,
    weight: 3,
  },
  {
    name: 'properties',
    what: 'hostile input to the reader and to paste; properties under a new seed',
    files: [
      'component/pasteFuzz',
      'plugins/year/property/summary',
      ...[
        'grammar',
        'reading',
        'anchors',
        'corrections',
        'difference',
        'mergeOrder',
        'record',
        'relayValidEdits',
        'relayScan',
        'relayFastPath',
        'logRows',
        'ackTracker',
        'fields',
        'writeFields',
        'taskTable',
        'operations',
        'rowOperations',
        'rowKinds',
        'proseAndFields',
        'polish',
        'schedules',
        'sums',
      ].map((name) => `property/${name}`),
      'unit/editor/typedLines',
      'unit/relay/presentState',
    ],
    scenarios: 0,
    weight: 2,
  },
  {
    name: 'whole-year',
    what: 'a folder of plans, each through a closed year, its binder and next year’s draft',
    files: ['plugins/demo/unit/ownPlans'],
    scenarios: 0,
    weight: 1,
  },
  {
    name: 'office-move',
    what: 'an office’s move to an installed server, and offline work there on https, in Chromium',
    files: ['plugins/hosting/installed/fromHome'],
    scenarios: 0,
    isIsolated: true,
    weight: 1,
  },
  {
    name: 'install',
    what: 'gongni install on a Debian server with Caddy and Pebble, with an office’s data too, and cut off at each step',
    files: ['plugins/hosting/installed/install', 'plugins/hosting/installed/from'],
    scenarios: 0,
    isIsolated: true,
    weight: 1,
  },
  {
    name: 'windows',
    what: 'the Windows download under Wine',
    files: ['install/windows'],
    scenarios: 0,
    weight: 1,
  },
  {
    name: 'container',
    what: 'the container image, built and run with buildah, and compose.yaml',
    files: ['container/image', 'container/compose'],
    scenarios: 0,
    weight: 1,
  },
  {
    name: 'webkit',
    what: 'starting offline, commenting, and merging under each storage fault, in WebKit',
    files: ['webkit/offline', 'webkit/review', 'webkit/storageFaults'],
    scenarios: 0,
    weight: 1,
  },
  {
    name: 'firefox',
    what: 'the main job and a cut link in Firefox, and typing with fcitx5 there and in Chromium',
    files: ['firefox/mainJob', 'firefox/lateChunks', 'firefox/fcitx', 'firefox/changeList'],
    scenarios: 0,
    weight: 1,
  },
  {
    name: 'bad-link',
    what: 'a link that drops at each request of a visit',
    files: ['browser/badLink'],
    scenarios: 0,
    weight: 1,
  },
  {
    name: 'simulation',
    what: 'simulated devices with failing links, servers and storage',
    files: ['simulation/simulation'],
    scenarios: 1,
    weight: 20,
  },
  {
    name: 'row-merges',
    what: 'table edits of two and three members who work apart, and suggestions that are accepted late',
    files: ['property/rowMerges'],
    scenarios: 3,
    weight: 30,
  },
  {
    name: 'upgrades',
    what: 'drafts that the last release edited at random, opened with today’s code',
    files: ['property/upgrade'],
    scenarios: 2,
    weight: 6,
  },
  {
    name: 'revisions',
    what: 'revisions of typed and imported plans, against a model of the outline',
    files: ['unit/editor/revisionScripts'],
    scenarios: 2,
    weight: 6,
  },
  {
    name: 'answers',
    what: 'edits, moves and merges of answered lines',
    files: ['property/answers'],
    scenarios: 1,
    weight: 3,
  },
  {
    name: 'one-behaviour',
    what: 'the same operations on the screen, over HTTP, in the library and suggested over MCP',
    files: ['plugins/mcp/unit/oneBehaviour'],
    scenarios: 1,
    weight: 3,
  },
  {
    name: 'first-opens',
    what: 'first opens of a new plan',
    files: ['relay/createRace'],
    scenarios: 1,
    weight: 2,
  },
  {
    name: 'cluster',
    what: 'faults in a cluster of three relays',
    files: ['plugins/cluster/relay/clusterFaults'],
    scenarios: 5,
    weight: 30,
  },
  {
    name: 'text-merges',
    what: 'offline merges, changes, submitted drafts and their authors, and comments in a revised plan',
    files: [
      'property/merge',
      'property/changes',
      'property/proseChanges',
      'property/suggesting',
      'property/changeAuthors',
      'property/anchorRevisions',
    ],
    scenarios: 17,
    weight: 14,
  },
  {
    name: 'deletions',
    what: 'restoring every deleted passage of random histories',
    files: ['property/deletedPassages'],
    scenarios: 1,
    weight: 4,
  },
  {
    name: 'office',
    what: 'an office with devices, lost databases, restores and swapped sticks',
    files: ['property/office/office'],
    scenarios: 1,
    weight: 4,
  },
  {
    name: 'input-methods',
    what: 'the same keys at a desk and on Android, with an input method',
    files: ['component/inputMethod'],
    scenarios: 1,
    weight: 8,
  },
  {
    name: 'networks',
    what: 'networks',
    files: ['relay/network', 'relay/halfOpen', 'relay/invalidInput', 'relay/exchange'],
    scenarios: 2,
    weight: 4,
  },
  {
    name: 'store-crashes',
    what: 'crashes in compaction and migration',
    files: ['relay/storeCrash', 'relay/compactionCrash', 'unit/store/migrations'],
    scenarios: 2,
    weight: 4,
  },
  {
    name: 'fuzz',
    what: 'mutated, truncated, random and number-bomb updates and state vectors',
    files: ['relay/fuzz', 'relay/connectionLimits'],
    scenarios: 2,
    weight: 14,
  },
  {
    name: 'relay-crashes',
    what: 'SIGKILL under 20 writers',
    files: ['relay/crash'],
    scenarios: 1,
    weight: 14,
  },
  {
    name: 'convergence',
    what: 'histories of up to 5 replicas',
    files: ['relay/convergenceInProcess', 'relay/convergence', 'component/collaboration'],
    scenarios: 1,
    isParallel: true,
    weight: 20,
  },
  // This one is bounded but comes last, because it would use up the time of the random scenarios.
  {
    name: 'rest-of-ci',
    what: 'what CI leaves out: our own tools, other languages and screen sizes, and further cases',
    files: markedFiles(),
    scenarios: 0,
    isParallel: true,
    isRestOfCi: true,
    weight: 1,
  },
]

export const soakPath = (name: string): string => `test/${name}.test.ts`
