import { lazyDialog } from '../../ui/lazyDialog.tsx'
import { lazyPart } from '../lazy.tsx'
import type { ClientPlugin } from '../types.ts'

export const year: ClientPlugin = {
  slots: {
    yearTab: lazyPart(() => import('./pages/YearPage.tsx')),
    progressTab: lazyPart(() => import('./pages/ProgressPage.tsx')),
    inboxEnd: lazyPart(() => import('./progress/DueWork.tsx')),
    erasures: lazyPart(() => import('./progress/FirstVersionErasures.tsx')),
    lostFigures: lazyPart(() => import('./progress/LostFigures.tsx')),
    lastLook: lazyPart(() => import('./lastLook/TrackedRow.tsx')),
    summaryNotes: lazyPart(() => import('./summary/SummaryNote.tsx')),
    summaryDialog: lazyDialog(() => import('./summary/SummaryDialog.tsx')),
    importOptions: lazyPart(() => import('./nextYear/ImportOffer.tsx')),
    nextPlanDialog: lazyDialog(() => import('./nextYear/NextYearDialog.tsx')),
  },
  sheets: async (...args) => (await import('./progress/loadProgress.ts')).loadProgressSheets(...args),
  files: async (...args) => (await import('./yearFiles.ts')).yearFiles(...args),
  keptBudgets: async (...args) => (await import('./progress/loadProgress.ts')).loadYearKeptBudgets(...args),
  watchSources: async (...args) => (await import('./summary/watchSources.ts')).watchSources(...args),
  binder: () => import('./binderFile.ts'),
}
