import type { FieldName } from '#shared/plan/fields/fields.ts'
import { doubtedField } from '#shared/reading/reader/entries.ts'
import { spellTime } from '#shared/reading/reader/values.ts'
import { useMessages } from '../../i18n/messages.ts'
import { readingWords } from '../../i18n/readings.ts'
import { Button } from '../../ui/Button.tsx'
import { Field } from '../../ui/Field.tsx'
import type { FormChanges, EntryDraft } from './draft.ts'
import { fieldFormWords } from './messages.ts'
import { readingText } from './readingText.ts'

type FieldReadingProps = {
  draft: EntryDraft
  name: FieldName
  /** The field's words as they are written. */
  written: string
  changes: FormChanges
  onChange: (name: keyof FormChanges, words: string) => void
}

/** Below a field: what its words are read as, and what the author may add to them. */
export function FieldReading({ draft, name, written, changes, onChange }: FieldReadingProps) {
  const words = useMessages(fieldFormWords)
  const { why } = useMessages(readingWords)
  const { opened, lang } = draft
  const dates = name === 'due' ? spellTime(written, lang, opened.conventions) : []
  if (dates.length > 1)
    return (
      <div className="row gap-1">
        {words.whichDay}
        {dates.map((date) => (
          <Button key={date} small onClick={() => onChange(name, date)}>
            {date}
          </Button>
        ))}
      </div>
    )
  const isInOneMonth =
    name === 'frequency' &&
    draft.reading?.source === 'block' &&
    'months' in draft.reading &&
    draft.reading.months.length === 1
  const isIncomplete = draft.incomplete.includes(name)
  const asksMonth = isIncomplete && name === 'due' && !changes.month
  const text = asksMonth ? words.addMonth : readingText(draft, name, written)
  const doubt = draft.reading?.doubt
  return (
    <>
      {doubt && doubtedField(draft.reading) === name && <div>{why(doubt.reason, doubt.readings)}</div>}
      <div className="row gap-1">
        {((name in changes && name !== 'owners') || text !== `= ${written}`) && text}
        {isInOneMonth && (
          <Button small onClick={() => onChange('due', '')}>
            {words.wholeYear}
          </Button>
        )}
      </div>
      {isIncomplete && name === 'budget' && (
        <Field
          label={words.total}
          value={changes.total ?? ''}
          autoComplete="off"
          onChange={(total) => onChange('total', total)}
        />
      )}
    </>
  )
}
