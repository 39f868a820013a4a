import { MAX_RETURN_LENGTH, type SubmissionDetail } from '#shared/plugins/federation/schemas.ts'
import { federationApi } from '#shared/plugins/federation/routes/federation.ts'
import { call } from '../../api/call.ts'
import { useMessages } from '../../i18n/messages.ts'
import { joinWords } from '../../lib/joinWords.ts'
import { accountDrafts } from '../../sync/record/accountDrafts.ts'
import { FormDialog } from '../../ui/Dialog.tsx'
import { TextArea } from '../../ui/Field.tsx'
import { RestoredHint } from '../../ui/RestoredHint.tsx'
import { useDraft } from '../../ui/useDraft.ts'
import { useMe } from '../../ui/useMe.ts'
import { federationWords } from './messages/federation.ts'

type Props = { detail: SubmissionDetail; onChange: () => Promise<unknown>; onClose: () => void }

export function ReturnDialog({ detail: { id, committee, returned }, onChange, ...props }: Props) {
  const words = useMessages(federationWords)
  const saved = returned?.comment ?? ''
  const kept = useDraft(accountDrafts(useMe().user.id), {
    name: `return ${id}`,
    label: words.returnTo(committee),
    initial: saved,
    words: (text) => (text === saved ? '' : joinWords(text)),
    basis: () => saved,
  })
  const comment = kept.value
  const onClose = kept.closing(props.onClose)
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
        onChange={kept.set}
      />
      <RestoredHint isRestored={kept.isRestored} />
      <p className="hint">{words.returnEffect}</p>
    </FormDialog>
  )
}
