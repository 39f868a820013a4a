import { useEffect } from 'react'
import type { PlanId, UserId } from '#shared/plan/ids.ts'
import { COMMENT_KINDS } from '#shared/record/threads.ts'
import { readStoredRecord } from '../../sync/record/unsent.ts'
import { knownPlans } from '../../sync/storage/deviceIndex.ts'
import { recordStoreName } from '../../sync/storage/names.ts'
import { useServerData } from '../../ui/useServerData.ts'

type Outbox = { plan: PlanId; title: string | null; refused: number; isSending: boolean }

async function readOutboxes(user: UserId): Promise<Outbox[]> {
  const outboxes: Outbox[] = []
  for (const { plan, title } of await knownPlans(user)) {
    const { waiting } = await readStoredRecord(user, plan, Number.MAX_SAFE_INTEGER)
    const comments = waiting.filter(({ body }) => COMMENT_KINDS.has(body.kind))
    const refused = comments.filter((one) => one.refused !== null).length
    if (comments.length > 0) outboxes.push({ plan, title, refused, isSending: refused < comments.length })
  }
  return outboxes
}

/** The plans on this device in which the server refused the user's comments, also while Home sends them. */
export function useRefusedComments(user: UserId): Outbox[] {
  const { data, mutate } = useServerData(`outboxes ${user}`, () => readOutboxes(user))
  useEffect(() => {
    // A journal announces each change of its outbox under its store's name.
    const channels = (data ?? [])
      .filter(({ isSending }) => isSending)
      .map(({ plan }) => new BroadcastChannel(recordStoreName(user, plan)))
    for (const channel of channels) channel.addEventListener('message', () => void mutate())
    return () => {
      for (const channel of channels) channel.close()
    }
  }, [data, mutate, user])
  return data?.filter(({ refused }) => refused > 0) ?? []
}
