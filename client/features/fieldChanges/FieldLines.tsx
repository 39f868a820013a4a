import type { FieldChange } from '#shared/documents/fieldChanges/compareFields.ts'
import { useMessages } from '../../i18n/messages.ts'
import { fieldChangeWords } from './messages.ts'

/** A month's heading can change a great many items. */
const MAX_LINES = 8

/** One line for each field: "Summer fair, month: June → May". */
export function FieldLines({ fields }: { fields: readonly FieldChange[] }) {
  const words = useMessages(fieldChangeWords)
  return (
    <>
      {fields.slice(0, MAX_LINES).map(({ entry, field, before, after }, index) => (
        <p key={index} className="note tone-neutral">
          <span>
            {words.value(words.subject(entry, words.fields[field]))}
            <strong>{`${before || words.none} → ${after || words.none}`}</strong>
          </span>
        </p>
      ))}
      {fields.length > MAX_LINES && <p className="soft">{words.more(fields.length - MAX_LINES)}</p>}
    </>
  )
}
