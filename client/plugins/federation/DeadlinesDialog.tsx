import { useState } from 'react'
import { submissionDates } from '#shared/record/dates.ts'
import { Category } from '#shared/record/category.ts'
import { FEDERATION_WORDS } from '#shared/plugins/federation/words.ts'
import type { Overview } from '#shared/plugins/federation/schemas.ts'
import { federationApi } from '#shared/plugins/federation/routes/federation.ts'
import { call } from '../../api/call.ts'
import { commonWords } from '../../i18n/common.ts'
import { useMessages } from '../../i18n/messages.ts'
import { DateField } from '../../ui/DateField.tsx'
import { FormDialog } from '../../ui/Dialog.tsx'
import { federationWords } from './messages/federation.ts'

type Props = { overview: Overview; onChange: () => Promise<unknown>; onClose: () => void }

export function DeadlinesDialog({ overview: { year, deadlines }, onChange, onClose }: Props) {
  const words = useMessages(federationWords)
  const common = useMessages(commonWords)
  const terms = useMessages(FEDERATION_WORDS)
  const [typed, setTyped] = useState(new Map<Category, string>())
  const run = async (): Promise<void> => {
    for (const [category, date] of typed)
      await call(federationApi.setDeadline, { body: { year, category, date: date || null } })
    await onChange()
    onClose()
  }
  const storedDate = (category: Category) => deadlines.find((one) => one.category === category)?.date
  return (
    <FormDialog
      help="federation"
      title={words.deadlinesOf(year)}
      action={{ label: common.save, run }}
      onClose={onClose}
    >
      <p className="soft">{words.deadlinesIntro}</p>
      <div className="columns">
        {Category.options.map((category) => (
          <DateField
            key={category}
            label={terms.category[category]}
            limits={submissionDates(year)}
            stored={storedDate(category)}
            value={typed.get(category) ?? storedDate(category) ?? ''}
            onChange={(date) => setTyped(new Map(typed).set(category, date))}
          />
        ))}
      </div>
    </FormDialog>
  )
}
