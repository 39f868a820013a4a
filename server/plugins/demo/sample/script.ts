import type { PlanContent } from '#shared/reading/inputs/planJson.ts'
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

export type SampleReport = ReportContent & { by: string }

/** What happens in a demonstration. */
export type Script = {
  committee: string
  /** Replaces the people's names. */
  names?: Readonly<Record<string, string>>
  content: PlanContent
  meetings: { plan: string; summary: string; place: string }
  comments: readonly { by: string; quote: string; text: string; answer: string }[]
  /** `progress` has no reports yet. */
  year: (progress: Progress) => { budget: number | null; reports: SampleReport[] }
}
