/** A cell of a goal or an item, for `CellEditor`. */
import type { Editor } from '@tiptap/core'
import type { ReactNode } from 'react'
import { doubtedField } from '#shared/reading/reader/entries.ts'
import { onOneLine } from '#shared/reading/table/cells.ts'
import { MonthButtons } from '../../editor/toolbar/MonthButtons.tsx'
import { messagesNow } from '../../i18n/messages.ts'
import {
  type FormChanges,
  draftBasisOf,
  draftNameOf,
  entryDraftOf,
  unsavedWords,
  withPickedMonth,
} from '../fieldEditor/draft.ts'
import { DraftOutcome, ObstacleNote } from '../fieldEditor/DraftOutcome.tsx'
import { FieldReading } from '../fieldEditor/FieldReading.tsx'
import { requestedField } from '../fieldEditor/fieldWords.ts'
import { fieldFormWords } from '../fieldEditor/messages.ts'
import { monthsOfDueWords, peopleOf } from '../fieldEditor/offers.ts'
import type { OpenedEntry } from '../fieldEditor/openEntry.ts'
import { saveFields } from '../fieldEditor/saveFields.ts'
import type { CellContent, OpenState, Typed } from './CellEditor.tsx'
import { changesOfCell, editedPart, fieldOfCell, sentenceWithPart, wordsOfCell } from './cellFields.ts'
import type { DataColumn } from './cursor.ts'
import { PeopleButtons, withFullName } from './PeopleButtons.tsx'

type EntryCell = {
  editor: Editor
  opened: OpenedEntry
  column: DataColumn
  label: string
  /** The column's name. */
  heading: string
  /** The row's title as the table shows it. */
  title: string
  members: readonly string[]
  /** Fields that a new row takes from its group. */
  preset: FormChanges | undefined
}

export function entryCell(cell: EntryCell): CellContent {
  const { editor, opened, column, label, heading, members, preset } = cell
  const { plan } = opened.typed
  const part = editedPart(opened, cell.title)
  const initial = column === 'title' ? onOneLine(part) : wordsOfCell(opened, column)
  const people = (): string[] => (column === 'owners' ? peopleOf(members, plan) : [])
  const fullWords = (words: string): string =>
    column === 'title' ? sentenceWithPart(opened, part, words) : withFullName(people(), words, plan.lang)
  /** Retyping a cell's words may confirm them, so only an untouched cell has no changes. */
  const changesOf = ({ words, beside }: Typed): FormChanges => ({
    ...(words === null || (words === '' && initial === '')
      ? {}
      : { ...preset, ...changesOfCell(opened, column, fullWords(words)) }),
    ...beside,
  })

  const writerOf: CellContent['writerOf'] = (typed, isConfirmed) => {
    const words = typed.words ?? initial
    // Saving a cell as it is answers a doubt about its words.
    const isAnswer = isConfirmed && doubtedField(opened.reading) === fieldOfCell(opened, column, words)
    const changes = changesOf(isAnswer ? { ...typed, words } : typed)
    const draft = entryDraftOf(opened, changes, typed.keepsSentence)
    const isSameTitle = column === 'title' && changes.what === opened.sentence
    if (Object.keys(draft.words).length === 0 || isSameTitle) return null
    return (overrides) => saveFields(editor, draft, { overrides })
  }

  const preview = ({ typed, obstacle, id, type, pick }: OpenState): ReactNode => {
    const value = typed.words ?? initial
    const changes = changesOf(typed)
    const draft = entryDraftOf(opened, changes, typed.keepsSentence)
    const field = fieldOfCell(opened, column, value)
    const written = field === 'what' ? '' : (draft.words[field] ?? value.trim())
    return (
      <>
        {column === 'owners' && (
          <PeopleButtons
            people={people()}
            lang={draft.lang}
            value={value}
            onChange={(words) => type({ words })}
            onPick={pick}
          />
        )}
        {column === 'time' && (
          <MonthButtons
            plan={plan}
            chosen={monthsOfDueWords(value)}
            onPick={(month) => pick(withPickedMonth(opened, value, month))}
          />
        )}
        <div id={id} className="stack gap-1 hint fix-reading">
          {field !== 'what' && written !== '' && (
            <FieldReading
              name={field}
              {...{ draft, written, changes }}
              onChange={(name, words) => type(name === 'total' ? { beside: { total: words } } : { words })}
            />
          )}
          {obstacle?.reason === 'needsWhat' && (
            <p className="text-bad" role="alert">
              {messagesNow(fieldFormWords).needsWhat}
            </p>
          )}
        </div>
        <DraftOutcome draft={draft} onKeepSentence={(keepsSentence) => type({ keepsSentence })} />
        <ObstacleNote obstacle={obstacle} opened={opened} />
      </>
    )
  }

  const field = fieldOfCell(opened, column, '')
  const example = field === 'what' ? null : requestedField(opened.kind, field)
  const { examples, whatExamples } = fieldFormWords[plan.lang]
  return {
    initial,
    label,
    placeholder: example === null ? whatExamples[opened.kind] : examples[example],
    hasChoices: column === 'time' || column === 'owners',
    draft: {
      name: `cell ${column} ${draftNameOf(opened)} ${preset?.owners ?? ''}`,
      label: heading,
      words: (typed) =>
        unsavedWords(opened, changesOf(typed.words === initial ? { ...typed, words: null } : typed)),
      basis: () => draftBasisOf(opened),
    },
    writerOf,
    preview,
  }
}
