import { useRef, useState } from 'react'
import type { UserId } from '#shared/plan/ids.ts'
import { langOf } from '#shared/plan/blocks/lang.ts'
import type { PlanMatches } from '#shared/wire/routes/search.ts'
import { NetworkError } from '../../api/errors.ts'
import { commonWords } from '../../i18n/common.ts'
import { useMessages } from '../../i18n/messages.ts'
import { searchWords } from './messages.ts'
import type { HomePlans } from '../../sync/plans/homePlans.ts'
import { Button } from '../../ui/Button.tsx'
import { ErrorNote } from '../../ui/ErrorNote.tsx'
import { PageLink } from '../../ui/PageLink.tsx'
import { loadNow, prefetch } from '../../lib/prefetch.ts'
import { useServerData } from '../../ui/useServerData.ts'

const COLLAPSED_HITS = 3
const PAGE_SIZE = 10

const loadSearch = () => import('./searchPlans.ts')
prefetch(loadSearch)

export function SearchResultList({ user, home, query }: { user: UserId; home: HomePlans; query: string }) {
  const words = useMessages(searchWords)
  const common = useMessages(commonWords)
  const limit = useRef(PAGE_SIZE)
  const { data, error, mutate } = useServerData(`search ${home.fresh} ${query}`, async () => {
    const module = await loadNow(loadSearch)
    if (module === null) throw new NetworkError('search is not cached')
    return module.searchPlans(user, home, query, limit.current)
  })
  const showMore = (): void => {
    limit.current += PAGE_SIZE
    void mutate()
  }
  if (error !== undefined) return <ErrorNote error={error} />
  return (
    <>
      <div role="status">
        {data?.offline && <p className="warning-note">{words.offline}</p>}
        {data !== undefined && data.skipped > 0 && (
          <p className="warning-note">{words.skipped(data.skipped)}</p>
        )}
        {data?.plans.length === 0 ? (
          <p className="empty">{words.none(query)}</p>
        ) : (
          <p className="soft">
            {data === undefined
              ? words.searching
              : words[data.hasMore ? 'foundMore' : 'found'](data.plans.length)}
          </p>
        )}
      </div>
      {data?.plans.map((matches) => (
        <PlanHits key={matches.plan} {...matches} />
      ))}
      {data?.hasMore && <Button onClick={showMore}>{common.showMore}</Button>}
    </>
  )
}

function PlanHits({ plan, title, hits, total }: PlanMatches) {
  const words = useMessages(searchWords)
  const common = useMessages(commonWords)
  const [expanded, setExpanded] = useState(false)
  return (
    <article className="box search-plan">
      <h2 lang={title === null ? undefined : langOf([title])}>
        <PageLink to={`/plan/${plan}`}>{title ?? common.untitled}</PageLink>
      </h2>
      <ul className="list">
        {(expanded ? hits : hits.slice(0, COLLAPSED_HITS)).map(({ kind, id, snippet }, index) => (
          <li key={index}>
            <PageLink to={`/plan/${plan}#${new URLSearchParams({ [kind]: id, text: snippet[1] ?? '' })}`}>
              {kind === 'comment' && <span className="badge">{words.comment}</span>}{' '}
              <span lang={langOf(snippet)}>
                {snippet.map((part, at) => (at % 2 === 1 ? <mark key={at}>{part}</mark> : part))}
              </span>
            </PageLink>
          </li>
        ))}
      </ul>
      {expanded && total > hits.length && <p className="soft">{words.unlisted(total - hits.length)}</p>}
      {hits.length > COLLAPSED_HITS && (
        <button type="button" aria-expanded={expanded} onClick={() => setExpanded(!expanded)}>
          {expanded ? words.less : words.more(total)}
        </button>
      )}
    </article>
  )
}
