import { useRef, useState } from 'react'
import { trashApi, type TrashRow } from '../../../shared/wire/routes/trash.ts'
import { call } from '../../api/call.ts'
import { ApiError } from '../../api/errors.ts'
import { commonWords } from '../../i18n/common.ts'
import { useMessages } from '../../i18n/messages.ts'
import { planListWords } from './messages/planList.ts'
import { ErrorNote } from '../../ui/ErrorNote.tsx'
import { useServerData } from '../../ui/useServerData.ts'
import { Button } from '../../ui/Button.tsx'
import { Dialog } from '../../ui/Dialog.tsx'
import { useTask } from '../../ui/useTask.ts'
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
  const task = useTask({ concurrent: true })
  const popup = useRef<HTMLDivElement>(null)
  const restore = async ({ id, title }: TrashRow): Promise<void> => {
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
      else throw cause
    }
  }
  return (
    <Dialog
      ref={popup}
      title={words.trash}
      description={words.trashIntro}
      status={
        <>
          <ErrorNote error={task.error ?? loadError} />
          <span role="status">{notice}</span>
        </>
      }
      onClose={onClose}
    >
      {rows === undefined && loadError === undefined && <p className="soft">{common.loading}</p>}
      {rows?.length === 0 && <p className="empty">{words.trashEmpty}</p>}
      <ul className="list rows">
        {rows?.map((row) => (
          <li key={row.id}>
            <div className="grow">
              <strong>{row.title ?? common.untitled}</strong>
              <div className="soft">{words.deletedAt(formatTime(row.deletedAt))}</div>
            </div>
            <Button
              aria-label={`${words.restore} ${row.title ?? common.untitled}`}
              onClick={() => task.run(() => restore(row))}
            >
              {words.restore}
            </Button>
          </li>
        ))}
      </ul>
    </Dialog>
  )
}
