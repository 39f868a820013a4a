import type { ReactNode } from 'react'
import type { UserId } from '#shared/plan/ids.ts'
import { lostFactsOf } from '#shared/record/lost.ts'
import type { Me } from '#shared/wire/api.ts'
import { memberApi } from '#shared/wire/routes/members.ts'
import { call } from '../../api/call.ts'
import { useMessages } from '../../i18n/messages.ts'
import { wordsOfEvent } from '../../sync/holdings/unsentWords.ts'
import { discardNewer, type Newer } from '../../sync/plans/afterRestore.ts'
import { loadRecord } from '../../sync/record/recordStore.ts'
import { ConfirmButton } from '../../ui/ConfirmDialog.tsx'
import { Dialog } from '../../ui/Dialog.tsx'
import { useServerData } from '../../ui/useServerData.ts'
import { LostEntry } from './LostEntry.tsx'
import { newerWords } from './messages/newer.ts'

export function DiscardButton({ me, newer }: { me: Me; newer: Newer }): ReactNode {
  const words = useMessages(newerWords)
  const discard = (): Promise<void> => discardNewer(me.user.id, newer)
  return (
    <ConfirmButton
      action={words.discard}
      title={words.discardTitle}
      body={words.discardBody}
      onConfirm={discard}
    />
  )
}

/** The events of a plan that this device holds and the server lacks. */
export function KeptDialog({ me, newer, onClose }: { me: Me; newer: Newer; onClose: () => void }): ReactNode {
  const words = useMessages(newerWords)
  const { data: names } = useServerData(`names ${newer.plan}`, async () => {
    const stored = await loadRecord(me.user.id, newer.plan, Number.MAX_SAFE_INTEGER)
    return new Map(stored.names.map(([id, name]) => [id, name]))
  })
  // The device has only the names that a screen has needed.
  const { data: people = [] } = useServerData(`people ${newer.plan}`, () =>
    call(memberApi.names, { params: { plan: newer.plan } }),
  )
  const nameOf = (user?: UserId): string | null =>
    [me.user, ...people].find(({ id }) => id === user)?.name ?? (user && names?.get(user)) ?? null
  const titles = new Map(
    newer.events.flatMap(({ id, body }) => {
      const title = body.kind === 'row-added' ? body.title : 'content' in body && body.content.adds?.title
      return title ? [[id, title] as const] : []
    }),
  )
  return (
    <Dialog
      help="backups"
      title={words.keptTitle}
      description={words.keptLead}
      isDone
      action={<DiscardButton me={me} newer={newer} />}
      onClose={onClose}
    >
      <ul className="list stack">
        {newer.events.map((event) => {
          const { id, at, author, body } = event
          const facts = lostFactsOf(body)
          const row = { kind: body.kind, at, facts, author: nameOf(author), voter: nameOf(facts.voter) }
          return (
            <LostEntry key={id} plan={newer.plan} titles={titles} event={row} texts={wordsOfEvent(event)} />
          )
        })}
      </ul>
    </Dialog>
  )
}
