import type { Editor } from '@tiptap/core'
import { type Ref, useEffect, useImperativeHandle, useMemo, useRef, useState } from 'react'
import type { FieldName } from '#shared/plan/fields.ts'
import { Every } from '#shared/plan/plan.ts'
import { monthOrder } from '#shared/plan/term.ts'
import { formatMonths } from '#shared/reading/render/notes.ts'
import { shownReadings } from '../../editor/readings/entryRefs.ts'
import { MonthButtons } from '../../editor/toolbar/MonthButtons.tsx'
import { commonWords } from '../../i18n/common.ts'
import { useMessages } from '../../i18n/messages.ts'
import type { Journal } from '../../sync/record/journal.ts'
import { Button } from '../../ui/Button.tsx'
import { Checkbox } from '../../ui/Field.tsx'
import { PopoverClose } from '../../ui/Popover.tsx'
import { RestoredHint } from '../../ui/RestoredHint.tsx'
import { useDraft } from '../../ui/useDraft.ts'
import { useMemberNames } from '../../ui/useNames.ts'
import { type Changes, draftBasisOf, draftNameOf, draftOf, typedWords } from './draft.ts'
import { DraftOutcome, ObstacleNote, OtherEntries } from './DraftOutcome.tsx'
import { FieldReading } from './FieldReading.tsx'
import { FieldRow, type FieldRowProps } from './FieldRow.tsx'
import { requestedField } from './fieldWords.ts'
import { fieldFormWords } from './messages.ts'
import { monthsIn, peopleOf, peopleOffers, toggleMonth } from './offers.ts'
import type { OpenedEntry } from './openEntry.ts'
import { type Obstacle, saveCorrections, saveFields } from './saveFields.ts'

/** Saves or discards what was typed, and closes the form. False if it stays open, because it needs an answer. */
export type Leave = (discards?: boolean) => Promise<boolean>

type FieldsFormProps = {
  leaveRef: Ref<Leave>
  editor: Editor
  opened: OpenedEntry
  /** The field that was clicked. */
  asked: FieldName | null
  journal: Journal
  /** Whether it opens with 读错了 checked; null where only words can be changed. */
  startsMisread: boolean | null
  onClose: (isSaved: boolean) => void
}

type Typed = { changes: Changes; ownText: string | null; isMisread: boolean }

/** Only prose can be misread: a labelled field says what its author typed. */
function isProse({ fields }: OpenedEntry, touched: readonly unknown[]): boolean {
  const labelled = fields.filter(({ place }) => place === 'label')
  if (labelled.some(({ name }) => touched.includes(name))) return false
  return labelled.length === 0 || fields.some(({ place }) => place === 'sentence')
}

/** The fields of a goal or an item. Each holds the words that the text has for it, or will have. */
export function FieldsForm({
  leaveRef,
  editor,
  opened,
  asked,
  journal,
  startsMisread,
  onClose,
}: FieldsFormProps) {
  const words = useMessages(fieldFormWords)
  const common = useMessages(commonWords)
  const members = useMemberNames(journal, true)
  const {
    kind,
    sentence,
    fields,
    reading,
    typed: { plan },
  } = opened
  const isCorrectable = startsMisread !== null && reading?.source === 'block' && sentence !== ''
  const kept = useDraft<Typed>(journal, {
    name: `fields ${draftNameOf(opened)} ${startsMisread === null ? 'words' : 'reading'}`,
    label: words.draftLabels[kind],
    initial: { changes: {}, ownText: null, isMisread: isCorrectable && startsMisread },
    words: (typed) => typedWords(opened, typed.changes, typed.ownText),
    basis: () => draftBasisOf(opened),
  })
  const { changes, ownText, isMisread } = kept.value
  const type = (change: Partial<Typed>): void => kept.update((typed) => ({ ...typed, ...change }))
  const [splits, setSplits] = useState(false)
  const [obstacle, setObstacle] = useState<Obstacle | null>(null)
  const form = useRef<HTMLFormElement>(null)
  /** One click may both leave the form and ask for another. */
  const saving = useRef<Promise<boolean> | null>(null)
  const proposed = useMemo(() => draftOf(opened, changes, null, 'paragraph'), [opened, changes])
  const edited = ownText === null ? null : draftOf(opened, changes, ownText)
  const { lang, result } = proposed
  const own = fieldFormWords[lang]

  const change = (name: keyof Changes, value: string): void => {
    type({ changes: { ...changes, [name]: value } })
    if (obstacle?.reason !== 'conflict') setObstacle(null)
  }
  const trySave = async (overrides?: string): Promise<boolean> => {
    const found = await (isMisread
      ? saveCorrections(editor, proposed)
      : saveFields(editor, edited ?? proposed, { splits, overrides }))
    if (found === null) {
      kept.discard()
      onClose(true)
      return true
    }
    saving.current = null
    setObstacle(found)
    const [old] = result.outcome === 'manual' && edited === null ? result.marked : []
    if (old) form.current?.querySelector('textarea')?.setSelectionRange(old.start, old.end)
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
      form.current?.querySelector<HTMLElement>('[aria-invalid=true], textarea, .fix-obstacle')?.focus()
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
    const chosen = isBeside ? [Number(changes.month)] : monthsIn(value)
    return {
      ...usual,
      picker: (isBeside || !usual) && <MonthButtons plan={plan} chosen={chosen} onPick={pick} />,
    }
  }
  const touched = Object.keys(changes).length > 0 ? Object.keys(changes) : [asked]
  // A corrected deadline or owner holds for every goal of its block.
  const alsoCorrected =
    isMisread && ('due' in changes || 'owners' in changes)
      ? shownReadings(plan, opened.block).filter((one) => one !== reading)
      : []
  return (
    <form
      ref={form}
      className="stack compact fix-form"
      onSubmit={(event) => {
        event.preventDefault()
        void save(obstacle?.reason === 'conflict' ? obstacle.theirs : undefined)
      }}
    >
      <RestoredHint isRestored={kept.isRestored} />
      <FieldRow
        name="what"
        label={words.what}
        value={changes.what ?? sentence}
        example={own.whatExamples[kind]}
        error={obstacle?.reason === 'needsWhat' ? words.needsWhat : null}
        // A one-line field would drop a line break.
        disabled={edited !== null || isMisread || sentence.includes('\n')}
        onChange={(value) => change('what', value)}
      />
      {fields.map(({ name, shown, automatic }) => {
        const [field, value] = [requestedField(kind, name), changes[name] ?? shown]
        const written = proposed.words[name] ?? shown
        const isLocked = edited !== null || (isMisread && name === 'budget' && kind === 'goal')
        const needsValue = obstacle?.reason === 'needsValue' && obstacle.field === name
        const onWrite = (): void => {
          change(name, value)
          type({ isMisread: false })
        }
        return (
          <FieldRow
            key={name}
            name={field}
            label={words[field]}
            value={value}
            example={field === 'pending' ? own.undecided : own.examples[field]}
            error={needsValue ? words.needsValue(own.examples[field]) : null}
            disabled={isLocked}
            correction={
              automatic === null || name in changes || isLocked ? undefined : { automatic, onWrite }
            }
            onChange={(next) => change(name, next)}
            {...(!isLocked && extras(name, value))}
          >
            {!isLocked && !needsValue && written !== '' && name !== 'status' && (
              <FieldReading draft={proposed} {...{ name, written, changes }} onChange={change} />
            )}
          </FieldRow>
        )
      })}
      {isCorrectable && edited === null && (isMisread || isProse(opened, touched)) && (
        <Checkbox label={words.misread} checked={isMisread} onChange={(isOn) => type({ isMisread: isOn })} />
      )}
      {alsoCorrected.length > 0 && (
        <p className="hint text-warn">{words.alsoChanges(alsoCorrected.map(({ quote }) => quote))}</p>
      )}
      {!isMisread && <DraftOutcome {...{ proposed, edited }} onEdit={(text) => type({ ownText: text })} />}
      <ObstacleNote obstacle={obstacle} opened={opened} />
      <div className="dialog-footer fix-actions">
        {!isMisread && <OtherEntries draft={proposed} splits={splits} onSplit={setSplits} />}
        <PopoverClose>{common.cancel}</PopoverClose>
        <Button type="submit" variant="primary" small>
          {common.save}
        </Button>
      </div>
    </form>
  )
}
