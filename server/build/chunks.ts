/**
 * Groups the client into about a dozen chunks. Left alone, the bundler makes one for each set of importers: hundreds
 * of tiny files, each costing a request and a round of module linking.
 */
import { join } from 'node:path'
import { normalizePath, type Rolldown } from 'vite'

type Group = NonNullable<Rolldown.CodeSplittingOptions['groups']>[number]
type Context = Parameters<Extract<Group['name'], (...args: never[]) => unknown>>[1]

const CLIENT = normalizePath(join(import.meta.dirname, '../../client'))

const EDITOR = 'pages/plan/LoadedPlan.tsx'
const OTHER_PAGES = [
  'pages/home/HomePage.tsx',
  'pages/committee/CommitteePage.tsx',
  'pages/progress/ProgressPage.tsx',
  'pages/year/YearPage.tsx',
  'features/import/ImportDialog.tsx',
  'features/status/AppNotes.tsx',
]

/** The service worker stands alone, and the others import a Word or Excel writer, or signature checks. */
const NOT_SCREENS = /\/client\/sw\/|\/(PapersDialog|VerifyPage|overviewXlsx|zipInline)\./

/** The modules that these files import statically, directly or not. */
function importsOf(files: readonly string[], context: Context): Set<string> {
  const ids = new Set(files.map((file) => `${CLIENT}/${file}`))
  for (const id of ids) {
    const module = context.getModuleInfo(id)
    if (module === null) throw new Error(`${id} is not in the build`)
    for (const imported of module.importedIds) ids.add(imported)
  }
  return ids
}

/** What the editor shares with other pages, so that those do not load the editor. */
function common(): Group {
  let closures: Set<string>[] | undefined
  return {
    debugName: 'common',
    name(id, context) {
      closures ??= [importsOf([EDITOR], context), importsOf(OTHER_PAGES, context)]
      return closures.every((ids) => ids.has(id)) ? 'common' : null
    },
  }
}

/** A group takes the modules that match, and all that they import unless an earlier group has it. */
export const chunkGroups = (): Group[] => [
  { name: 'app', test: /\/client\/index\.html$/ },
  { name: 'text', test: `${CLIENT}/pages/plan/PlanPage.tsx` },
  common(),
  { name: 'editor', test: `${CLIENT}/${EDITOR}` },
  { name: 'home', test: /\/client\/(pages\/home\/|features\/(inbox|status|search)\/.*\.tsx)/ },
  { name: 'panels', test: /\/client\/(pages\/plan\/|features\/(months|goals|check|fix|history)\/)/ },
  { name: 'merge', test: /\/(client\/sync|shared)\/merge\// },
  { name: 'comments', test: /\/client\/features\/comments\// },
  { name: 'screens', test: (id) => id.startsWith(`${CLIENT}/`) && !NOT_SCREENS.test(id) },
  { name: 'documents', test: (id) => !id.startsWith(`${CLIENT}/sw/`) },
]
