import { tr } from '../../lib/locale.ts'
import type { ServerPlugin } from '../types.ts'
import { storedKeptBudgets, progressSheets, yearDownload } from './export/downloads.ts'
import { progressHooks } from './progress/hooks.ts'
import { scoreHooks } from './progress/scoreHooks.ts'
import { stageHooks } from './progress/stageHooks.ts'
import { storeMissingBaselines } from './progress/storeMissing.ts'
import { calendarRoutes } from './routes/calendars.ts'
import { progressRoutes } from './routes/progress.ts'

/** What follows adoption: progress, scores, the calendar feed, the summary and the binder. */
export const year: ServerPlugin = {
  routes: [progressRoutes, calendarRoutes],
  eventHooks: [progressHooks, scoreHooks, stageHooks],
  jobs: [storeMissingBaselines],
  sheets: progressSheets,
  keptBudgets: storedKeptBudgets,
  download: yearDownload,
  commands: () => ({
    binder: {
      usage: ['PLAN [-o FILE] [--data DIR]'],
      summary: tr(
        '生成工作台账：计划、会议材料、活动和照片合为一个 Word 文件',
        'Write the year’s binder: the plan, its papers, activities and photos in one Word file',
      ),
      load: async () => (await import('./commands/binder.ts')).binder,
    },
    summary: {
      usage: [
        'PLAN [--half-year] [--photos] [--highlight|--honour|--shortcoming|--priority TEXT]… [--data DIR]',
      ],
      summary: tr(
        '根据填报记录起草年终或半年总结，输出 Markdown',
        'Draft the year-end or half-year summary and print it as Markdown',
      ),
      load: async () => (await import('./commands/summary.ts')).summaryCommand,
    },
  }),
}
