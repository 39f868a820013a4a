import { useId } from 'react'
import { Amount } from '../../../shared/plan/plan.ts'
import { fixWords } from './messages.ts'
import { useMessages } from '../../i18n/messages.ts'
import { isFigure, type ItemDraft } from './fixDraft.ts'
import { FixGroup, UnitField } from './FixGroup.tsx'
import { optionsOf, SelectField } from '../../ui/Select.tsx'
import { Field } from '../../ui/Field.tsx'

const BOUNDS = Amount.shape.comparator

type AmountGroupProps = {
  draft: ItemDraft
  read: ItemDraft
  /** What the text says by itself, in words. */
  automatic: string
  isFixed: boolean
  onChange: (more: Partial<Pick<ItemDraft, 'bound' | 'amount' | 'amountMax' | 'unit'>>) => void
}

/** The sum of money that an item names, with what is said of it, or the ends of its range, and its unit. */
export function AmountGroup({ draft, read, automatic, isFixed, onChange }: AmountGroupProps) {
  const words = useMessages(fixWords)
  const id = useId()
  const isWrong = !isFigure(draft.amount) || !isFigure(draft.amountMax)
  const figure = (field: 'amount' | 'amountMax', name: string) => (
    <Field
      label={name}
      type="text"
      inputMode="decimal"
      data-fix={field === 'amount' ? 'amount' : undefined}
      aria-invalid={!isFigure(draft[field])}
      aria-describedby={isWrong ? id : undefined}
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
        onChange({ bound: read.bound, amount: read.amount, amountMax: read.amountMax, unit: read.unit })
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
        {figure('amount', words.value)}
        {draft.bound === 'range' && figure('amountMax', words.valueMax)}
        <UnitField value={draft.unit} onChange={(unit) => onChange({ unit })} />
      </div>
      {isWrong && (
        <p id={id} className="hint text-bad" role="alert">
          {words.notFigure}
        </p>
      )}
    </FixGroup>
  )
}
