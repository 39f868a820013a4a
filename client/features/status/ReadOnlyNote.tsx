import { mayWrite } from '#shared/record/permissions.ts'
import type { Role, Stage } from '#shared/record/roles.ts'
import type { AccessMessage } from '#shared/wire/messages.ts'
import { commonWords } from '../../i18n/common.ts'
import { useMessages } from '../../i18n/messages.ts'
import { syncWords } from '../../i18n/sync.ts'
import { isOutdated } from '../../sync/session/outdated.ts'

type ReadOnlyNoteProps = { role: Role; stage: Stage; access: AccessMessage | null }

/** Says why the text cannot be changed here. */
export function ReadOnlyNote({ role, stage, access }: ReadOnlyNoteProps) {
  const words = useMessages(syncWords)
  const common = useMessages(commonWords)
  // An outdated page has its own notice, and the stage bar tells a delegate what to do.
  if (isOutdated(access) || role === 'delegate') return null
  // Neither the role nor the stage is the reason while the text is being replaced.
  if (mayWrite(role, stage)) return null
  return (
    <p className="plan-banner" role="status">
      {mayWrite(role, 'draft') ? words.readOnlyStage(common.stage[stage]) : words.readOnly(common.role[role])}
    </p>
  )
}
