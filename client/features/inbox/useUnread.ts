import { useRef } from 'react'
import type { PlanId, UserId } from '#shared/plan/ids.ts'
import { inboxApi, type InboxItem } from '#shared/wire/routes/inbox.ts'
import { call } from '../../api/call.ts'
import { isUnread, loadReadMarks, type ReadMarks } from '../../sync/record/readMarks.ts'
import { useServerData } from '../../ui/useServerData.ts'

const PAGE_SIZE = 50
const REFRESH = {
  revalidateOnFocus: true,
  refreshInterval: 60_000,
  shouldRetryOnError: true,
  isVisible: () => !document.hidden,
}

type Unread = { items: InboxItem[]; hasMore: boolean }

const fetchPage = (index: number): Promise<InboxItem[]> =>
  call(inboxApi.list, { query: { limit: PAGE_SIZE, offset: index * PAGE_SIZE } })

function unreadOf(user: UserId, items: readonly InboxItem[]): InboxItem[] {
  const marks = new Map<PlanId, ReadMarks>()
  return items.filter(({ plan, task }) => {
    const read = marks.get(plan) ?? loadReadMarks(user, plan)
    marks.set(plan, read)
    return !('thread' in task) || isUnread(read, task.thread, task.at)
  })
}

/** At least `atLeast` unread items, if there are that many. Only the device knows what was read. */
export function useUnread(
  user: UserId | null,
  atLeast: number,
): Unread & { error: unknown; isLoading: boolean; loadMore: () => void } {
  const wanted = useRef(atLeast)
  const loaded = useRef<InboxItem[][]>([])

  const load = async (reader: UserId): Promise<Unread> => {
    const first = await fetchPage(0)
    // Anything new changes the first page, so a poll usually needs no other.
    const pages = JSON.stringify(first) === JSON.stringify(loaded.current[0]) ? [...loaded.current] : [first]
    const hasMore = (): boolean => pages.at(-1)?.length === PAGE_SIZE
    const items = unreadOf(reader, pages.flat())
    while (hasMore() && items.length < wanted.current) {
      const page = await fetchPage(pages.length)
      pages.push(page)
      items.push(...unreadOf(reader, page))
    }
    loaded.current = pages
    return { items, hasMore: hasMore() }
  }
  const { data, error, isLoading, mutate } = useServerData(
    user && `inbox ${user}`,
    async () => (user === null ? undefined : load(user)),
    REFRESH,
  )
  const { items = [], hasMore = false } = data ?? {}
  const loadMore = (): void => {
    wanted.current = items.length + PAGE_SIZE
    void mutate()
  }
  return { items, hasMore, error, isLoading, loadMore }
}
