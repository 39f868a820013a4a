import { useEffect, useRef, useState } from 'react'
import { MAX_NAME_LENGTH } from '../../../shared/wire/limits.ts'
import { isImeKey } from '../../lib/ime.ts'
import { commonWords } from '../../i18n/common.ts'
import { historyWords } from './messages.ts'
import { useMessages } from '../../i18n/messages.ts'
import { ErrorNote } from '../../ui/ErrorNote.tsx'
import { Button } from '../../ui/Button.tsx'
import { Field } from '../../ui/Field.tsx'
import { useTask } from '../../ui/useTask.ts'

type NamingProps = {
  /** The words of the button. */
  label: string
  /** The name of before, '' for none. */
  name: string
  /** Gives the name and takes the focus; the form stays with the reason when this rejects. */
  onName: (name: string) => Promise<void>
}

/** Gives a version a name: a button, and a form in its place while it is written. */
export function Naming({ label, name, onName }: NamingProps) {
  const [isOpen, setIsOpen] = useState(false)
  const button = useRef<HTMLButtonElement>(null)
  const wasGivenUp = useRef(false)
  useEffect(() => {
    if (isOpen || !wasGivenUp.current) return
    wasGivenUp.current = false
    button.current?.focus()
  }, [isOpen])
  if (!isOpen)
    return (
      <Button ref={button} small onClick={() => setIsOpen(true)}>
        {label}
      </Button>
    )
  return (
    <NameForm
      name={name}
      onName={onName}
      onClose={(isDone) => {
        wasGivenUp.current = !isDone
        setIsOpen(false)
      }}
    />
  )
}

type NameFormProps = Pick<NamingProps, 'name' | 'onName'> & { onClose: (isDone: boolean) => void }

function NameForm({ name: before, onName, onClose }: NameFormProps) {
  const words = useMessages(historyWords)
  const common = useMessages(commonWords)

  const [name, setName] = useState(before)
  const task = useTask()
  return (
    <form
      className="box padded stack gap-2 history-name"
      onKeyDown={(event) => {
        if (event.key !== 'Escape' || isImeKey(event.nativeEvent)) return
        event.preventDefault()
        onClose(false)
      }}
      onSubmit={(event) => {
        event.preventDefault()
        task.run(() => onName(name.trim()).then(() => onClose(true)))
      }}
    >
      <Field
        label={words.nameLabel}
        autoFocus
        autoComplete="off"
        maxLength={MAX_NAME_LENGTH}
        placeholder={words.nameHint}
        value={name}
        onChange={setName}
      />
      <ErrorNote error={task.error} />
      <div className="row end">
        <Button small onClick={() => onClose(false)}>
          {common.cancel}
        </Button>
        <Button type="submit" variant="primary" small disabled={task.isRunning || name.trim() === ''}>
          {words.save}
        </Button>
      </div>
    </form>
  )
}
