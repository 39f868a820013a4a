import { suggestedText } from '../../../../shared/record/threads.ts'
import type { ReviewItem } from '../../../../shared/review/review.ts'
import { commentWords } from '../../comments/messages.ts'
import { useMessages } from '../../../i18n/messages.ts'
import { wordReviewWords } from './messages.ts'
import { Redline } from '../../../ui/Redline.tsx'

/** The suggestions and comments that an import would add. */
export function ReviewList({ items }: { items: readonly ReviewItem[] }) {
  const words = useMessages(wordReviewWords)
  const comments = useMessages(commentWords)
  return (
    <ul className="word-review-list" aria-label={words.title} tabIndex={0}>
      {items.flatMap(({ kind, events }) =>
        events.map(({ id, body }) => {
          if (body.kind === 'resolve') return null
          const change = body.kind === 'comment' ? suggestedText(body) : null
          return (
            <li key={id}>
              <div className="panel-chips">
                <strong>{body.word?.author || comments.wordReviewer}</strong>
                {kind === 'comment' && <span className="panel-chip">{comments.kinds[body.kind]}</span>}
                {kind === 'manual' && <span className="panel-chip panel-chip-warn">{words.manual}</span>}
                {body.word?.contested && (
                  <span className="panel-chip panel-chip-warn">{comments.contested}</span>
                )}
              </div>
              {kind === 'comment' && body.kind === 'comment' && <q>{body.anchor.quote}</q>}
              {change ? <Redline {...change} /> : body.text}
            </li>
          )
        }),
      )}
    </ul>
  )
}
