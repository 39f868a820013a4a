/**
 * Groups the client into a few chunks. Left alone, the bundler makes one for each set of importers: hundreds of
 * tiny files, each costing a request and a round of module linking.
 */
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { normalizePath, type Rolldown } from 'vite'

type Group = NonNullable<Rolldown.CodeSplittingOptions['groups']>[number]

const CLIENT = normalizePath(join(import.meta.dirname, '../../client'))

const EDITOR = ['pages/plan/OpenPlan.tsx']
const RECORD = ['pages/plan/PlanRecordLoader.tsx', 'sync/recovery/hasDigest.ts']
const CONTROLS = [
  'pages/plan/PlanControls.tsx',
  'features/fieldEditor/FieldsPopover.tsx',
  'features/months/HeadingPopover.tsx',
  'plugins/federation/ReturnNote.tsx',
  'plugins/federation/SubmissionLine.tsx',
]
const TABLE = ['features/table/TaskTable.tsx']
const HOME = [
  'pages/home/HomePage.tsx',
  'features/account/SignOutDialog.tsx',
  'features/entry/AskToJoin.tsx',
  'features/entry/StartPage.tsx',
  'features/status/AppNotes.tsx',
  'plugins/office/https/HttpsArrival.tsx',
  'plugins/office/https/HttpsNote.tsx',
]
/** Screens that work without the editor. */
const PAGES = [
  'pages/committee/CommitteePage.tsx',
  'pages/committee/CommitteeSettingsPage.tsx',
  'pages/plan/TabBody.tsx',
  'features/account/DeviceDialog.tsx',
  'features/plans/TrashDialog.tsx',
  'features/reuse/templates/TemplatesDialog.tsx',
  'features/import/ImportDialog.tsx',
  'features/search/searchPlans.ts',
  'plugins/federation/AffiliatePage.tsx',
  'plugins/federation/Deadlines.tsx',
  'plugins/federation/OverviewPage.tsx',
  'plugins/federation/ParentSection.tsx',
  'plugins/federation/SubmissionPage.tsx',
  'plugins/office/https/HttpsPage.tsx',
  'plugins/robots/ReminderRows.tsx',
  'plugins/robots/RobotSection.tsx',
  'plugins/year/nextYear/ImportOffer.tsx',
  'plugins/year/pages/ProgressPage.tsx',
  'plugins/year/pages/YearPage.tsx',
  'plugins/year/progress/DueWork.tsx',
]
/** These import a Word or Excel writer, or signature checks. */
const DOCUMENTS = /\/(materialsFile|binderFile|VerifyPage)\.tsx?$/

/** A plugin's folder may have been deleted. */
const isPresent = (file: string): boolean =>
  !file.startsWith('plugins/') || existsSync(join(CLIENT, ...file.split('/', 2)))

/** The modules that are statically imported by some file of each list, directly or not. */
function importedBy(name: string, ...lists: string[][]): Group {
  let closures: Set<string>[] | undefined
  return {
    debugName: name,
    name(id, context) {
      closures ??= lists.map((files) => {
        const ids = new Set(files.filter(isPresent).map((file) => `${CLIENT}/${file}`))
        for (const known of ids) {
          const module = context.getModuleInfo(known)
          if (module === null) throw new Error(`${known} is not in the build`)
          for (const imported of module.importedIds) ids.add(imported)
        }
        return ids
      })
      return closures.every((ids) => ids.has(id)) ? name : null
    },
  }
}

/** The service worker must stand alone. */
const isApp = (id: string): boolean => !id.startsWith(`${CLIENT}/sw/`)

/** In loading order. A module goes into the first group that matches it or an importer of it. */
export const chunkGroups = (): Group[] => [
  { name: 'index', test: (id) => id === `${CLIENT}/index.html` },
  { name: 'scripts', test: /opencc-js/ },
  importedBy('common', EDITOR, [...HOME, ...PAGES]),
  importedBy('editor', EDITOR),
  importedBy('reader', RECORD, [...HOME, ...PAGES]),
  importedBy('record', RECORD),
  importedBy('kit', [...CONTROLS, ...TABLE], [...HOME, ...PAGES]),
  importedBy('controls', CONTROLS),
  importedBy('table', TABLE),
  importedBy('home', HOME),
  importedBy('pages', PAGES),
  importedBy('merge', ['sync/merge/engine.ts']),
  importedBy('comments', [
    'features/comments/CommentsPanel.tsx',
    'features/comments/beside/CommentsBeside.tsx',
  ]),
  importedBy('proofreading', ['features/check/ProofList.tsx']),
  { name: 'dialogs', test: (id) => id.startsWith(CLIENT) && isApp(id) && !DOCUMENTS.test(id) },
  { name: 'documents', test: isApp },
]
