import type { Plan } from '#shared/plan/plan.ts'
import type { ReportContent } from '#shared/record/progress/events.ts'

/** The note of a sample's report that has nothing else to say. A summary says it once, under its title. */
export const INVENTED_NOTE: Record<Plan['lang'], string> = {
  'zh-Hans': '示例填报，内容为虚构',
  'zh-Hant': '範例填報，內容為虛構',
  en: 'An invented sample report',
}

/** For whatever shows progress as a whole; '' unless some report is invented. */
export const inventedMark = (reports: readonly ReportContent[], lang: Plan['lang']): string =>
  reports.some(({ invented }) => invented) ? INVENTED_NOTE[lang] : ''

export const isInventedNote = (note: string): boolean => Object.values(INVENTED_NOTE).includes(note)
