import { type KeyboardEvent, type ReactNode, useId, useLayoutEffect, useRef, useState } from 'react'
import { flushSync } from 'react-dom'
import { commonWords } from '../../i18n/common.ts'
import { useMessages } from '../../i18n/messages.ts'
import { isImeKey } from '../../lib/ime.ts'
import type { Journal } from '../../sync/record/journal.ts'
import { Button } from '../../ui/Button.tsx'
import { Form } from '../../ui/Form.tsx'
import { RestoredHint } from '../../ui/RestoredHint.tsx'
import { type DraftForm, useDraft } from '../../ui/useDraft.ts'
import type { FormChanges } from '../fieldEditor/draft.ts'
import type { SaveObstacle } from '../fieldEditor/saveFields.ts'
import { isTouch } from './cursor.ts'
import { tableWords } from './messages.ts'
import './cellEditor.css'

/** An arrow key's name, the same cell, or wherever the focus has gone already. */
export type CellExit = 'ArrowUp' | 'ArrowDown' | 'ArrowLeft' | 'ArrowRight' | 'stay' | 'away'

/** `words` is null until the cell is changed. `beside` is what was typed in the preview's inputs. */
export type Typed = {
  words: string | null
  beside: Pick<FormChanges, 'total' | 'budget'>
  keepsSentence: boolean
}
const UNTOUCHED: Typed = { words: null, beside: {}, keepsSentence: false }

/** What a preview shows and can do. */
export type OpenState = {
  typed: Typed
  obstacle: SaveObstacle | null
  /** The id of the element that describes the input. */
  id: string
  type: (fields: Partial<Typed>) => void
  /** Puts these words into the cell and saves it. */
  pick: (words: string) => void
}

/** Resolves to null if it saved. `overrides` are a colleague's words that the author has seen and decided against. */
type Write = (overrides: string | undefined) => Promise<SaveObstacle | null>

/** What differs between the cells of an entry and those of a cost. */
export type CellContent = {
  initial: string
  label: string
  placeholder: string
  /** Its preview has months or names, which a phone's keyboard would cover. */
  hasChoices?: boolean
  /** Its preview has an input for a sum, without which it cannot be saved. */
  needsSum?: boolean
  draft: Pick<DraftForm<Typed>, 'name' | 'label' | 'words' | 'basis'>
  /** Null if there is nothing to save. Enter and 保存 confirm the words, and leaving the cell does not. */
  writerOf: (typed: Typed, isConfirmed: boolean) => Write | null
  preview: (state: OpenState) => ReactNode
}

type CellEditorProps = {
  journal: Journal
  content: CellContent
  /** Until then it is invisible, and waits with its words selected, so that an input method can start in it. */
  isOpen: boolean
  onOpen: () => void
  onClose: (move: CellExit, isSaved: boolean) => void
}

const Preview = ({ content, ...state }: OpenState & { content: CellContent }): ReactNode =>
  content.preview(state)

/** A cell's words in an input, with a preview of what they are read as and what the text will say. */
export function CellEditor({ journal, content, isOpen, onOpen, onClose }: CellEditorProps) {
  const { initial, hasChoices = false, needsSum = false } = content
  const common = useMessages(commonWords)
  const { editKeys } = useMessages(tableWords)
  const id = useId()
  const panel = useRef<HTMLDivElement>(null)
  const form = useRef<HTMLFormElement>(null)
  const input = useRef<HTMLInputElement>(null)
  const draft = useDraft(journal, { ...content.draft, initial: UNTOUCHED, isOpen })
  const [obstacle, setObstacle] = useState<SaveObstacle | null>(null)
  const afterSubmit = useRef<CellExit>('stay')
  const isLeaving = useRef(false)
  /** The selected words that an input method's composition replaces. */
  const replaced = useRef<{ words: Typed['words']; start: number; end: number } | null>(null)
  const typed = draft.value
  const value = typed.words ?? initial

  useLayoutEffect(() => {
    const active = document.activeElement
    const target = isTouch() && hasChoices ? form.current : input.current
    if (isOpen || active === document.body || active === form.current?.parentElement)
      target?.focus({ preventScroll: !isOpen })
  }, [isOpen, hasChoices])
  useLayoutEffect(() => {
    if (!isOpen || panel.current === null) return undefined
    const observer = new ResizeObserver(() => {
      for (const part of [panel, input]) part.current?.scrollIntoView({ block: 'nearest' })
    })
    observer.observe(panel.current)
    return () => observer.disconnect()
  }, [isOpen])
  useLayoutEffect(() => {
    if (typed.words === null && initial !== '' && document.activeElement === input.current)
      input.current?.select()
  }, [typed.words, initial])
  useLayoutEffect(() => {
    const sum = needsSum && obstacle?.reason === 'needsAmount' ? panel.current?.querySelector('input') : null
    if (obstacle !== null) (sum ?? input.current)?.focus()
  }, [obstacle, needsSum])

  const close = (move: CellExit, isSaved: boolean): void => {
    isLeaving.current = true
    draft.discard()
    onClose(move, isSaved)
  }
  /** Only 保存 or Enter, after the warning, overrides a colleague's words. */
  const save = async (move: CellExit, wanted = typed, isConfirmed = false): Promise<void> => {
    if (isLeaving.current) return undefined
    const write = content.writerOf(wanted, isConfirmed)
    if (write === null) return close(move, false)
    isLeaving.current = true
    const overrides = isConfirmed && obstacle?.reason === 'conflict' ? obstacle.theirs : undefined
    const found = await write(overrides).finally(() => {
      isLeaving.current = false
    })
    return found === null ? close(move, true) : setObstacle(found)
  }
  const type = (fields: Partial<Typed>): void => {
    draft.update((cell) => ({ ...cell, ...fields }))
    if (obstacle?.reason !== 'conflict') setObstacle(null)
    if (!isOpen) onOpen()
  }
  const pick = (words: string): void => {
    type({ words })
    void save('stay', { ...typed, words })
  }
  const startComposition = ({ selectionStart: start, selectionEnd: end }: HTMLInputElement): void => {
    replaced.current =
      start !== null && end !== null && start < end ? { words: typed.words, start, end } : null
    // The cell opens with what it shows: earlier words would break the composition.
    type({})
  }
  /** A composition that is cancelled ends with no words, and the browser does not bring back those it replaced. */
  const endComposition = (chosen: string): void => {
    const before = replaced.current
    replaced.current = null
    if (chosen !== '' || before === null) return
    flushSync(() => type({ words: before.words }))
    input.current?.setSelectionRange(before.start, before.end)
  }

  const onKeyDown = (event: KeyboardEvent): void => {
    const { key, shiftKey, altKey, target } = event
    if (!isOpen) {
      if (key === 'F2') input.current?.setSelectionRange(value.length, value.length)
      return
    }
    // The grid's and the page's keys are not for an open cell.
    event.stopPropagation()
    if (isImeKey(event.nativeEvent)) return
    if (key === 'Enter') afterSubmit.current = shiftKey ? 'ArrowUp' : 'ArrowDown'
    const isInCell = target === input.current && obstacle === null && !needsSum
    const lacksSum = needsSum && target === input.current && value !== '' && !typed.beside.budget
    if (key === 'Escape') close('stay', false)
    else if ((key === 'ArrowDown' && altKey) || (key === 'Enter' && lacksSum))
      panel.current?.querySelector<HTMLElement>('input, button:not([tabindex="-1"])')?.focus()
    // Without a submit button, a form with two inputs ignores Enter.
    else if (key === 'Enter' && target instanceof HTMLInputElement) form.current?.requestSubmit()
    else if (isInCell && key === 'Tab') void save(shiftKey ? 'ArrowLeft' : 'ArrowRight')
    else if (isInCell && (key === 'ArrowUp' || key === 'ArrowDown')) void save(key)
    else return
    event.preventDefault()
  }

  return (
    <Form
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
      onSubmit={() => {
        void save(isTouch() ? 'stay' : afterSubmit.current, typed, true)
        afterSubmit.current = 'stay'
      }}
    >
      <input
        ref={input}
        aria-label={content.label}
        aria-describedby={isOpen ? id : undefined}
        aria-invalid={obstacle?.reason === 'needsWhat'}
        placeholder={content.placeholder}
        autoComplete="off"
        enterKeyHint={needsSum ? 'next' : 'done'}
        value={value}
        onCompositionStart={({ currentTarget }) => startComposition(currentTarget)}
        onCompositionEnd={({ data }) => endComposition(data)}
        onChange={({ target }) => type({ words: target.value })}
        // React reports no change if a paste or an input method replaces the words by the same. Firefox also sends
        // an empty `input` after a cancelled composition.
        onInput={({ currentTarget, nativeEvent }) =>
          currentTarget.value === value && nativeEvent.data !== '' && type({ words: value })
        }
      />
      {isOpen && (
        <div ref={panel} className="stack gap-2 task-preview">
          <RestoredHint isRestored={draft.isRestored} />
          <Preview {...{ content, typed, obstacle, id, type, pick }} />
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
    </Form>
  )
}
