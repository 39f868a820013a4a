import type { ReactNode } from 'react'
import { useMessages } from '../../i18n/messages.ts'
import { joinWords } from '../../lib/joinWords.ts'
import type { Journal } from '../../sync/record/journal.ts'
import { Button } from '../../ui/Button.tsx'
import { Field } from '../../ui/Field.tsx'
import { Form } from '../../ui/Form.tsx'
import { Popover } from '../../ui/Popover.tsx'
import { useDraft } from '../../ui/useDraft.ts'
import { fieldFormWords } from '../fieldEditor/messages.ts'
import { tableWords } from './messages.ts'
import { PeopleButtons, type PeopleProps, withFullName } from './PeopleButtons.tsx'

type WordsFormProps = {
  label: string
  example: string
  value: string
  onChange: (words: string) => void
  onApply: (words: string) => void
  children?: ReactNode
}

/** Words for several rows at once. */
export function WordsForm({ label, example, value, onChange, onApply, children }: WordsFormProps) {
  const { apply } = useMessages(tableWords)
  return (
    <Form className="stack gap-2" onSubmit={() => onApply(value.trim())}>
      <div className="row nowrap task-words">
        <Field
          required
          label={label}
          placeholder={example}
          autoComplete="off"
          value={value}
          onChange={onChange}
        />
        <Button type="submit" variant="primary">
          {apply}
        </Button>
      </div>
      {children}
    </Form>
  )
}

type OwnerPopoverProps = Pick<PeopleProps, 'people' | 'lang'> &
  Pick<WordsFormProps, 'label' | 'onApply'> & {
    journal: Journal
    anchor: HTMLElement
    onClose: () => void
  }

/** One click on a name, or typed names. */
export function OwnerPopover(props: OwnerPopoverProps) {
  const { journal, anchor, people, lang, label, onApply } = props
  const typed = useDraft(journal, { name: `owners ${label}`, label, initial: '', words: joinWords })
  const { value } = typed
  const onClose = typed.closing(props.onClose)
  const apply = (words: string): void => {
    onClose()
    onApply(words)
  }
  return (
    <Popover
      sticky
      anchor={anchor}
      align="start"
      className="compact form-popup"
      aria-label={label}
      onClose={onClose}
    >
      <WordsForm
        {...{ label, value }}
        example={fieldFormWords[lang].examples.owners}
        onChange={typed.set}
        onApply={(words) => apply(withFullName(people, words, lang))}
      >
        <PeopleButtons {...{ people, lang, value }} onChange={typed.set} onPick={apply} />
      </WordsForm>
    </Popover>
  )
}
