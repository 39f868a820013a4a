import type { Editor } from '@tiptap/core'
import { useId, useState } from 'react'
import type { Plan } from '#shared/plan/plan.ts'
import { planStoreOf } from '../../editor/readings/planStore.ts'
import { commonWords } from '../../i18n/common.ts'
import { useMessages } from '../../i18n/messages.ts'
import type { Journal } from '../../sync/record/journal.ts'
import { Field } from '../../ui/Field.tsx'
import { PopoverForm } from '../../ui/PopoverForm.tsx'
import { RestoredHint } from '../../ui/RestoredHint.tsx'
import { useDraft } from '../../ui/useDraft.ts'
import { type SaveObstacle, saveOperation } from '../fieldEditor/saveFields.ts'
import { moneyWords } from './moneyMessages.ts'
import { SumReading } from '../answers/SumReading.tsx'

type StatedBudgetFormProps = {
  journal: Journal
  editor: Editor
  anchor: HTMLElement
  /** The words of the budget that the text states; '' for none. */
  stated: string
  /** The currency of a bare figure. */
  unit: string | undefined
  lang: Plan['lang']
  onClose: () => void
}

/** Writes the plan's total budget into the text, or removes it. */
export function StatedBudgetForm({
  journal,
  editor,
  anchor,
  stated,
  unit,
  lang,
  onClose,
}: StatedBudgetFormProps) {
  const say = useMessages(moneyWords)
  const common = useMessages(commonWords)
  const id = useId()
  const [initial] = useState(stated)
  const [obstacle, setObstacle] = useState<SaveObstacle | null>(null)
  const draft = useDraft(journal, {
    name: 'total budget',
    label: say.setStated,
    initial,
    words: (words) => (words === initial ? '' : words),
    basis: () => initial,
  })
  const close = draft.closing(onClose)
  const save = (): void => {
    const words = draft.value.trim()
    if (words === initial) return close()
    const isSeen = stated === initial || (obstacle?.reason === 'conflict' && obstacle.theirs === stated)
    if (!isSeen) return setObstacle({ reason: 'conflict', theirs: stated })
    const found = saveOperation(editor, { type: 'budget', words, addsUp: true })
    if (found !== null) return setObstacle(found)
    planStoreOf(editor).flush()
    close()
  }
  return (
    <PopoverForm
      anchor={anchor}
      aria-label={say.setStated}
      finalFocus={() => anchor}
      hint={say.statedHint}
      action={common.save}
      onSubmit={save}
      onClose={(reason) => (reason === 'escape-key' ? close() : onClose())}
    >
      <RestoredHint isRestored={draft.isRestored} />
      <Field
        label={say.setStated}
        aria-describedby={id}
        placeholder={moneyWords[lang].examples.budget}
        autoComplete="off"
        enterKeyHint="done"
        value={draft.value}
        onFocus={({ currentTarget }) => currentTarget.select()}
        onChange={(words) => {
          draft.set(words)
          if (obstacle?.reason !== 'conflict') setObstacle(null)
        }}
      />
      <SumReading words={draft.value} {...{ id, unit, obstacle }} />
    </PopoverForm>
  )
}
