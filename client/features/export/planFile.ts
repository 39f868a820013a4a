import type { AdoptingMeeting } from '#shared/documents/export/adoption.ts'
import { type ExportedFile, exportPlan } from '#shared/documents/export/exportPlan.ts'
import type { ExportOptions } from '#shared/documents/export/formats.ts'
import type { PlanId } from '#shared/plan/ids.ts'
import { browserEnglish } from '../../i18n/language.ts'
import type { PlanSession } from '../../sync/planSession.ts'
import { loadFrozenSource } from './frozenCopy.ts'

/** What is not stored with the plan is kept until the page is reloaded: a clerk exports, fixes a typo and exports again. */
export const lastOptions = new Map<PlanId, ExportOptions>()

/** The plan's Word file: a draft until it is adopted or, given `preview`, as that meeting would adopt it. */
export async function planWordFile(session: PlanSession, preview?: AdoptingMeeting): Promise<ExportedFile> {
  return exportPlan(
    {
      ...(await loadFrozenSource(session)),
      id: session.plan,
      doc: session.doc,
      now: new Date(),
      edition: preview && { kind: 'preview', meeting: preview },
      loadFile: (hash) => session.files.load(hash),
    },
    'docx',
    { ...lastOptions.get(session.plan), locale: browserEnglish() },
  )
}
