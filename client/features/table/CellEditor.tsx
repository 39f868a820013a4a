import type { Editor } from '@tiptap/core'
import { type KeyboardEvent, useId, useLayoutEffect, useRef, useState } from 'react'
import { DOUBTED } from '#shared/reading/reader/fields/withValues.ts'
import { onOneLine } from '#shared/reading/table/cells.ts'
import { MonthButtons } from '../../editor/toolbar/MonthButtons.tsx'
import { commonWords } from '../../i18n/common.ts'
import { useMessages } from '../../i18n/messages.ts'
import { isImeKey } from '../../lib/ime.ts'
import type { Journal } from '../../sync/record/journal.ts'
import { Button } from '../../ui/Button.tsx'
import { RestoredHint } from '../../ui/RestoredHint.tsx'
import { useDraft } from '../../ui/useDraft.ts'
import { type Changes, draftBasisOf, draftNameOf, draftOf, typedWords, withPickedMonth } from '../fieldEditor/draft.ts'
import { DraftOutcome, ObstacleNote } from '../fieldEditor/DraftOutcome.tsx'
import { FieldReading } from '../fieldEditor/FieldReading.tsx'
import { requestedField } from '../fieldEditor/fieldWords.ts'
import { fieldFormWords } from '../fieldEditor/messages.ts'
import { monthsIn, peopleOf } from '../fieldEditor/offers.ts'
import type { OpenedEntry } from '../fieldEditor/openEntry.ts'
import { type Obstacle, saveFields } from '../fieldEditor/saveFields.ts'
import { changesOfCell, editedPart, fieldOfCell, withPart, wordsOfCell } from './cellFields.ts'
import { type DataColumn, isTouch } from './cursor.ts'
import { tableWords } from './messages.ts'
import { PeopleButtons, withFullName } from './PeopleButtons.tsx'

/** An arrow key's name, the same cell, or wherever the focus has gone already. */
export type Move = 'ArrowUp' | 'ArrowDown' | 'ArrowLeft' | 'ArrowRight' | 'stay' | 'away'

/** `words` is null until the cell is changed. `beside` is written next to them. */
type Typed = { words: string | null; beside: Pick<Changes, 'month' | 'total'>; keepsSentence: boolean }
const UNTOUCHED: Typed = { words: null, beside: {}, keepsSentence: false }

type CellEditorProps = {
  journal: Journal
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
  preset?: Changes
  /** Until then it is invisible, and waits with its words selected, so that an input method can start in it. */
  isOpen: boolean
  onOpen: () => void
  onClose: (move: Move, isSaved: boolean) => void
}

/** A cell's words in an input, with what they are read as and what the text will say. */
export function CellEditor(props: CellEditorProps) {
  const { journal, editor, opened, column, label, heading, members, preset, isOpen, onOpen, onClose } = props
  const words = useMessages(fieldFormWords)
  const common = useMessages(commonWords)
  const { editKeys } = useMessages(tableWords)
  const id = useId()
  const panel = useRef<HTMLDivElement>(null)
  const form = useRef<HTMLFormElement>(null)
  const input = useRef<HTMLInputElement>(null)
  const part = editedPart(opened, props.title)
  const initial = column === 'title' ? onOneLine(part) : wordsOfCell(opened, column)
  const { plan } = opened.typed
  const people = column === 'owners' && isOpen ? peopleOf(members, plan) : []
  const fullWords = (own: string): string =>
    column === 'title' ? withPart(opened, part, own) : withFullName(people, own, plan.lang)
  /** Retyping a cell's words may confirm them, so only an untouched cell (null) has no changes. */
  const changesFor = (own: string | null, added: Typed['beside']): Changes => ({
    ...(own === null || (own === '' && initial === '')
      ? {}
      : { ...preset, ...changesOfCell(opened, column, fullWords(own)) }),
    ...added,
  })
  const kept = useDraft(journal, {
    name: `cell ${column} ${draftNameOf(opened)} ${preset?.owners ?? ''}`,
    label: heading,
    initial: UNTOUCHED,
    words: (cell) => typedWords(opened, changesFor(cell.words === initial ? null : cell.words, cell.beside)),
    basis: () => draftBasisOf(opened),
    isOpen,
  })
  const { words: typed, beside, keepsSentence } = kept.value
  const type = (fields: Partial<Typed>): void => kept.update((cell) => ({ ...cell, ...fields }))
  const [obstacle, setObstacle] = useState<Obstacle | null>(null)
  const afterSubmit = useRef<Move>('stay')
  const isLeaving = useRef(false)
  const value = typed ?? initial

  const changes = changesFor(typed, beside)
  const proposed = isOpen ? draftOf(opened, changes, keepsSentence) : null

  useLayoutEffect(() => {
    const active = document.activeElement
    // A finger picks a month or a name, which a keyboard would cover.
    const target = isTouch() && (column === 'time' || column === 'owners') ? form.current : input.current
    if (isOpen || active === document.body || active === form.current?.parentElement)
      target?.focus({ preventScroll: !isOpen })
  }, [isOpen, column])
  useLayoutEffect(() => {
    if (!isOpen || panel.current === null) return undefined
    const observer = new ResizeObserver(() => {
      for (const part of [panel, input]) part.current?.scrollIntoView({ block: 'nearest' })
    })
    observer.observe(panel.current)
    return () => observer.disconnect()
  }, [isOpen])
  useLayoutEffect(() => {
    if (typed === null && initial !== '' && document.activeElement === input.current) input.current?.select()
  }, [typed, initial])
  useLayoutEffect(() => {
    if (obstacle !== null) input.current?.focus()
  }, [obstacle])

  const close = (move: Move, isSaved: boolean): void => {
    isLeaving.current = true
    kept.discard()
    onClose(move, isSaved)
  }
  /** Only 保存 or Enter, after the warning, overrides a colleague's words. */
  const save = async (move: Move, wanted = changes, isConfirmed = false): Promise<void> => {
    if (isLeaving.current) return undefined
    const draft = draftOf(opened, wanted, keepsSentence)
    const isSameTitle = column === 'title' && wanted.what === opened.sentence
    if (Object.keys(draft.words).length === 0 || isSameTitle) return close(move, false)
    isLeaving.current = true
    const overrides = isConfirmed && obstacle?.reason === 'conflict' ? obstacle.theirs : undefined
    const found = await saveFields(editor, draft, { overrides }).finally(() => {
      isLeaving.current = false
    })
    return found === null ? close(move, true) : setObstacle(found)
  }
  const change = (next: string): void => {
    type({ words: next })
    if (obstacle?.reason !== 'conflict') setObstacle(null)
    if (!isOpen) onOpen()
  }
  const pick = (next: string): void => {
    change(next)
    void save('stay', changesFor(next, beside))
  }
  const pickMonth = (month: number): void => pick(withPickedMonth(opened, value, month))

  const onKeyDown = (event: KeyboardEvent): void => {
    const { key: name, shiftKey, altKey, target } = event
    if (!isOpen) {
      if (name === 'F2') input.current?.setSelectionRange(value.length, value.length)
      return
    }
    // The grid's and the page's keys are not for an open cell.
    event.stopPropagation()
    if (isImeKey(event.nativeEvent)) return
    if (name === 'Enter') afterSubmit.current = shiftKey ? 'ArrowUp' : 'ArrowDown'
    const isInCell = target === input.current && obstacle === null
    if (name === 'Escape') close('stay', false)
    // Without a submit button, a form with two inputs ignores Enter.
    else if (name === 'Enter' && target instanceof HTMLInputElement) form.current?.requestSubmit()
    else if (name === 'ArrowDown' && altKey)
      panel.current?.querySelector<HTMLElement>('input, button:not([tabindex="-1"])')?.focus()
    else if (isInCell && name === 'Tab') void save(shiftKey ? 'ArrowLeft' : 'ArrowRight')
    else if (isInCell && (name === 'ArrowUp' || name === 'ArrowDown')) void save(name)
    else return
    event.preventDefault()
  }

  const field = fieldOfCell(opened, column, value)
  const example = field === 'what' ? null : requestedField(opened.kind, field)
  const own = fieldFormWords[plan.lang]
  const written = field === 'what' ? '' : (proposed?.words[field] ?? value.trim())
  return (
    <form
      ref={form}
      className="compact task-editor"
      data-open={isOpen}
      tabIndex={-1}
      onKeyDown={onKeyDown}
      onClick={(event) => event.stopPropagation()}
      onBlur={({ currentTarget, relatedTarget }) => {
        // Another window takes the focus without leaving the cell.
        const isInside = currentTarget.contains(relatedTarget ?? document.activeElement)
        if (isOpen && !isInside) void save('away')
      }}
      onSubmit={(event) => {
        event.preventDefault()
        // Saving a cell as it is answers a doubt about its words.
        const wanted =
          DOUBTED[opened.reading?.doubt?.reason ?? ''] === field ? changesFor(value, beside) : changes
        void save(isTouch() ? 'stay' : afterSubmit.current, wanted, true)
        afterSubmit.current = 'stay'
      }}
    >
      <input
        ref={input}
        aria-label={label}
        aria-describedby={isOpen ? id : undefined}
        aria-invalid={obstacle?.reason === 'needsWhat'}
        placeholder={example === null ? own.whatExamples[opened.kind] : own.examples[example]}
        autoComplete="off"
        enterKeyHint="done"
        value={value}
        // The cell opens with what it shows: earlier words would break the composition.
        onCompositionStart={() => {
          type({})
          onOpen()
        }}
        onChange={({ target }) => change(target.value)}
        // React reports no change if a paste or an input method replaces the words by the same.
        onInput={({ currentTarget }) => currentTarget.value === value && change(value)}
      />
      {proposed !== null && (
        <div ref={panel} className="stack gap-2 task-preview">
          <RestoredHint isRestored={kept.isRestored} />
          {column === 'owners' && (
            <PeopleButtons
              people={people}
              lang={proposed.lang}
              value={value}
              onChange={change}
              onPick={pick}
            />
          )}
          {column === 'time' && <MonthButtons plan={plan} chosen={monthsIn(value)} onPick={pickMonth} />}
          <div id={id} className="stack gap-1 hint fix-reading">
            {field !== 'what' && written !== '' && (
              <FieldReading
                draft={proposed}
                name={field}
                {...{ written, changes }}
                onChange={(name, next) =>
                  name === 'total' ? type({ beside: { total: next } }) : change(next)
                }
              />
            )}
            {obstacle?.reason === 'needsWhat' && (
              <p className="text-bad" role="alert">
                {words.needsWhat}
              </p>
            )}
          </div>
          <DraftOutcome draft={proposed} onKeepSentence={(keeps) => type({ keepsSentence: keeps })} />
          <ObstacleNote obstacle={obstacle} opened={opened} />
          {isTouch() || obstacle !== null ? (
            <div className="row end">
              <Button small onClick={() => close('stay', false)}>
                {common.cancel}
              </Button>
              <Button small type="submit" variant="primary">
                {common.save}
              </Button>
            </div>
          ) : (
            <small className="soft">{editKeys}</small>
          )}
        </div>
      )}
    </form>
  )
}
