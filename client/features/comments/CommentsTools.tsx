import { Ellipsis } from 'lucide-react'
import { useState } from 'react'
import { mayWrite } from '#shared/record/permissions.ts'
import type { Commenting } from '../../editor/comments/commenting.ts'
import { useMessages } from '../../i18n/messages.ts'
import type { PlanSession } from '../../sync/planSession.ts'
import { Button } from '../../ui/Button.tsx'
import { Menu, MenuItem } from '../../ui/Menu.tsx'
import { beginComment } from '../../editor/comments/beginComment.ts'
import { BulkAnswerDialog } from '../consultation/dialogs.ts'
import { commentWords } from './messages.ts'
import type { Rights } from './useRights.ts'

export type CommentFilter = 'open' | 'unread' | 'all'

type Props = {
  session: PlanSession
  commenting: Commenting
  rights: Rights
  counts: Record<CommentFilter, number>
  /** Some of the open threads are internal, and need no answer. */
  hasInternal: boolean
  filter: CommentFilter
  onFilter: (filter: CommentFilter) => void
  onMarkAllRead: () => void
  mayBegin: boolean
  /** Puts the filters and 提意见 into the menu. */
  isCompact: boolean
}

/** The panel's one row of tools: which threads to show, 提意见, and a menu of the rest. */
export function CommentsTools(props: Props) {
  const { session, commenting, rights, counts, filter, onFilter } = props
  const words = useMessages(commentWords)
  const [isAnswering, setAnswering] = useState(false)
  const labels = {
    open: words[rights.isConsulted && !props.hasInternal ? 'unanswered' : 'open'](counts.open),
    unread: `${words.unread} ${counts.unread}`,
    all: words.all(counts.all),
  }
  const filters: CommentFilter[] = filter === 'unread' ? ['open', 'unread', 'all'] : ['open', 'all']
  const isFolded = props.isCompact && counts.all > 0
  return (
    <div className="row between gap-1 comments-tools">
      {isFolded && <span className="soft">{labels[filter]}</span>}
      {counts.all > 0 && !isFolded && (
        <div className="row nowrap grow gap-1 comments-filter" role="group" aria-label={words.show}>
          {filters.map((one) => (
            <Button
              key={one}
              variant="quiet"
              small
              aria-pressed={filter === one}
              onClick={() => onFilter(one)}
            >
              {labels[one]}
            </Button>
          ))}
        </div>
      )}
      {props.mayBegin && !isFolded && (
        <Button
          variant={counts.all > 0 ? 'quiet' : 'secondary'}
          small
          onClick={() => beginComment(commenting)}
        >
          {words.begin}
        </Button>
      )}
      {counts.all > 0 && (
        <Menu
          trigger={
            <Button variant="icon" aria-label={words.tools} title={words.tools}>
              <Ellipsis size={18} aria-hidden />
            </Button>
          }
        >
          {isFolded && props.mayBegin && (
            <MenuItem onClick={() => beginComment(commenting)}>{words.begin}</MenuItem>
          )}
          {counts.open > 1 && rights.isConsulted && mayWrite(rights.role, rights.stage) && (
            <MenuItem onClick={() => setAnswering(true)}>{words.answerMany}</MenuItem>
          )}
          {isFolded && <MenuItem onClick={() => onFilter('open')}>{labels.open}</MenuItem>}
          {isFolded && <MenuItem onClick={() => onFilter('all')}>{labels.all}</MenuItem>}
          <MenuItem onClick={() => onFilter('unread')}>{labels.unread}</MenuItem>
          {counts.unread > 0 && <MenuItem onClick={props.onMarkAllRead}>{words.markAllRead}</MenuItem>}
        </Menu>
      )}
      {isAnswering && <BulkAnswerDialog session={session} onClose={() => setAnswering(false)} />}
    </div>
  )
}
