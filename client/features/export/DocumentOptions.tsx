import { useState } from 'react'
import { type ExportOptions, MAX_LETTERHEAD_LENGTH } from '../../../shared/export/formats.ts'
import { exportWords } from './messages.ts'
import { useMessages } from '../../i18n/messages.ts'

type Props = { options: ExportOptions; onChange: (options: ExportOptions) => void }

/** Options for Word and print. Starts expanded if any is set, so that none applies unseen. */
export function DocumentOptions({ options, onChange }: Props) {
  const words = useMessages(exportWords)
  const [startsOpen] = useState(() => Object.values(options).some(Boolean))
  return (
    <details open={startsOpen}>
      <summary>{words.options}</summary>
      {(['letterhead', 'documentNumber'] as const).map((name) => (
        <label key={name} className="field">
          {words[name]}
          <input
            value={options[name] ?? ''}
            maxLength={MAX_LETTERHEAD_LENGTH}
            placeholder={words[`${name}Example`]}
            onChange={(event) => onChange({ ...options, [name]: event.target.value })}
          />
        </label>
      ))}
      <label className="export-checkbox">
        <input
          type="checkbox"
          checked={options.comments ?? false}
          onChange={(event) => onChange({ ...options, comments: event.target.checked })}
        />
        {words.comments}
      </label>
    </details>
  )
}
