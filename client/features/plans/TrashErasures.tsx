import { useRef } from 'react'
import { trashApi, type TrashRow } from '#shared/wire/routes/trash.ts'
import { call } from '../../api/call.ts'
import { useMessages } from '../../i18n/messages.ts'
import { ConfirmButton } from '../../ui/ConfirmDialog.tsx'
import { Dialog } from '../../ui/Dialog.tsx'
import { ErrorNote } from '../../ui/ErrorNote.tsx'
import { useServerData } from '../../ui/useServerData.ts'
import { kindName } from '../erasure/kinds.ts'
import { erasureWords } from '../erasure/messages.ts'

/** What this user may erase in a deleted plan. */
export function TrashErasures({ plan: { id, title }, onClose }: { plan: TrashRow; onClose: () => void }) {
  const words = useMessages(erasureWords)
  const popup = useRef<HTMLDivElement>(null)
  const { data, error, mutate } = useServerData(`trash ${id}`, () =>
    call(trashApi.erasable, { params: { id } }),
  )
  return (
    <Dialog
      help="privacy"
      ref={popup}
      title={words.title}
      description={title}
      status={<ErrorNote error={error} />}
      onClose={onClose}
    >
      {data?.length === 0 && <p className="empty">{words.empty}</p>}
      <ul className="list rows">
        {data?.map(({ key, kind, author, texts }) => (
          <li key={key} className="nowrap">
            <div className="grow">
              <div className="clamp">{texts.join(' · ')}</div>
              <small className="soft">{`${kindName(words, kind)} · ${author}`}</small>
            </div>
            <ConfirmButton
              variant="quiet"
              action={words.erase}
              title={words.eraseOne(texts.join(' · ').slice(0, 30))}
              body={`${words.irreversible} ${words.remainsBriefly}`}
              focusAfter={popup}
              onConfirm={async () => {
                await call(trashApi.erase, { params: { id }, body: { item: key } })
                await mutate()
              }}
            />
          </li>
        ))}
      </ul>
    </Dialog>
  )
}
