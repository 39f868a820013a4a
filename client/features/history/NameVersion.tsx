import { useEffect, useRef, useState } from 'react'
import { MAX_NAME_LENGTH } from '#shared/plan/limits.ts'
import { isImeKey } from '../../lib/ime.ts'
import { commonWords } from '../../i18n/common.ts'
import { historyWords } from './messages.ts'
import { useMessages } from '../../i18n/messages.ts'
import { ErrorNote } from '../../ui/ErrorNote.tsx'
import { Button } from '../../ui/Button.tsx'
import { Field } from '../../ui/Field.tsx'
import { useTask } from '../../ui/useTask.ts'

type NameVersionProps = {
  label: string
  /** The current name, or ''. */
  name: string
  /** Saves the name and moves the focus. If it rejects, the form stays open and shows the error. */
  onName: (name: string) => Promise<void>
}

/** A button that turns into a form for naming a version. */
export function NameVersion({ label, name, onName }: NameVersionProps) {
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
        {label}
      </Button>
    )
  return (
    <NameForm
      name={name}
      onName={onName}
      onClose={(isDone) => {
        wasCancelled.current = !isDone
        setIsOpen(false)
      }}
    />
  )
}

type NameFormProps = Pick<NameVersionProps, 'name' | 'onName'> & { onClose: (isDone: boolean) => void }

function NameForm({ name: initialName, onName, onClose }: NameFormProps) {
  const words = useMessages(historyWords)
  const common = useMessages(commonWords)

  const [name, setName] = useState(initialName)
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
          {common.save}
        </Button>
      </div>
    </form>
  )
}
