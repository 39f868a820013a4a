import { Every } from '#shared/plan/plan.ts'
import { frequencyIn } from '#shared/reading/reader/phrases/recurrence.ts'
import { fixWords } from './messages.ts'
import { useMessages } from '../../i18n/messages.ts'
import type { ItemDraft } from './fixDraft.ts'
import { FixGroup } from './FixGroup.tsx'
import { optionsOf, SelectField } from '../../ui/Select.tsx'
import { Field } from '../../ui/Field.tsx'

type RecurrenceFieldProps = {
  draft: ItemDraft
  automaticDraft: ItemDraft
  isFixed: boolean
  /** In the plan's language, not the interface's. */
  frequencyLabels: Record<Every, string>
  onChange: (patch: Pick<ItemDraft, 'every' | 'often'>) => void
}

/** An item's frequency and its wording. Changing either updates the other. */
export function RecurrenceField({
  draft,
  automaticDraft,
  isFixed,
  frequencyLabels,
  onChange,
}: RecurrenceFieldProps) {
  const words = useMessages(fixWords)
  const choose = (every: Every | ''): void =>
    onChange({
      every,
      often:
        every === '' ? '' : frequencyIn(draft.often)?.every === every ? draft.often : frequencyLabels[every],
    })
  return (
    <FixGroup
      name={words.recurrence}
      automatic={automaticDraft.every === '' ? words.none : automaticDraft.often}
      isFixed={isFixed}
      onRestore={() => onChange({ every: automaticDraft.every, often: automaticDraft.often })}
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
