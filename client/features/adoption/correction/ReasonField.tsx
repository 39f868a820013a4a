import { MAX_REASON_LENGTH } from '#shared/record/adoption/events.ts'
import { useMessages } from '../../../i18n/messages.ts'
import { Field } from '../../../ui/Field.tsx'
import { correctionWords } from '../messages/correction.ts'

type Props = { hint: string; value: string; onChange: (reason: string) => void }

export function ReasonField({ hint, ...field }: Props) {
  return (
    <>
      <Field label={useMessages(correctionWords).reason} required maxLength={MAX_REASON_LENGTH} {...field} />
      <p className="hint">{hint}</p>
    </>
  )
}
