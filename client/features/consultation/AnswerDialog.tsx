import { consultationWords } from './messages.ts'
import { useMessages } from '../../i18n/messages.ts'
import type { AnswerTarget } from './sendAnswer.ts'
import { type ThreadProps, ThreadSummary } from './ThreadSummary.tsx'
import { useAnswerForm } from './useAnswerForm.tsx'
import { FormDialog } from '../../ui/Dialog.tsx'

type Props = ThreadProps & { target: AnswerTarget; onClose: () => void }

/** Answers one thread, or changes its answer. */
export default function AnswerDialog({ target, thread, names, onClose }: Props) {
  const words = useMessages(consultationWords)
  const form = useAnswerForm(target, target.journal.state.get().consultation.answers.get(thread.id))
  const run = async (): Promise<void> => {
    if ((await form.send([thread])).length === 0) onClose()
  }
  return (
    <FormDialog
      title={words.answerTitle}
      action={{ label: words.answer, run, disabled: !form.isComplete }}
      onClose={onClose}
    >
      <p>
        <ThreadSummary thread={thread} names={names} />
      </p>
      {form.fields}
    </FormDialog>
  )
}
