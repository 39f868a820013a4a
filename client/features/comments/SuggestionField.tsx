import { useId } from 'react'
import { MAX_COMMENT_LENGTH } from '#shared/plan/limits.ts'
import { commentWords } from './messages.ts'
import { useMessages } from '../../i18n/messages.ts'
import { Redline } from '../../ui/Redline.tsx'
import { Checkbox } from '../../ui/Field.tsx'

type SuggestionFieldProps = {
  quote: string
  value: string | undefined
  onChange: (wording: string | undefined) => void
}

/** Turns a new comment into a suggested wording, with a preview. */
export function SuggestionField({ quote, value, onChange }: SuggestionFieldProps) {
  const words = useMessages(commentWords)
  const id = useId()
  return (
    <>
      <Checkbox
        label={words.suggest}
        checked={value !== undefined}
        onChange={(checked) => onChange(checked ? quote : undefined)}
      />
      {value !== undefined && (
        <>
          <label htmlFor={id}>{words.changeTo}</label>
          <textarea
            id={id}
            rows={2}
            maxLength={MAX_COMMENT_LENGTH}
            value={value}
            placeholder={words.suggestDelete}
            onChange={({ target }) => onChange(target.value.replaceAll('\n', ''))}
          />
          {value === quote ? (
            <span className="soft">{words.suggestHint}</span>
          ) : (
            <Redline before={quote} after={value} />
          )}
        </>
      )}
    </>
  )
}
