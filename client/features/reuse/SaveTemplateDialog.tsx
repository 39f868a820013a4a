import { useState } from 'react'
import { MAX_NAME_LENGTH } from '#shared/plan/validation/limits.ts'
import { ResponseError } from '../../api/errors.ts'
import { commonWords } from '../../i18n/common.ts'
import { useMessages } from '../../i18n/messages.ts'
import { useMe } from '../../ui/useMe.ts'
import { FormDialog } from '../../ui/Dialog.tsx'
import { Field } from '../../ui/Field.tsx'
import { isOnline } from '../../lib/online.ts'
import { ErrorText } from '../../ui/ErrorNote.tsx'
import { templateWords } from './messages.ts'
import type { ReuseProps } from './props.ts'
import { savePlanAsTemplate } from './templates/savedTemplates.ts'

export default function SaveTemplateDialog({ plan, onClose }: ReuseProps) {
  const me = useMe()
  const words = useMessages(templateWords)
  const common = useMessages(commonWords)
  const [name, setName] = useState((plan.title ?? '').slice(0, MAX_NAME_LENGTH))
  const [takenName, setTakenName] = useState<string | null>(null)
  const [isSaved, setSaved] = useState(false)
  const run = async (): Promise<void> => {
    try {
      await savePlanAsTemplate(me, plan.id, plan.isOnServer && isOnline(), name)
      setSaved(true)
    } catch (cause) {
      if (!(cause instanceof ResponseError && cause.code === 'conflict')) throw cause
      setTakenName(name)
    }
  }
  const action = { label: common.save, run, disabled: name.trim() === '' }
  return (
    <FormDialog title={words.save} onClose={onClose} {...(!isSaved && { action })}>
      <p role="status">{isSaved ? words.saved(name.trim()) : words.intro}</p>
      {!isSaved && <Field label={words.name} value={name} maxLength={MAX_NAME_LENGTH} onChange={setName} />}
      {!isSaved && name === takenName && <ErrorText>{words.nameTaken}</ErrorText>}
    </FormDialog>
  )
}
