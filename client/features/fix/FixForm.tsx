import type { KeyboardEvent, ReactNode } from 'react'
import { commonWords } from '../../i18n/common.ts'
import { useMessages } from '../../i18n/messages.ts'
import { Button } from '../../ui/Button.tsx'
import { PopoverClose } from '../../ui/Popover.tsx'

type FixFormProps = {
  isValid: boolean
  onSave: () => void
  children: ReactNode
}

/** Enter saves from every field, also from a closed select, which Space and the arrow keys open. */
function onKeyDown(event: KeyboardEvent<HTMLFormElement>): void {
  const { key, target } = event
  if (key !== 'Enter' || !(target instanceof Element) || !target.matches('.select[aria-expanded="false"]'))
    return
  event.preventDefault()
  event.stopPropagation()
  event.currentTarget.requestSubmit()
}

export function FixForm({ isValid, onSave, children }: FixFormProps) {
  const common = useMessages(commonWords)
  return (
    <form
      className="stack spaced compact fix-form"
      onKeyDownCapture={onKeyDown}
      onSubmit={(event) => {
        event.preventDefault()
        if (isValid) onSave()
      }}
    >
      {children}
      <div className="dialog-footer fix-actions">
        <PopoverClose>{common.cancel}</PopoverClose>
        <Button type="submit" variant="primary" small>
          {common.save}
        </Button>
      </div>
    </form>
  )
}
