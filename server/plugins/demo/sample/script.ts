import type { PlanContent } from '#shared/reading/inputs/planJson.ts'
import type { MeetingChanges } from '#shared/record/meeting.ts'
import type { ReportContent } from '#shared/record/progress/events.ts'
import type { Progress } from '#shared/plugins/year/progress/rollUp.ts'

/** The demonstration's people are fictional. */
export const CHAIR = '林晓岚'
export const GUESTS = [
  { name: '周明远', role: 'member' },
  { name: '许文静', role: 'member' },
  { name: '高子衡', role: 'member' },
  { name: '唐雨桐', role: 'member' },
  { name: '何书宁', role: 'delegate' },
  { name: '宋嘉禾', role: 'delegate' },
  { name: '叶知秋', role: 'reader' },
] as const

export const IN_ENGLISH = {
  committee: 'Yunxi School Staff Union (sample)',
  names: {
    林晓岚: 'Lin Xiaolan',
    周明远: 'Zhou Mingyuan',
    许文静: 'Xu Wenjing',
    高子衡: 'Gao Ziheng',
    唐雨桐: 'Tang Yutong',
    何书宁: 'He Shuning',
    宋嘉禾: 'Song Jiahe',
    叶知秋: 'Ye Zhiqiu',
  },
}

export type SampleReport = ReportContent & { by: string }

/** What happens in a demonstration. */
export type DemoScript = {
  committee: string
  /** Renames the people. Texts and commands still find them by their former names, which `by` uses too. */
  names?: Readonly<Record<string, string>>
  /** What the vote's form starts with. */
  planned?: MeetingChanges
  content: PlanContent
  meetings: { plan: string; summary: string; place: string }
  comments: readonly { by: string; quote: string; text: string; answer: string }[]
  /** `progress` has no reports yet. */
  year: (progress: Progress) => { budget: number | null; reports: SampleReport[] }
}
