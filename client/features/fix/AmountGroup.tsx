import { useId } from 'react'
import { Amount } from '#shared/plan/plan.ts'
import { fixWords } from './messages.ts'
import { useMessages } from '../../i18n/messages.ts'
import { isFigure, type ItemDraft } from './fixDraft.ts'
import { FixGroup, UnitField } from './FixGroup.tsx'
import { optionsOf, SelectField } from '../../ui/Select.tsx'
import { Field } from '../../ui/Field.tsx'

const BOUNDS = Amount.shape.comparator

type AmountGroupProps = {
  draft: ItemDraft
  automaticDraft: ItemDraft
  /** The uncorrected value, formatted. */
  automatic: string
  isFixed: boolean
  onChange: (patch: Partial<Pick<ItemDraft, 'bound' | 'amount' | 'amountMax' | 'unit'>>) => void
}

/** An item's amount: comparator, value or range, and unit. */
export function AmountGroup({ draft, automaticDraft, automatic, isFixed, onChange }: AmountGroupProps) {
  const words = useMessages(fixWords)
  const id = useId()
  const isInvalid = !isFigure(draft.amount) || !isFigure(draft.amountMax)
  const numberField = (field: 'amount' | 'amountMax', name: string) => (
    <Field
      label={name}
      type="text"
      inputMode="decimal"
      data-fix={field === 'amount' ? 'amount' : undefined}
      aria-invalid={!isFigure(draft[field])}
      aria-describedby={isInvalid ? id : undefined}
      value={draft[field]}
      onChange={(text) => onChange({ [field]: text })}
    />
  )
  return (
    <FixGroup
      name={words.amount}
      automatic={automatic}
      isFixed={isFixed}
      onRestore={() =>
        onChange({
          bound: automaticDraft.bound,
          amount: automaticDraft.amount,
          amountMax: automaticDraft.amountMax,
          unit: automaticDraft.unit,
        })
      }
    >
      <div className="row">
        <SelectField
          className="fix-whole"
          label={words.bound}
          options={optionsOf(BOUNDS.options, (bound) => words.comparators[bound])}
          value={draft.bound}
          onChange={(bound) => onChange({ bound })}
        />
        {numberField('amount', words.value)}
        {draft.bound === 'range' && numberField('amountMax', words.valueMax)}
        <UnitField value={draft.unit} onChange={(unit) => onChange({ unit })} />
      </div>
      {isInvalid && (
        <p id={id} className="hint text-bad" role="alert">
          {words.notFigure}
        </p>
      )}
    </FixGroup>
  )
}
