import type { Audience } from '#shared/record/progress/events.ts'
import { useMessages } from '../../../../i18n/messages.ts'
import { Checkbox } from '../../../../ui/Field.tsx'
import { erasureWords } from '../../../../features/erasure/messages.ts'

type Props = { value: Audience; mayShare: boolean; onChange: (audience: Audience) => void }

/** Who may open a report's files. */
export function AudienceField({ value, mayShare, onChange }: Props) {
  const words = useMessages(erasureWords)
  const isShared = value === 'everyone'
  return (
    <div>
      {mayShare && (
        <Checkbox
          label={words.share}
          checked={isShared}
          onChange={(on) => onChange(on ? 'everyone' : 'writers')}
        />
      )}
      <p className="hint">
        {!isShared && words.restricted} {words.stillVisible}
      </p>
    </div>
  )
}
