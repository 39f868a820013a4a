import { type ReactNode, useEffect, useState } from 'react'
import type { PlanId, UserId } from '#shared/plan/ids.ts'
import { REPORT_WORDS } from '#shared/record/consultation/words.ts'
import { mayCreatePlan } from '#shared/record/permissions.ts'
import { COMMENT_KINDS } from '#shared/record/threads.ts'
import type { InboxItem } from '#shared/wire/routes/inbox.ts'
import { commonWords } from '../../i18n/common.ts'
import { formatTime } from '../../i18n/dates.ts'
import { messagesNow, useMessages } from '../../i18n/messages.ts'
import { Slot } from '../../plugins/Slot.tsx'
import type { Slots } from '../../plugins/types.ts'
import { readStoredRecord } from '../../sync/record/unsent.ts'
import { knownPlans } from '../../sync/storage/deviceIndex.ts'
import { recordStoreName } from '../../sync/storage/names.ts'
import { PageLink } from '../../ui/PageLink.tsx'
import { useMe } from '../../ui/useMe.ts'
import { useServerData } from '../../ui/useServerData.ts'
import { publicityWords } from '../publish/messages.ts'
import { inboxWords } from './messages.ts'
import { useUnread } from './useUnread.ts'
import './inbox.css'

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
function useRefusedComments(user: UserId): Outbox[] {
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

const COLLAPSED_COUNT = 5

function pathOf({ plan, task }: InboxItem): string {
  if ('thread' in task) return `/plan/${plan}#comment=${task.thread}`
  return task.kind === 'conflicts' ? `/plan/${plan}#conflicts` : `/plan/${plan}`
}

function describe({ task, authorName = '' }: InboxItem, words: typeof inboxWords.en): string {
  switch (task.kind) {
    case 'vote':
      return task.closesAt === null ? words.vote : words.voteBy(formatTime(task.closesAt))
    case 'confirm-tally':
      return words.confirmTally
    case 'replace-teller':
      return words.replaceTeller
    case 'close-round':
      return words.closeRound
    case 'consultation':
      return words.consultation
    case 'conflicts':
      return words.conflicts(task.count)
    case 'objections':
      return messagesNow(publicityWords).unanswered(task.count)
    case 'returned':
      return words.returned(task.federation, task.text)
    case 'mention':
    case 'reply':
      return words[task.kind](authorName, task.text)
    case 'answer':
      return words.answer(authorName, messagesNow(REPORT_WORDS).decisions[task.decision], task.text)
  }
}

type InboxProps = Slots['inboxEnd'] & { children: ReactNode }

/** 等我处理: `children` come first, and each item links to its place in a plan. */
export function Inbox({ isOnline, children, ...home }: InboxProps) {
  const me = useMe()
  const user = me.user.id
  const words = useMessages(inboxWords)
  const common = useMessages(commonWords)
  const [isExpanded, setExpanded] = useState(false)
  const { items, hasMore, error, isLoading, loadMore } = useUnread(
    isOnline ? user : null,
    COLLAPSED_COUNT + 1,
  )
  const refusals = useRefusedComments(user)
  const hasFailed = !isOnline || error !== undefined
  const note = hasFailed ? words.failed : isLoading ? common.loading : words.empty
  return (
    <section className="inbox" aria-label={words.title}>
      <h2>{words.title}</h2>
      <div className="box inbox-list">
        <div>
          {children}
          <ul className="list">
            {refusals.map(({ plan, title, refused }) => (
              <li key={plan}>
                <PageLink className="inbox-row" to={`/plan/${plan}`}>
                  <span className="clamp">{words.refused(refused)}</span>
                  <span className="hint">{title ?? common.untitled}</span>
                </PageLink>
              </li>
            ))}
            {(isExpanded ? items : items.slice(0, COLLAPSED_COUNT)).map((item) => (
              <li key={item.task.kind + pathOf(item)}>
                <PageLink className="inbox-row" to={pathOf(item)}>
                  <span className="clamp">{describe(item, words)}</span>
                  <span className="hint">{item.title ?? common.untitled}</span>
                </PageLink>
              </li>
            ))}
          </ul>
          {isExpanded && hasMore && (
            <button type="button" className="soft inbox-row" onClick={loadMore}>
              {common.showMore}
            </button>
          )}
          {items.length > COLLAPSED_COUNT && (
            <button
              type="button"
              className="soft inbox-row"
              aria-expanded={isExpanded}
              onClick={() => setExpanded(!isExpanded)}
            >
              {isExpanded ? words.showFewer : hasMore ? common.showMore : common.showAll(items.length)}
            </button>
          )}
          {mayCreatePlan(me.role) && <Slot name="inboxEnd" isOnline={isOnline} {...home} />}
          {(items.length + refusals.length === 0 || hasFailed) && (
            <p className={error ? 'soft inbox-row' : 'soft inbox-row inbox-empty'}>{note}</p>
          )}
        </div>
      </div>
    </section>
  )
}
