import { useEffect, useRef, useState } from 'react'
import { MAX_NAME_LENGTH } from '#shared/plan/validation/limits.ts'
import { isImeKey } from '../../lib/ime.ts'
import { commonWords } from '../../i18n/common.ts'
import { historyWords } from './messages.ts'
import { useMessages } from '../../i18n/messages.ts'
import { joinWords } from '../../lib/joinWords.ts'
import type { Journal } from '../../sync/record/journal.ts'
import { ErrorNote } from '../../ui/ErrorNote.tsx'
import { Button } from '../../ui/Button.tsx'
import { Field } from '../../ui/Field.tsx'
import { Form } from '../../ui/Form.tsx'
import { useDraft } from '../../ui/useDraft.ts'
import { useTask } from '../../ui/useTask.ts'

type NameVersionProps = {
  journal: Journal
  /** Null for the current text. */
  seq: number | null
  label: string
  /** The current name, or ''. */
  name: string
  /** Saves the name and moves the focus. If it rejects, the form stays open and shows the error. */
  onName: (name: string) => Promise<void>
}

/** A button that turns into a form for naming a version. */
export function NameVersion(props: NameVersionProps) {
  const [isOpen, setIsOpen] = useState(false)
  const button = useRef<HTMLButtonElement>(null)
  const wasCancelled = useRef(false)
  useEffect(() => {
    if (isOpen || !wasCancelled.current) return
    wasCancelled.current = false
    button.current?.focus()
  }, [isOpen])
  if (!isOpen)
    return (
      <Button ref={button} small onClick={() => setIsOpen(true)}>
        {props.label}
      </Button>
    )
  return (
    <NameForm
      {...props}
      onClose={(isDone) => {
        wasCancelled.current = !isDone
        setIsOpen(false)
      }}
    />
  )
}

type NameFormProps = NameVersionProps & { onClose: (isDone: boolean) => void }

function NameForm({ journal, seq, label, name: initial, onName, onClose }: NameFormProps) {
  const words = useMessages(historyWords)
  const common = useMessages(commonWords)
  const kept = useDraft(journal, {
    name: `version ${seq}`,
    label,
    initial,
    words: joinWords,
    basis: () => initial,
  })
  const name = kept.value
  const close = (isDone: boolean): void => {
    kept.discard()
    onClose(isDone)
  }
  const task = useTask()
  return (
    <Form
      className="box padded stack gap-2 history-name"
      onKeyDown={(event) => {
        if (event.key !== 'Escape' || isImeKey(event.nativeEvent)) return
        event.preventDefault()
        close(false)
      }}
      onSubmit={() => task.run(() => onName(name.trim()).then(() => close(true)))}
    >
      <Field
        label={words.nameLabel}
        autoFocus
        autoComplete="off"
        maxLength={MAX_NAME_LENGTH}
        placeholder={words.nameHint}
        value={name}
        onChange={kept.set}
      />
      <ErrorNote error={task.error} />
      <div className="row end">
        <Button small onClick={() => close(false)}>
          {common.cancel}
        </Button>
        <Button type="submit" variant="primary" small disabled={task.isRunning || name.trim() === ''}>
          {common.save}
        </Button>
      </div>
    </Form>
  )
}
