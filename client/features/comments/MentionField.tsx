import { type ComponentProps, type KeyboardEvent, type RefObject, useId, useRef, useState } from 'react'
import { flushSync } from 'react-dom'
import { MAX_COMMENT_LENGTH } from '#shared/plan/validation/limits.ts'
import type { ThreadAudience } from '#shared/record/roles.ts'
import { isImeKey } from '../../lib/ime.ts'
import { commentWords } from './messages.ts'
import { useMessages } from '../../i18n/messages.ts'
import type { Journal } from '../../sync/record/journal.ts'
import { mentionQuery } from './mentions.ts'
import { searchNames } from './searchNames.ts'
import { useMemberNames } from '../../ui/useNames.ts'

const MAX_OPTIONS = 6

type MentionFieldProps = Pick<ComponentProps<'textarea'>, 'id' | 'aria-describedby' | 'readOnly'> & {
  journal: Journal
  /** Only those who can read the thread are offered. */
  audience: ThreadAudience
  field: RefObject<HTMLTextAreaElement | null>
  value: string
  onChange: (text: string) => void
}

/** A text area that offers names after @. Keys that belong to an input method never reach the list. */
export function MentionField({
  journal,
  audience,
  field,
  value,
  onChange,
  ...attributes
}: MentionFieldProps) {
  const words = useMessages(commentWords)
  const list = useId()
  const [caret, setCaret] = useState<number | null>(null)
  const [selected, setSelected] = useState(0)
  // An input method may keep the caret at the start of what it composes, and commit that without a change event.
  const lengthAfterComposition = useRef<number | null>(null)
  const caretOf = ({ value, selectionEnd }: HTMLTextAreaElement): number =>
    lengthAfterComposition.current === null ? selectionEnd : value.length - lengthAfterComposition.current
  const members = useMemberNames(journal, /[@＠]/.test(value), audience)
  const mention = caret === null ? null : mentionQuery(value, caret)
  const options = mention === null ? [] : searchNames(members, mention.query).slice(0, MAX_OPTIONS)
  const current = options[selected]

  const choose = (name: string): void => {
    if (mention === null || caret === null) return
    const head = `${value.slice(0, mention.start)}@${name} `
    const next = head + value.slice(caret)
    setCaret(null)
    if (next.length > MAX_COMMENT_LENGTH) return
    flushSync(() => onChange(next))
    field.current?.setSelectionRange(head.length, head.length)
  }
  const onKeyDown = (event: KeyboardEvent): void => {
    if (current === undefined || isImeKey(event.nativeEvent) || event.ctrlKey || event.metaKey) return
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key]
    if (step !== undefined) setSelected((selected + step + options.length) % options.length)
    else if (event.key === 'Enter' || event.key === 'Tab') choose(current)
    else if (event.key === 'Escape') setCaret(null)
    else return
    event.preventDefault()
  }
  return (
    <>
      <textarea
        {...attributes}
        ref={field}
        rows={3}
        maxLength={MAX_COMMENT_LENGTH}
        value={value}
        placeholder={words.mentionHint}
        aria-autocomplete="list"
        aria-controls={current && list}
        aria-activedescendant={current && `${list}-${selected}`}
        onChange={({ target }) => {
          onChange(target.value)
          setCaret(caretOf(target))
          setSelected(0)
        }}
        onSelect={({ currentTarget }) => {
          const next = caretOf(currentTarget)
          setCaret((at) => (at === null ? null : next))
        }}
        onCompositionStart={({ currentTarget: { value, selectionEnd } }) => {
          lengthAfterComposition.current = value.length - selectionEnd
        }}
        onCompositionEnd={({ currentTarget }) => {
          setCaret(caretOf(currentTarget))
          lengthAfterComposition.current = null
        }}
        onBlur={() => setCaret(null)}
        onKeyDown={onKeyDown}
      />
      {options.length > 0 && (
        <div className="mention-anchor">
          <div
            id={list}
            role="listbox"
            data-dense
            aria-label={words.mention}
            className="popup menu mention-list"
          >
            {options.map((name, index) => (
              <button
                key={name}
                id={`${list}-${index}`}
                type="button"
                role="option"
                tabIndex={-1}
                aria-selected={index === selected}
                onMouseDown={(event) => event.preventDefault()}
                onClick={() => choose(name)}
              >
                {name}
              </button>
            ))}
          </div>
        </div>
      )}
    </>
  )
}
