import { useMessages } from '../../../i18n/messages.ts'
import { Select } from '../../../ui/Select.tsx'
import { dataColumns } from '../cursor.ts'
import { previewWords } from './previewMessages.ts'
import { columnName } from './setCells.ts'
import type { TitledPaste } from './titledPaste.ts'

type PastedColumnsProps = { paste: TitledPaste; onChange: (paste: TitledPaste) => void }

/** Lets her say where each column goes whose heading the table does not have. */
export function PastedColumns({ paste, onChange }: PastedColumnsProps) {
  const words = useMessages(previewWords)
  if (paste.others.length === 0) return null
  const columns = dataColumns(true)
  const options = [
    { value: 'skip', label: words.skip },
    ...columns.map((value) => ({ value, label: columnName(value) })),
  ]
  return (
    <section>
      <h3>{words.columns}</h3>
      <ul className="list rows">
        {paste.others.map(({ at, heading, column }) => (
          <li key={at} className="paste-column">
            <strong>{heading}</strong>
            <Select
              label={words.whichColumn(heading)}
              options={options}
              value={column ?? 'skip'}
              onChange={(value) =>
                onChange(paste.withColumn(at, columns.find((one) => one === value) ?? null))
              }
            />
          </li>
        ))}
      </ul>
    </section>
  )
}
