import { useMessages } from '../../../i18n/messages.ts'
import { today } from '../../../lib/dates.ts'
import { FormDialog } from '../../../ui/Dialog.tsx'
import { useTextDraft } from '../../../ui/useDraft.ts'
import { stageWords } from '../../stage/messages.ts'
import { correctionWords } from '../messages/correction.ts'
import type { PlanProps } from '../steps.ts'
import { ReasonField } from './ReasonField.tsx'

/** Reopens a year that was closed by mistake. It needs the server, which reopens every version of the plan. */
export default function ReopenDialog({ session, onClose }: PlanProps & { onClose: () => void }) {
  const words = useMessages(correctionWords)
  const label = useMessages(stageWords).step.reopen
  const kept = useTextDraft(session.journal, 'reopen', label)
  const reason = kept.value
  const close = kept.closing(onClose)
  const run = () => session.journal.submit({ kind: 'year-reopened', on: today(), reason }).then(close)
  return (
    <FormDialog help="summary" title={label} action={{ label, run }} onClose={close}>
      <p>{words.reopenIntro}</p>
      <ReasonField hint={words.reopenHint} value={reason} onChange={kept.set} />
    </FormDialog>
  )
}
