import { useState } from 'react'
import { categoriesOf, hasSubmitted } from '#shared/plugins/federation/categories.ts'
import type { Category } from '#shared/record/category.ts'
import { FEDERATION_WORDS } from '#shared/plugins/federation/words.ts'
import type { Overview } from '#shared/plugins/federation/schemas.ts'
import { dayOfDate } from '../../i18n/dates.ts'
import { useMessages } from '../../i18n/messages.ts'
import { today } from '../../lib/dates.ts'
import { joinWords } from '../../lib/joinWords.ts'
import { accountDrafts } from '../../sync/record/accountDrafts.ts'
import { CopyButton } from '../../ui/CopyButton.tsx'
import { Dialog } from '../../ui/Dialog.tsx'
import { TextArea } from '../../ui/Field.tsx'
import { RestoredHint } from '../../ui/RestoredHint.tsx'
import { optionsOf, SelectField } from '../../ui/Select.tsx'
import { useDraft } from '../../ui/useDraft.ts'
import { useMe } from '../../ui/useMe.ts'
import { federationWords } from './messages/federation.ts'

type Props = { overview: Overview; filter: Category | ''; onClose: () => void }

/** 催报: a message for the group chat that names the units whose document is missing. */
export function ReminderDialog({ overview, filter, onClose }: Props) {
  const me = useMe()
  const words = useMessages(federationWords)
  const terms = useMessages(FEDERATION_WORDS)
  const { year, committees, deadlines } = overview
  const categories = categoriesOf(overview)
  const missingIn = (category: Category) => committees.filter((one) => !hasSubmitted(one, category))
  const [category, setCategory] = useState(
    () =>
      filter ||
      ([...deadlines.map((one) => one.category), ...categories].find((one) => missingIn(one).length > 0) ??
        'plan'),
  )
  const deadline = deadlines.find((one) => one.category === category)?.date
  const missing = missingIn(category)
  const namesOf = (wasReturned: boolean): string[] =>
    missing
      .filter(({ submissions }) => submissions.some((one) => one.category === category) === wasReturned)
      .map(({ name }) => name)
  const [absent, returned] = [namesOf(false), namesOf(true)]
  const { reminder } = words
  const proposed = [
    reminder.opening(me.committee.name, year, terms.category[category]),
    deadline && (deadline < today() ? reminder.overdue : reminder.due)(dayOfDate(deadline)),
    absent.length > 0 && reminder.absent(absent),
    returned.length > 0 && reminder.returned(returned),
    reminder.how,
    me.shareable && me.url,
  ]
    .filter(Boolean)
    .join('\n')
  const kept = useDraft(accountDrafts(me.user.id), {
    name: `reminder ${year} ${category}`,
    label: words.reminderText,
    initial: proposed,
    words: joinWords,
    // An earlier message may name a unit that has handed in its document since.
    basis: () => [absent, returned, deadline],
  })
  const text = kept.value
  return (
    <Dialog
      title={words.remind}
      isDone
      action={missing.length > 0 && <CopyButton variant="primary" text={text} label={words.copyReminder} />}
      onClose={kept.closing(onClose)}
    >
      <SelectField
        label={terms.column.category}
        options={optionsOf(categories, (one) => terms.category[one])}
        value={category}
        onChange={(next) => {
          setCategory(next)
          kept.discard()
        }}
      />
      {missing.length > 0 ? (
        <TextArea label={words.reminderText} rows={8} value={text} onChange={kept.set} />
      ) : (
        <p role="status">{words.allIn}</p>
      )}
      <RestoredHint isRestored={kept.isRestored} />
    </Dialog>
  )
}
