import { formatSpan } from '#shared/plugins/year/progress/format.ts'
import type { ProgressRow } from '#shared/plugins/year/progress/rows.ts'
import { SelectField } from '../../../../ui/Select.tsx'
import { useWords } from '../useWords.ts'

type Props = { row: ProgressRow; value: string; onChange: (key: string) => void }

/** For a row that is due several times: all of it, or one time. */
export function OccurrenceField({ row, value, onChange }: Props) {
  const { words, lang } = useWords()
  if (row.occurrences.length < 2) return null
  const times = row.occurrences
    .filter(({ key }) => key !== row.key)
    .map(({ key, span }) => ({ value: key, label: formatSpan(span, lang) }))
  return (
    <SelectField
      label={words.occurrence}
      options={[{ value: row.key, label: words.wholeRow }, ...times]}
      value={value}
      onChange={onChange}
    />
  )
}
