import { Dialog } from '@base-ui/react/dialog'
import { useRef, useState } from 'react'
import { trashApi, type TrashRow } from '../../../shared/wire/routes/trash.ts'
import { call } from '../../api/call.ts'
import { ApiError } from '../../api/errors.ts'
import { commonWords } from '../../i18n/common.ts'
import { useMessages } from '../../i18n/messages.ts'
import { planListWords } from './messages/planList.ts'
import { DialogFooter } from '../../ui/DialogFooter.tsx'
import { ErrorNote } from '../../ui/ErrorNote.tsx'
import { useServerData } from '../../ui/useServerData.ts'
import { formatTime } from '../../i18n/dates.ts'

export default function TrashDialog({
  onRestored,
  onClose,
}: {
  onRestored: () => void
  onClose: () => void
}) {
  const words = useMessages(planListWords)
  const common = useMessages(commonWords)
  const { data: rows, error: loadError, mutate } = useServerData('trash', () => call(trashApi.list))
  const [notice, setNotice] = useState('')
  const [error, setError] = useState<unknown>(null)
  const popup = useRef<HTMLDivElement>(null)
  const restore = async ({ id, title }: TrashRow): Promise<void> => {
    setError(null)
    setNotice('')
    try {
      await call(trashApi.restore, { params: { id } })
      setNotice(words.restored(title ?? common.untitled))
      // The focused button is about to be removed.
      popup.current?.focus()
      onRestored()
      await mutate()
    } catch (cause) {
      if (cause instanceof ApiError && cause.code === 'conflict') setNotice(words.superseded)
      else setError(cause)
    }
  }
  return (
    <Dialog.Root open onOpenChange={(open) => !open && onClose()}>
      <Dialog.Portal>
        <Dialog.Backdrop className="dialog-backdrop" />
        <Dialog.Popup ref={popup} className="dialog trash">
          <Dialog.Title>{words.trash}</Dialog.Title>
          <Dialog.Description className="soft">{words.trashIntro}</Dialog.Description>
          {rows === undefined && loadError === undefined && <p className="soft">{common.loading}</p>}
          {rows?.length === 0 && <p className="home-empty">{words.trashEmpty}</p>}
          <ul>
            {rows?.map((row) => (
              <li key={row.id}>
                <div>
                  <strong>{row.title ?? common.untitled}</strong>
                  <div className="soft">{words.deletedAt(formatTime(row.deletedAt))}</div>
                </div>
                <button
                  type="button"
                  className="plain"
                  aria-label={`${words.restore} ${row.title ?? common.untitled}`}
                  onClick={() => void restore(row)}
                >
                  {words.restore}
                </button>
              </li>
            ))}
          </ul>
          <DialogFooter>
            <ErrorNote error={error ?? loadError} />
            <span role="status">{notice}</span>
          </DialogFooter>
        </Dialog.Popup>
      </Dialog.Portal>
    </Dialog.Root>
  )
}
