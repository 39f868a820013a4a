import { useState } from 'react'
import { MAX_RETURN_LENGTH, type SubmissionDetail } from '#shared/plugins/federation/schemas.ts'
import { federationApi } from '#shared/plugins/federation/routes/federation.ts'
import { call } from '../../api/call.ts'
import { useMessages } from '../../i18n/messages.ts'
import { FormDialog } from '../../ui/Dialog.tsx'
import { TextArea } from '../../ui/Field.tsx'
import { useLeaveWarning } from '../../ui/useLeaveWarning.ts'
import { federationWords } from './messages/federation.ts'

type Props = { detail: SubmissionDetail; onChange: () => Promise<unknown>; onClose: () => void }

export function ReturnDialog({ detail: { id, committee, returned }, onChange, onClose }: Props) {
  const words = useMessages(federationWords)
  const [comment, setComment] = useState(returned?.comment ?? '')
  // A federation has no copy of the plan's record, in which drafts are stored.
  useLeaveWarning(comment !== (returned?.comment ?? ''))
  const run = async (): Promise<void> => {
    await call(federationApi.return, { params: { submission: id }, body: { comment } })
    await onChange()
    onClose()
  }
  return (
    <FormDialog
      help="federation"
      title={words.returnTo(committee)}
      action={{ label: words.confirmReturn, run, disabled: comment.trim() === '' }}
      onClose={onClose}
    >
      <TextArea
        label={words.comment}
        rows={5}
        maxLength={MAX_RETURN_LENGTH}
        value={comment}
        onChange={setComment}
      />
      <p className="hint">{words.returnEffect}</p>
    </FormDialog>
  )
}
