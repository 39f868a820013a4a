import { X } from 'lucide-react'
import { type ReactNode, useState } from 'react'
import { commonWords } from '../../i18n/common.ts'
import { useMessages } from '../../i18n/messages.ts'
import { nestQuotes } from '../../i18n/nestQuotes.ts'
import { Button } from '../../ui/Button.tsx'
import { Toast, useToast } from '../../ui/Toast.tsx'

export type TableNotices = {
  /** `status` goes away by itself. `warnings` stay until they are closed, or until the next call. */
  show: (status: string, warnings?: readonly string[]) => void
  element: ReactNode
}

/** More would fill a phone's screen. */
const MAX_WARNINGS = 4

/** What a command did or refused, on the screen and for a screen reader. */
export function useNotices(): TableNotices {
  const { close } = useMessages(commonWords)
  const [warnings, setWarnings] = useState<readonly string[]>([])
  const [status, showStatus] = useToast()
  return {
    show: (text, next = []) => {
      showStatus(nestQuotes(text))
      setWarnings(next.map(nestQuotes))
    },
    element: (
      <>
        {warnings.length > 0 && (
          <div className="row nowrap note tone-warn">
            <p className="grow" role="alert">
              {warnings.slice(0, MAX_WARNINGS).join(' ')}
              {warnings.length > MAX_WARNINGS && ' …'}
            </p>
            <Button variant="icon" aria-label={close} onClick={() => setWarnings([])}>
              <X size={18} aria-hidden />
            </Button>
          </div>
        )}
        <Toast text={status} />
      </>
    ),
  }
}
