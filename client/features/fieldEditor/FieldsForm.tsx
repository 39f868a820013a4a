import type { Editor } from '@tiptap/core'
import { type Ref, useEffect, useImperativeHandle, useMemo, useRef, useState } from 'react'
import type { FieldName } from '#shared/plan/fields/fields.ts'
import { Every } from '#shared/plan/plan.ts'
import { monthOrder } from '#shared/plan/calendar/term.ts'
import { formatMonths } from '#shared/reading/render/notes.ts'
import { MonthButtons } from '../../editor/toolbar/MonthButtons.tsx'
import { commonWords } from '../../i18n/common.ts'
import { useMessages } from '../../i18n/messages.ts'
import type { Journal } from '../../sync/record/journal.ts'
import { Button } from '../../ui/Button.tsx'
import { Form } from '../../ui/Form.tsx'
import { PopoverClose } from '../../ui/Popover.tsx'
import { RestoredHint } from '../../ui/RestoredHint.tsx'
import { useDraft } from '../../ui/useDraft.ts'
import { useMemberNames } from '../../ui/useNames.ts'
import { type FormChanges, draftBasisOf, draftNameOf, entryDraftOf, unsavedWords } from './draft.ts'
import { DraftOutcome, ObstacleNote } from './DraftOutcome.tsx'
import { FieldReading } from './FieldReading.tsx'
import { FieldRow, type FieldRowProps } from './FieldRow.tsx'
import { requestedField } from './fieldWords.ts'
import { fieldFormWords } from './messages.ts'
import { monthsOfDueWords, peopleOf, peopleOffers, toggleMonth } from './offers.ts'
import type { OpenedEntry } from './openEntry.ts'
import { type SaveObstacle, saveFields } from './saveFields.ts'

/** Saves or discards what was typed, and closes the form. False if it stays open, because it needs an answer. */
export type Leave = (discards?: boolean) => Promise<boolean>

type FieldsFormProps = {
  leaveRef: Ref<Leave>
  editor: Editor
  opened: OpenedEntry
  journal: Journal
  onClose: (isSaved: boolean) => void
}

type Typed = { changes: FormChanges; keepsSentence: boolean }

/** The fields of a goal or an item. Each holds the words that the text has for it, or will have. */
export function FieldsForm({ leaveRef, editor, opened, journal, onClose }: FieldsFormProps) {
  const words = useMessages(fieldFormWords)
  const common = useMessages(commonWords)
  const members = useMemberNames(journal, true)
  const {
    kind,
    sentence,
    fields,
    typed: { plan },
  } = opened
  const kept = useDraft<Typed>(journal, {
    name: `fields ${draftNameOf(opened)}`,
    label: words.draftLabels[kind],
    initial: { changes: {}, keepsSentence: false },
    words: (typed) => unsavedWords(opened, typed.changes),
    basis: () => draftBasisOf(opened),
  })
  const { changes, keepsSentence } = kept.value
  const type = (change: Partial<Typed>): void => kept.update((typed) => ({ ...typed, ...change }))
  const [obstacle, setObstacle] = useState<SaveObstacle | null>(null)
  const form = useRef<HTMLFormElement>(null)
  /** One click may both leave the form and ask for another. */
  const saving = useRef<Promise<boolean> | null>(null)
  const proposed = useMemo(
    () => entryDraftOf(opened, changes, keepsSentence),
    [opened, changes, keepsSentence],
  )
  const { lang } = proposed
  const own = fieldFormWords[lang]

  const change = (name: keyof FormChanges, value: string): void => {
    type({ changes: { ...changes, [name]: value } })
    if (obstacle?.reason !== 'conflict') setObstacle(null)
  }
  const trySave = async (overrides?: string): Promise<boolean> => {
    const found = await saveFields(editor, proposed, { overrides })
    if (found === null) {
      kept.discard()
      onClose(true)
      return true
    }
    saving.current = null
    setObstacle(found)
    return false
  }
  const save = (overrides?: string): Promise<boolean> => {
    saving.current ??= trySave(overrides)
    return saving.current
  }
  useImperativeHandle(leaveRef, () => (discards = false) => {
    if (!discards && Object.values(proposed.words).some((one) => one !== '' || !opened.adding)) return save()
    kept.discard()
    onClose(false)
    return Promise.resolve(true)
  })
  useEffect(() => {
    if (obstacle !== null)
      form.current?.querySelector<HTMLElement>('[aria-invalid=true], .fix-obstacle')?.focus()
  }, [obstacle])

  const extras = (name: FieldName, value: string): Pick<FieldRowProps, 'choices' | 'offers' | 'picker'> => {
    if (name === 'owners') return { offers: peopleOffers(peopleOf(members, plan), value, lang) }
    if (name === 'frequency') return { choices: Every.options.map((every) => own.every[every]) }
    if (name !== 'due') return {}
    const usual = kind === 'goal' && {
      choices: [...monthOrder(plan).map(own.endOf), formatMonths([], 'year-end', lang)],
    }
    // A month goes beside words that name none, and does not replace them.
    const isBeside = proposed.incomplete.includes(name)
    const pick = (month: number): void =>
      isBeside
        ? change('month', changes.month === `${month}` ? '' : `${month}`)
        : change(name, toggleMonth(value, month, plan, lang))
    const chosen = isBeside ? [Number(changes.month)] : monthsOfDueWords(value)
    return {
      ...usual,
      picker: (isBeside || !usual) && <MonthButtons plan={plan} chosen={chosen} onPick={pick} />,
    }
  }
  return (
    <Form
      ref={form}
      className="stack compact fix-form"
      onSubmit={() => void save(obstacle?.reason === 'conflict' ? obstacle.theirs : undefined)}
    >
      <RestoredHint isRestored={kept.isRestored} />
      <FieldRow
        name="what"
        label={words.what}
        value={changes.what ?? sentence}
        example={own.whatExamples[kind]}
        error={obstacle?.reason === 'needsWhat' ? words.needsWhat : null}
        // A one-line field would drop a line break.
        disabled={sentence.includes('\n')}
        onChange={(value) => change('what', value)}
      />
      {fields.map(({ name, shown, automatic }) => {
        const [field, value] = [requestedField(kind, name), changes[name] ?? shown]
        const written = proposed.words[name] ?? shown
        return (
          <FieldRow
            key={name}
            name={field}
            label={words[field]}
            value={value}
            example={field === 'pending' ? own.undecided : own.examples[field]}
            automatic={name in changes ? null : automatic}
            onChange={(next) => change(name, next)}
            {...extras(name, value)}
          >
            {written !== '' && name !== 'status' && (
              <FieldReading draft={proposed} {...{ name, written, changes }} onChange={change} />
            )}
          </FieldRow>
        )
      })}
      <DraftOutcome draft={proposed} onKeepSentence={(keeps) => type({ keepsSentence: keeps })} />
      <ObstacleNote obstacle={obstacle} opened={opened} />
      <div className="dialog-footer">
        <PopoverClose>{common.cancel}</PopoverClose>
        <Button type="submit" variant="primary" small>
          {common.save}
        </Button>
      </div>
    </Form>
  )
}
