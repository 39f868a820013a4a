import { Every } from '../../../shared/plan/plan.ts'
import { frequencyIn } from '../../../shared/reading/phrases/recurrence.ts'
import { fixWords } from './messages.ts'
import { useMessages } from '../../i18n/messages.ts'
import type { ItemDraft } from './fixDraft.ts'
import { FixGroup } from './FixGroup.tsx'
import { optionsOf, SelectField } from '../../ui/Select.tsx'
import { Field } from '../../ui/Field.tsx'

type RecurrenceFieldProps = {
  draft: ItemDraft
  read: ItemDraft
  isFixed: boolean
  /** How the plan says each frequency. */
  said: Record<Every, string>
  onChange: (more: Pick<ItemDraft, 'every' | 'often'>) => void
}

/** How often an item is done, and in which words the plan says so: the one follows the other. */
export function RecurrenceField({ draft, read, isFixed, said, onChange }: RecurrenceFieldProps) {
  const words = useMessages(fixWords)
  const choose = (every: Every | ''): void =>
    onChange({
      every,
      often: every === '' ? '' : frequencyIn(draft.often)?.every === every ? draft.often : said[every],
    })
  return (
    <FixGroup
      name={words.recurrence}
      automatic={read.every === '' ? words.none : read.often}
      isFixed={isFixed}
      onRestore={() => onChange({ every: read.every, often: read.often })}
    >
      <div className="row">
        <SelectField<Every | ''>
          className="fix-whole"
          label={words.frequency}
          data-fix="recurrence"
          options={[
            { value: '', label: words.notRecurring },
            ...optionsOf(Every.options, (every) => words.every[every]),
          ]}
          value={draft.every}
          onChange={choose}
        />
        {draft.every !== '' && (
          <Field
            label={words.often}
            maxLength={60}
            value={draft.often}
            onChange={(often) => onChange({ every: frequencyIn(often)?.every ?? draft.every, often })}
          />
        )}
      </div>
    </FixGroup>
  )
}
