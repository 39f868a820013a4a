import { readdirSync } from 'node:fs'
import { join, posix } from 'node:path'
import { defineConfig, type OxlintOverride } from 'oxlint'

/**
 * The subfolders of each folder, top layer first. A layer may import only those after it. Folders joined by `+` form
 * one layer, and `.` is the folder's own files, which are otherwise at the top.
 */
const LAYERS: Record<string, string> = {
  client: 'pages features editor ui sync api sw i18n lib',
  'client/features': `materials meeting suggesting ownerPicker totals chips table polish import comments committee consultation adoption lastLook annex check months status
    move conflicts changes plans search inbox reuse answers fieldEditor share tokens entry recovery account history fieldChanges publish export stage erasure`,
  'client/editor': `toolbar months format find clipboard input navigation handle owners slash image comments paste commands align
    schema readings layout yjs messages`,
  'client/sync': 'plans holdings account session status merge recovery record files transport storage yjs',

  shared: 'upgrade wire documents record questions writing reading text plan',
  'shared/record': 'reminders+search .+adoption+consultation+progress',
  'shared/reading': 'proofreading paper table budget inputs typing render reader',
  'shared/reading/reader': '. lines sums repairs fields tables items goals front phrases values text',
  'shared/writing': 'import merge doc requests .+costs+decisions+entries+schedule+change fields',
  'shared/text': 'merge .',
  'shared/text/merge': 'applying merging matching .',
  'shared/plugins/year': 'export+binder+routes summary nextYear view progress',

  server: '.+bin+build+cli+library http features relay ops store lib',
}

/** The modules of `shared/reading/reader` that other code may import. All but the first two only pass on what it needs. */
const READER_MODULES = 'read matchRows decisions entries frontMatter lines sums text values'

/** The only files that import `shared/upgrade`, whatever their layer: there, stored data enters. */
const UPGRADE_ENTRIES = [
  // A draft's decisions: in its document, in a JSON export, and where they meet its words
  'shared/text/frontValues.ts',
  'shared/text/writersEntries.ts',
  'shared/reading/inputs/planJson.ts',
  'shared/reading/reader/followDecisions.ts',
  // A block's corrections: their attributes, and where they meet its words
  'shared/text/schema.ts',
  'shared/text/validateNodes.ts',
  'shared/reading/reader/corrections.ts',
  'shared/plan/check/check.ts',
  'shared/documents/export/standingCorrections.ts',
  // Events
  'shared/record/events.ts',
  // Frozen plans
  'shared/record/adoption/freeze.ts',
  'shared/reading/table/shortTitle.ts',
  'shared/reading/budget/kept.ts',
  'shared/reading/table/table.ts',
  // Baselines
  'server/plugins/year/progress/baselines.ts',
  'client/sync/storage/baselineCache.ts',
  // Set-aside work
  'client/sync/merge/setAsideEdits.ts',
]

/** Each plugin, and those that it may import. The core imports only the files directly in a `plugins` folder. */
const PLUGINS: Record<string, string[]> = {
  year: [],
  federation: ['year'],
  robots: ['year'],
  office: [],
  hosting: [],
  cluster: [],
  mcp: [],
  demo: ['year'],
}

type Pattern = {
  group?: string[]
  regex?: string
  importNames?: string[]
  allowTypeImports?: boolean
  message?: string
}

const names = (list: string): string[] => list.split(/\s+/)

/** The last override that matches a file replaces the others' patterns, so each lists all that apply. */
function restrict(files: string, patterns: Pattern[]): OxlintOverride[] {
  const override = (own: string[], list: Pattern[]): OxlintOverride => ({
    files: own,
    rules: { 'no-restricted-imports': ['error', { patterns: list }] },
  })
  const entries = UPGRADE_ENTRIES.filter((entry) => posix.matchesGlob(entry, files))
  const others = patterns.filter((pattern) => pattern !== UPGRADE)
  return [override([files], patterns), ...(entries.length > 0 ? [override(entries, others)] : [])]
}

/** Forbids the layers above: `outer` are those of enclosing folders, and `inner` this folder's own subfolders. */
function above(folder: string, outer: string[], inner: string[] = []): Pattern[] {
  const alias = folder.startsWith('shared') ? '#shared/|' : ''
  const regex = [
    ...(outer.length > 0 ? [`^(${alias}(\\.\\./)+)(${outer.join('|')})`] : []),
    ...(inner.length > 0 ? [`^\\./(${inner.join('|')})`] : []),
  ].join('|')
  return regex === '' ? [] : [{ regex, message: 'Import only from the layers below.' }]
}

const TIPTAP: Pattern = {
  group: ['@tiptap/**', 'prosemirror-*'],
  allowTypeImports: true,
  message: 'Only client/editor imports TipTap at run time.',
}
const SQL: Pattern[] = [
  {
    group: ['kysely', 'kysely/**', 'node:sqlite', '**/store/{database,prepare,repository}.ts'],
    message: 'SQL belongs in a repository in server/store.',
  },
  {
    group: ['**/store/sqlite/*'],
    importNames: ['SqliteConnection', 'SqliteDatabase'],
    message: 'Use openStore and its repositories.',
  },
]
const WS: Pattern = { group: ['ws'], message: 'Only server/relay/transport uses ws.' }
const PLUGIN_LIST: Pattern = {
  regex: '/plugins/index\\.ts$',
  message: 'Take the list that the entry point passes down.',
}
const BARE_MERGE: Pattern = {
  regex: '/merging/merge\\.ts$',
  importNames: ['mergeTrees'],
  message: 'It knows no rows. Use mergePlans.',
}
const INNER_READER: Pattern = {
  group: ['**/reader/**', ...names(READER_MODULES).map((name) => `!**/reader/${name}.ts`)],
  message: 'Import the reader through one of READER_MODULES.',
}
const UPGRADE: Pattern = {
  regex: '(^|/)upgrade/',
  message: 'Only UPGRADE_ENTRIES convert old data. Use what they return.',
}
const BY_ALIAS: Pattern = { regex: '^(\\.\\./)+shared/', message: 'Import it as #shared/….' }
const NODE = ['node:*', 'node:*/*', 'ws', 'kysely']

function otherPlugins(folder: string): Pattern {
  // The steps for a year's baseline belong to its plugin.
  const [, top, name] = folder.replace('shared/upgrade/year', 'shared/plugins/year').split('/')
  if (top !== 'plugins' || name === undefined)
    return { regex: `(^|/)plugins/[^/]+/`, message: 'The core reaches a plugin only through a hook.' }
  const allowed = PLUGINS[name]
  if (allowed === undefined) throw new Error(`Add ${name} to PLUGINS.`)
  const others = Object.keys(PLUGINS).filter((other) => other !== name && !allowed.includes(other))
  return {
    regex: `^((\\.\\./)+|.*/plugins/)(${others.join('|')})/`,
    message: 'A plugin imports only those that PLUGINS names for it.',
  }
}

const forbiddenIn = (folder: string): Pattern[] => [
  ...packagesOutside(folder),
  otherPlugins(folder),
  ...(folder.startsWith('shared/upgrade') ? [] : [UPGRADE]),
  ...(/^shared\/(?:text|writing)\/merge/u.test(folder) ? [] : [BARE_MERGE]),
  ...(folder.startsWith('shared/reading/reader') ? [] : [INNER_READER]),
]

/** The packages and top-level folders that a folder may not import. */
function packagesOutside(folder: string): Pattern[] {
  const unlessIn = (home: string, ...patterns: Pattern[]): Pattern[] =>
    folder.startsWith(home) ? [] : patterns
  if (folder.startsWith('shared'))
    return [{ group: ['**/{client,server,test}/**', ...NODE, '@tiptap/**', 'react', 'hono'] }]
  if (folder.startsWith('client'))
    return [{ group: ['**/{server,test}/**', ...NODE] }, BY_ALIAS, ...unlessIn('client/editor', TIPTAP)]
  return [
    { group: ['**/{client,test}/**', 'react', '@tiptap/**'] },
    BY_ALIAS,
    ...unlessIn('server/store', ...SQL),
    ...unlessIn('server/relay/transport', WS),
    ...(folder === 'server' ? [] : unlessIn('server/cli', PLUGIN_LIST)),
  ]
}

/** `higher` has the start of each import path that leads to a layer above `folder`. */
function layerOverrides(folder: string, higher: string[] = []): OxlintOverride[] {
  const entries = readdirSync(join(import.meta.dirname, folder), { withFileTypes: true })
  const subfolders = entries
    .filter((one) => one.isDirectory() && one.name !== 'node_modules')
    .map(({ name }) => name)
  const own = restrict(`${folder}/**`, [...forbiddenIn(folder), ...above(folder, higher)])
  const list = LAYERS[folder]
  if (list === undefined)
    return [...own, ...subfolders.flatMap((name) => layerOverrides(`${folder}/${name}`, higher))]

  const layers = names(list).map((layer) => layer.split('+'))
  const unlisted = subfolders.find((name) => name !== 'plugins' && !layers.flat().includes(name))
  if (unlisted !== undefined) throw new Error(`Add ${folder}/${unlisted} to LAYERS.`)
  const files = entries.filter((one) => one.isFile()).map(({ name }) => `${name}$`)
  return [
    ...own,
    ...(subfolders.includes('plugins') ? layerOverrides(`${folder}/plugins`) : []),
    ...layers.flatMap((layer, index) => {
      const paths = layers
        .slice(0, index)
        .flat()
        // UPGRADE guards this layer.
        .filter((name) => name !== 'upgrade')
        .flatMap((name) => (name === '.' ? files : `${name}/`))
      return layer.flatMap((name) =>
        name === '.'
          ? restrict(`${folder}/*`, [...forbiddenIn(folder), ...above(folder, higher, paths)])
          : layerOverrides(`${folder}/${name}`, [...higher, ...paths]),
      )
    }),
  ]
}

export default defineConfig({
  plugins: ['typescript', 'unicorn', 'oxc', 'import', 'react', 'node'],
  categories: { correctness: 'error', suspicious: 'error' },
  rules: {
    'no-empty': ['error', { allowEmptyCatch: false }],
    'typescript/no-explicit-any': 'error',
    'typescript/no-floating-promises': 'error',
    'typescript/no-import-type-side-effects': 'error',
    'typescript/no-non-null-assertion': 'error',
    'import/no-cycle': ['error', { ignoreTypes: false }],
    'import/no-unassigned-import': 'off',
    'react/react-in-jsx-scope': 'off',
    'react/exhaustive-deps': 'error',
    'no-shadow': 'off',
    'typescript/consistent-return': 'off',
    'unicorn/no-array-sort': 'off',
    'unicorn/no-array-reverse': 'off',
    'typescript/no-unsafe-type-assertion': 'off',
    // It refuses structural stand-ins for a class, which Yjs's types and the tests' fakes rely on.
    'typescript/no-unsafe-class-instance-assignment': 'off',
    'typescript/no-unnecessary-type-arguments': 'off',
    'eslint/no-underscore-dangle': 'off',
  },
  overrides: [
    {
      files: ['shared/**'],
      rules: {
        'no-restricted-globals': ['error', 'Date'],
        'no-restricted-properties': ['error', { object: 'Math', property: 'random' }],
      },
    },
    ...['shared', 'client', 'server'].flatMap((folder) => layerOverrides(folder)),
    { files: ['shared/writing/merge/**'], rules: { complexity: ['error', 15] } },
    {
      files: ['server/**'],
      rules: {
        'unicorn/require-post-message-target-origin': 'off',
        'typescript/no-misused-promises': ['error', { checksVoidReturn: false }],
        'node/no-process-env': 'error',
      },
    },
    {
      files: ['server/http/routes/**', 'server/http/app.ts', 'server/plugins/**/{routes.ts,routes/*}'],
      rules: {
        'no-restricted-properties': [
          'error',
          {
            property: 'transaction',
            message: 'Call an operation in server/features/people or server/features/plans.',
          },
        ],
      },
    },
    {
      files: [
        'server/{main,serve,lib/locale}.ts',
        'server/{bin,build,cli}/**',
        'server/plugins/office/{download/*,launcher/{launch,background,command}.ts}',
        'server/plugins/demo/demo.ts',
      ],
      rules: { 'node/no-process-env': 'off' },
    },
  ],
  ignorePatterns: ['dist', 'data', 'node_modules'],
})
