import type { ReactNode } from 'react'
import type { UserId } from '#shared/plan/ids.ts'
import { useMessages } from '../../i18n/messages.ts'
import { ConfirmButton } from '../../ui/ConfirmDialog.tsx'
import { setAwaited } from './awaitedWork.ts'
import { moveWords } from './messages.ts'

/** For somebody who has copied her words across by hand, as she must in WeChat. */
export default function GiveUpButton({ user }: { user: UserId }): ReactNode {
  const words = useMessages(moveWords)
  return (
    <ConfirmButton
      action={words.stopAwaiting}
      title={words.stopAwaitingAsk}
      body={words.stopAwaitingBody}
      onConfirm={async () => setAwaited(user, null)}
    />
  )
}
