import { useRef } from 'react'
import { mayInvite } from '#shared/record/permissions.ts'
import type { Affiliate } from '#shared/plugins/federation/schemas.ts'
import { affiliationApi } from '#shared/plugins/federation/routes/affiliation.ts'
import { templateApi } from '#shared/wire/routes/templates.ts'
import { call } from '../../api/call.ts'
import { useMessages } from '../../i18n/messages.ts'
import { useChange } from '../../ui/change.ts'
import { ConfirmButton } from '../../ui/ConfirmDialog.tsx'
import { Dialog } from '../../ui/Dialog.tsx'
import { ErrorNote } from '../../ui/ErrorNote.tsx'
import { Checkbox } from '../../ui/Field.tsx'
import { useMe } from '../../ui/useMe.ts'
import { useServerData } from '../../ui/useServerData.ts'
import { federationWords } from './messages/federation.ts'

export function SharedTemplatesDialog({ onClose }: { onClose: () => void }) {
  const me = useMe()
  const words = useMessages(federationWords)
  const templates = useServerData('templates', () => call(templateApi.list))
  const { change, error, onError } = useChange(templates)
  const share = (template: string, shared: boolean): void => {
    change(call(templateApi.share, { params: { template }, body: { shared } })).catch(onError)
  }
  return (
    <Dialog title={words.templates} description={words.templatesIntro} onClose={onClose}>
      <ErrorNote error={error} />
      {templates.data
        ?.filter(({ from }) => from === undefined)
        .map(({ id, name, shared }) => (
          <Checkbox
            key={id}
            label={name}
            checked={shared}
            disabled={!mayInvite(me.role)}
            onChange={() => share(id, !shared)}
          />
        ))}
    </Dialog>
  )
}

type RemoveProps = { committees: Affiliate[]; onChange: () => Promise<unknown>; onClose: () => void }

export function RemoveDialog({ committees, onChange, onClose }: RemoveProps) {
  const words = useMessages(federationWords)
  const list = useRef<HTMLUListElement>(null)
  return (
    <Dialog title={words.removeUnits} onClose={onClose}>
      <ul className="list rows" ref={list} tabIndex={-1}>
        {committees.map(({ id, name }) => (
          <li key={id}>
            <span className="grow">{name}</span>
            <ConfirmButton
              variant="quiet"
              action={words.remove}
              title={words.removeAsk(name)}
              body={words.removeBody}
              focusAfter={list}
              onConfirm={async () => {
                await call(affiliationApi.remove, { params: { affiliate: id } })
                await onChange()
              }}
            />
          </li>
        ))}
      </ul>
    </Dialog>
  )
}
