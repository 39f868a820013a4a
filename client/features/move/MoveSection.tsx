import { type ReactNode, useState } from 'react'
import { moveApi, ServerAddress } from '#shared/wire/routes/move.ts'
import { call } from '../../api/call.ts'
import { heardOfMove } from '../../api/heardOfMove.ts'
import { useMessages } from '../../i18n/messages.ts'
import { Button } from '../../ui/Button.tsx'
import { FormDialog } from '../../ui/Dialog.tsx'
import { Field } from '../../ui/Field.tsx'
import { FromHomeLink } from '../../ui/FromHomeLink.tsx'
import { useMe } from '../../ui/useMe.ts'
import { moveWords } from './messages.ts'

/** A bare domain means https. A Chinese keyboard types 。 for its dots, and full-width signs. */
function addressOf(typed: string): string | undefined {
  const text = typed.normalize('NFKC').trim()
  const address = ServerAddress.safeParse(text.includes('://') ? text : `https://${text}`).data
  return address?.includes('.') ? address : undefined
}

function MoveDialog({ onClose }: { onClose: () => void }): ReactNode {
  const words = useMessages(moveWords)
  const { url, movingTo = '' } = useMe()
  const [typed, setTyped] = useState(movingTo)
  const to = addressOf(typed)
  const isSame = to === location.origin || to === new URL(url).origin
  const run = async (): Promise<void> => {
    await call(moveApi.declare, { body: { to: to ?? '' } })
    heardOfMove.set({ to })
    onClose()
  }
  return (
    <FormDialog
      title={words.section}
      action={{ label: words.declare, run, disabled: to === undefined || isSame }}
      onClose={onClose}
    >
      <Field label={words.address} inputMode="url" autoCapitalize="off" value={typed} onChange={setTyped} />
      <p className="soft" role="status">
        {isSame ? words.sameAddress : (to ?? words.addressHint)}
      </p>
      <p>{words.consequence}</p>
    </FormDialog>
  )
}

export function MoveButton({ label }: { label: string }): ReactNode {
  const [isOpen, setOpen] = useState(false)
  return (
    <>
      <Button onClick={() => setOpen(true)}>{label}</Button>
      {isOpen && <MoveDialog onClose={() => setOpen(false)} />}
    </>
  )
}

/** Where the chair says that the committee is moving. */
export function MoveSection(): ReactNode {
  const words = useMessages(moveWords)
  return (
    <section>
      <h2>{words.section}</h2>
      <p className="soft">
        {words.lead} <FromHomeLink />
      </p>
      <MoveButton label={words.section} />
    </section>
  )
}
