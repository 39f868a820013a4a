import { useId, useState } from 'react'
import type { MonthlyItem } from '#shared/plan/plan.ts'
import { editorWords } from '../../editor/messages/editor.ts'
import { fixWords } from './messages.ts'
import { useMessages } from '../../i18n/messages.ts'
import { readingWords } from '../../i18n/readings.ts'
import { amountWords } from '../../editor/readings/targetWords.ts'
import { AmountGroup } from './AmountGroup.tsx'
import {
  differingKeys,
  isFigure,
  type ItemDefaults,
  type ItemDraft,
  itemDraft,
  itemFields,
} from './fixDraft.ts'
import { FixForm } from './FixForm.tsx'
import { FixGroup, OwnersField } from './FixGroup.tsx'
import { RecurrenceField } from './RecurrenceField.tsx'
import { Checkbox, Tile } from '../../ui/Field.tsx'

const PARTS = [null, 'early', 'mid', 'late'] as const

export type ItemFields = ReturnType<typeof itemFields>

type ItemFormProps = {
  item: MonthlyItem
  /** The item without corrections. */
  automatic: MonthlyItem
  /** The months of the year in the plan's order. */
  order: readonly number[]
  defaults: ItemDefaults
  onSave: (initial: ItemFields, edited: ItemFields, automatic: ItemFields) => void
}

export function ItemForm({ item, automatic, order, defaults, onSave }: ItemFormProps) {
  const words = useMessages(fixWords)
  const reading = useMessages(readingWords)
  const editorMessages = useMessages(editorWords)
  const name = useId()
  const [initial] = useState(() => itemDraft(item))
  const [draft, setDraft] = useState(initial)
  const automaticDraft = itemDraft(automatic)
  const change = (patch: Partial<ItemDraft>): void => setDraft({ ...draft, ...patch })
  const fieldsOf = (one: ItemDraft): ItemFields => itemFields(one, defaults)
  const correctedFields = new Set(differingKeys(fieldsOf(draft), fieldsOf(automaticDraft)))
  const time = [
    ...automatic.months.map((month) => reading.month(month)),
    ...(automatic.part === null ? [] : [reading.part(automatic.part)]),
  ]
  return (
    <FixForm
      isValid={isFigure(draft.amount) && isFigure(draft.amountMax)}
      onSave={() => onSave(fieldsOf(initial), fieldsOf(draft), fieldsOf(automaticDraft))}
    >
      <FixGroup
        name={words.months}
        automatic={time.length === 0 ? words.none : reading.list(time)}
        isFixed={correctedFields.has('months') || correctedFields.has('part')}
        onRestore={() => change({ months: automaticDraft.months, part: automaticDraft.part })}
      >
        <div className="tiles">
          {order.map((month, index) => (
            <Tile
              key={month}
              label={editorMessages.month(month)}
              data-fix={index === 0 ? 'months' : undefined}
              checked={draft.months.includes(month)}
              onChange={(checked) =>
                change({
                  months: checked ? [...draft.months, month] : draft.months.filter((one) => one !== month),
                })
              }
            />
          ))}
        </div>
        <p id={`${name}-part`} className="hint">
          {words.part}
        </p>
        <div className="tiles" role="radiogroup" aria-labelledby={`${name}-part`}>
          {PARTS.map((part) => (
            <Tile
              key={part ?? 'none'}
              label={part === null ? words.noPart : reading.part(part)}
              type="radio"
              name={name}
              disabled={draft.months.length === 0}
              checked={draft.part === part}
              onChange={() => change({ part })}
            />
          ))}
        </div>
      </FixGroup>
      <RecurrenceField
        draft={draft}
        automaticDraft={automaticDraft}
        isFixed={correctedFields.has('recurrence')}
        frequencyLabels={defaults.every}
        onChange={change}
      />
      <FixGroup
        name={words.pending}
        automatic={automatic.pending ? words.yes : words.no}
        isFixed={correctedFields.has('pending')}
        onRestore={() => change({ pending: automaticDraft.pending })}
      >
        <Checkbox
          label={words.yes}
          data-fix="pending"
          checked={draft.pending}
          onChange={(pending) => change({ pending })}
        />
      </FixGroup>
      <FixGroup
        name={words.owners}
        automatic={automatic.owners.length === 0 ? words.none : reading.list(automatic.owners)}
        isFixed={correctedFields.has('owners')}
        onRestore={() => change({ owners: automaticDraft.owners })}
      >
        <OwnersField value={draft.owners} field="owners" onChange={(owners) => change({ owners })} />
      </FixGroup>
      <AmountGroup
        draft={draft}
        automaticDraft={automaticDraft}
        automatic={automatic.amount === null ? words.none : amountWords(automatic.amount, reading)}
        isFixed={correctedFields.has('amount')}
        onChange={change}
      />
    </FixForm>
  )
}
