import { Dialog } from '@base-ui/react/dialog'
import { type RefObject, useRef } from 'react'
import { templateApi } from '../../../../shared/wire/routes/templates.ts'
import { call } from '../../../api/call.ts'
import { commonWords } from '../../../i18n/common.ts'
import { useMessages } from '../../../i18n/messages.ts'
import { templateWords } from '../messages/templates.ts'
import { ConfirmButton } from '../../../ui/ConfirmButton.tsx'
import { DialogFooter } from '../../../ui/DialogFooter.tsx'
import { ErrorNote } from '../../../ui/ErrorNote.tsx'
import { useServerData } from '../../../ui/useServerData.ts'
import { formatTime } from '../../../i18n/dates.ts'

type Props = { focusAfter: RefObject<HTMLElement | null>; onClose: () => void }

export default function TemplatesDialog({ focusAfter, onClose }: Props) {
  const words = useMessages(templateWords)
  const common = useMessages(commonWords)
  const { data: rows, error, isLoading, mutate } = useServerData('templates', () => call(templateApi.list))
  const popup = useRef<HTMLDivElement>(null)
  const remove = async (template: string): Promise<void> => {
    await call(templateApi.remove, { params: { template } }).finally(() => void mutate())
  }
  return (
    <Dialog.Root open onOpenChange={(open) => !open && onClose()}>
      <Dialog.Portal>
        <Dialog.Backdrop className="dialog-backdrop" />
        <Dialog.Popup ref={popup} finalFocus={focusAfter} className="dialog trash">
          <Dialog.Title>{words.manage}</Dialog.Title>
          {isLoading && <p className="soft">{common.loading}</p>}
          {rows?.length === 0 && <p className="home-empty">{words.empty}</p>}
          <ul>
            {rows?.map(({ id, name, from, createdAt, mayDelete }) => (
              <li key={id}>
                <div>
                  <strong>{from === undefined ? name : common.noted(name, from)}</strong>
                  <div className="soft">{formatTime(createdAt)}</div>
                </div>
                {mayDelete && (
                  <ConfirmButton
                    className="plain"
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
          <DialogFooter>
            <ErrorNote error={error} />
          </DialogFooter>
        </Dialog.Popup>
      </Dialog.Portal>
    </Dialog.Root>
  )
}
