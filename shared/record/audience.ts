import type { FileHash } from '#shared/plan/files/file.ts'
import type { UserId } from '#shared/plan/ids.ts'
import type { ReportContent } from './progress/events.ts'
import type { Report } from './progress/state.ts'
import type { Role } from './roles.ts'
import type { PlanState } from './subject.ts'
import { seesAllPlans } from './visibility.ts'

type Sharing = Pick<Report, 'audience' | 'withdrawn'>

/** Whether all who see the plan may open a report's files. A report from before audiences has none, and they may. */
export const isShared = ({ audience, withdrawn }: Sharing): boolean => audience !== 'writers' && !withdrawn

export const mayReadFiles = (role: Role, report: Sharing): boolean => seesAllPlans(role) || isShared(report)

/** New files are for the chair and members, and a correction keeps the audience. Only the report's author widens it. */
export function withAudience(
  content: ReportContent,
  corrected: Report | undefined,
  by: UserId,
): ReportContent {
  if (!content.files?.length) return content
  const current = corrected?.files?.length && isShared(corrected) ? 'everyone' : 'writers'
  const mayChoose = corrected === undefined || corrected.author === by || content.audience === 'writers'
  return { ...content, audience: (mayChoose ? content.audience : undefined) ?? current }
}

/** Whether only the chair and members may read this file: it is an attachment that no report shares now (RULES J9). */
export const isRestricted = ({ erasures, progress }: PlanState, hash: FileHash): boolean =>
  erasures.attached.has(hash) &&
  ![...progress.reports.values()].some(
    (report) => isShared(report) && report.files?.some((file) => file.hash === hash),
  )
