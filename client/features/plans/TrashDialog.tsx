import { useRef, useState } from 'react'
import { trashApi, type TrashRow } from '#shared/wire/routes/trash.ts'
import { call } from '../../api/call.ts'
import { ResponseError } from '../../api/errors.ts'
import { commonWords } from '../../i18n/common.ts'
import { useMessages } from '../../i18n/messages.ts'
import { planListWords } from './messages/planList.ts'
import { ErrorNote } from '../../ui/ErrorNote.tsx'
import { useServerData } from '../../ui/useServerData.ts'
import { Button } from '../../ui/Button.tsx'
import { Dialog } from '../../ui/Dialog.tsx'
import { useTask } from '../../ui/useTask.ts'
import { formatTime } from '../../i18n/dates.ts'
import { ConfirmButton } from '../../ui/ConfirmDialog.tsx'
import { useMe } from '../../ui/useMe.ts'
import { erasureWords } from '../erasure/messages.ts'
import { TrashErasures } from './TrashErasures.tsx'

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
  const { role } = useMe()
  const erasure = useMessages(erasureWords)
  const [erasing, setErasing] = useState<TrashRow | null>(null)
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
      if (cause instanceof ResponseError && cause.code === 'conflict') setNotice(words.superseded)
      else throw cause
    }
  }
  // Only what the list shows: somebody may have deleted another plan since.
  const purge = async (shown: readonly TrashRow[]): Promise<void> => {
    try {
      for (const { id } of shown) await call(trashApi.purge, { params: { id } })
    } finally {
      await mutate()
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
      action={
        trashApi.purge.role(role) &&
        rows !== undefined &&
        rows.length > 0 && (
          <ConfirmButton
            action={words.purge}
            title={words.purgeAsk(rows.length)}
            body={words.purgeBody}
            focusAfter={popup}
            onConfirm={() => purge(rows)}
          />
        )
      }
      onClose={onClose}
    >
      {rows === undefined && loadError === undefined && <p className="soft">{common.loading}</p>}
      {rows?.length === 0 && <p className="empty">{words.trashEmpty}</p>}
      <ul className="list rows">
        {rows?.map((row) => (
          <li key={row.id} className="nowrap">
            <div className="grow">
              <strong>{row.title ?? common.untitled}</strong>
              <div className="soft">{words.deletedAt(formatTime(row.deletedAt))}</div>
              <Button variant="link" small onClick={() => setErasing(row)}>
                {erasure.title}
              </Button>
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
      {erasing !== null && <TrashErasures plan={erasing} onClose={() => setErasing(null)} />}
    </Dialog>
  )
}
