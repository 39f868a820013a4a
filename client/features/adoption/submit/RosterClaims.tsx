import type { ReactNode } from 'react'
import type { MemberRow } from '#shared/wire/api.ts'
import { joinApi } from '#shared/wire/routes/join.ts'
import { call } from '../../../api/call.ts'
import { useMessages } from '../../../i18n/messages.ts'
import { readingWords } from '../../../i18n/readings.ts'
import { Button } from '../../../ui/Button.tsx'
import { ErrorNote } from '../../../ui/ErrorNote.tsx'
import { useTask } from '../../../ui/useTask.ts'
import { voteFormWords } from '../messages/voteForm.ts'

type Props = { claims: readonly MemberRow[]; reload: () => Promise<unknown> }

/** Guests who entered under a roster name. They are on no roll until the chair confirms them. */
export function RosterClaims({ claims, reload }: Props): ReactNode {
  const words = useMessages(voteFormWords)
  const { list } = useMessages(readingWords)
  const task = useTask()
  if (claims.length === 0) return null
  const confirm = (): void =>
    task.run(() => call(joinApi.confirm, { body: { users: claims.map(({ id }) => id) } }).then(reload))
  return (
    <div className="warning-note small stack gap-2">
      <p>{words.claims(list(claims.map(({ name }) => name)))}</p>
      <Button small disabled={task.isRunning} onClick={confirm}>
        {words.confirmClaims}
      </Button>
      <ErrorNote error={task.error} />
    </div>
  )
}
