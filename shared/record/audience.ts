import type { Attachment, FileHash } from '#shared/plan/files/file.ts'
import type { EventId, UserId } from '#shared/plan/ids.ts'
import { rulesOf } from './decide.ts'
import { changeAt, filesAt } from './fieldPaths.ts'
import type { ReportContent } from './progress/events.ts'
import type { ProgressState, Report } from './progress/state.ts'
import type { Role } from './roles.ts'
import type { PlanState } from './subject.ts'
import { seesAllPlans } from './visibility.ts'

type Sharing = Pick<Report, 'audience' | 'withdrawn'>

/** Whether all who see the plan may open a report's files. */
export const isShared = ({ audience, withdrawn }: Sharing): boolean => audience === 'everyone' && !withdrawn

export const mayReadFiles = (role: Role, report: Sharing): boolean => seesAllPlans(role) || isShared(report)

/** Without the files that `role` may not read. A score sheet's evidence is for the chair and members. */
export function withFilesFor(progress: ProgressState, role: Role): ProgressState {
  if (seesAllPlans(role)) return progress
  const [reports, sheet] = [new Map(progress.reports), new Map(progress.sheet)]
  for (const [id, report] of reports)
    if (report.files && !isShared(report)) reports.set(id, { ...report, files: [] })
  for (const [key, row] of sheet) sheet.set(key, { ...row, files: [] })
  return { ...progress, reports, sheet }
}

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

/** Whether a current report shares this file. Other attachments are for the chair and members (RULES J9). */
export const isSharedFile = ({ progress }: PlanState, hash: FileHash): boolean =>
  [...progress.reports.values()].some(
    (report) => isShared(report) && report.files?.some((file) => file.hash === hash),
  )

/** An event's body without the names of the files that its report does not share now; the same object if there are none. */
export function withoutPrivateNames<Body extends { kind: string; report?: unknown }>(
  { progress }: PlanState,
  id: EventId,
  body: Body,
): Body {
  const erasable = rulesOf(body.kind)?.erasable
  const path = typeof erasable === 'object' ? erasable.files : undefined
  if (path === undefined) return body
  const report = progress.reports.get(typeof body.report === 'string' ? body.report : id)
  const shared = report && isShared(report) ? (report.files ?? []) : []
  const isPrivate = ({ hash, name }: Attachment): boolean =>
    !shared.some((file) => file.hash === hash && file.name === name)
  const files = filesAt(body, path)
  if (!files.some(isPrivate)) return body
  return changeAt(body, path, () =>
    files.map((file) => (isPrivate(file) ? { ...file, name: '' } : file)),
  ) as Body
}
