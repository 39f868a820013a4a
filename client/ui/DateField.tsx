import { type ComponentProps, useState } from 'react'
import { type DateLimits, isWithin } from '#shared/record/dates.ts'
import { formatScreenDate } from '../i18n/dates.ts'
import { useLanguage } from '../i18n/language.ts'
import { messages } from '../i18n/messages.ts'
import { today } from '../lib/dates.ts'
import { Checkbox, Field } from './Field.tsx'

const dateWords = messages({
  'zh-Hans': { ask: (day: string) => `确实是${day}吗？请核对年份。`, confirm: '日期没错' },
  en: { ask: (day) => `Is it really ${day}? Check the year.`, confirm: 'The date is right' },
})

type Props = Omit<ComponentProps<typeof Field>, 'value' | 'type' | 'min' | 'max'> & {
  value: string
  limits: DateLimits
  /** Narrows what is possible. */
  min?: string
  max?: string
  hasTime?: boolean
  /** A stored date, which is neither refused nor asked about. */
  stored?: string | undefined
}

/** Its form cannot be submitted with an impossible date, or with an unlikely one until that is confirmed. */
export function DateField({ limits: { possible, likely }, hasTime = false, stored, ...props }: Props) {
  const { min: first = possible.first, max: last = possible.last, ...field } = props
  const language = useLanguage()
  const words = dateWords[language]
  const [confirmed, setConfirmed] = useState('')
  const date = field.value.slice(0, 10)
  const isUnlikely =
    date !== stored && date !== today() && isWithin(date, { first, last }) && !isWithin(date, likely)
  const range = hasTime ? { min: `${first}T00:00`, max: `${last}T23:59` } : { min: first, max: last }
  return (
    <>
      <Field {...field} type={hasTime ? 'datetime-local' : 'date'} {...(date !== stored && range)} />
      {isUnlikely && !field.disabled && (
        <div className="warning-note small row date-question">
          <span role="alert">{words.ask(formatScreenDate(date, language))}</span>
          <Checkbox
            required
            label={words.confirm}
            checked={confirmed === date}
            onChange={(checked) => setConfirmed(checked ? date : '')}
          />
        </div>
      )}
    </>
  )
}
