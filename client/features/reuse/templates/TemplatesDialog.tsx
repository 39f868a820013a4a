import { type RefObject, useRef } from 'react'
import { templateApi } from '#shared/wire/routes/templates.ts'
import { call } from '../../../api/call.ts'
import { commonWords } from '../../../i18n/common.ts'
import { useMessages } from '../../../i18n/messages.ts'
import { templateWords } from '../messages.ts'
import { ErrorNote } from '../../../ui/ErrorNote.tsx'
import { useServerData } from '../../../ui/useServerData.ts'
import { Dialog } from '../../../ui/Dialog.tsx'
import { ConfirmButton } from '../../../ui/ConfirmDialog.tsx'
import { formatTime } from '../../../i18n/dates.ts'

type Props = { focusAfter: RefObject<HTMLElement | null>; onClose: () => void }

export default function TemplatesDialog({ focusAfter, onClose }: Props) {
  const words = useMessages(templateWords)
  const common = useMessages(commonWords)
  const { data: rows, error, isLoading, mutate } = useServerData('templates', () => call(templateApi.list))
  const popup = useRef<HTMLDivElement>(null)
  const remove = (template: string): Promise<unknown> =>
    call(templateApi.remove, { params: { template } }).finally(() => void mutate())
  return (
    <Dialog
      ref={popup}
      title={words.manage}
      status={<ErrorNote error={error} />}
      finalFocus={focusAfter}
      onClose={onClose}
    >
      {isLoading && <p className="soft">{common.loading}</p>}
      {rows?.length === 0 && <p className="empty">{words.empty}</p>}
      <ul className="list rows">
        {rows?.map(({ id, name, from, createdAt, mayDelete }) => (
          <li key={id}>
            <div className="grow">
              <strong>{from === undefined ? name : common.noted(name, from)}</strong>
              <div className="soft">{formatTime(createdAt)}</div>
            </div>
            {mayDelete && (
              <ConfirmButton
                action={common.delete}
                title={words.deleteTitle(name)}
                body={words.deleteBody}
                focusAfter={popup}
                onConfirm={() => remove(id)}
              />
            )}
          </li>
        ))}
      </ul>
    </Dialog>
  )
}
