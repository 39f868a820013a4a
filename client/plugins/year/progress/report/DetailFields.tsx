import { MAX_COMMENT_LENGTH } from '#shared/plan/validation/limits.ts'
import { MAX_PARTICIPANTS, MAX_TITLE_LENGTH, type ReportContent } from '#shared/record/progress/events.ts'
import { Field } from '../../../../ui/Field.tsx'
import { useWords } from '../useWords.ts'
import { FigureInput } from './FigureInput.tsx'

type Details = Pick<ReportContent, 'note' | 'participants' | 'honour'>
type Props = { details: Details; onChange: (change: Details) => void }

export function NoteLine({ details, onChange }: Props) {
  const { words } = useWords()
  return (
    <Field
      label={words.whatWasDone}
      placeholder={words.noteExample}
      maxLength={MAX_COMMENT_LENGTH}
      value={details.note ?? ''}
      onChange={(note) => onChange({ note: note.trimStart() || undefined })}
    />
  )
}

/** How many took part, and what it won. */
export function ResultFields({ details, onChange }: Props) {
  const { words } = useWords()
  return (
    <>
      <FigureInput
        label={words.participants}
        step={1}
        max={MAX_PARTICIPANTS}
        value={details.participants}
        onChange={(participants) => onChange({ participants })}
      />
      <Field
        label={words.honour}
        maxLength={MAX_TITLE_LENGTH}
        value={details.honour ?? ''}
        onChange={(honour) => onChange({ honour: honour.trimStart() || undefined })}
      />
    </>
  )
}
