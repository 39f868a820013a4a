import type { ReactNode } from 'react'
import type { Thread } from '#shared/record/threads.ts'
import type { Commenting } from '../../editor/comments/commenting.ts'
import { useMessages } from '../../i18n/messages.ts'
import { useObservable } from '../../lib/useObservable.ts'
import type { PlanSession } from '../../sync/planSession.ts'
import { useIsVolatile } from '../../ui/useIsVolatile.ts'
import { useNames } from '../../ui/useNames.ts'
import { useNow } from '../../ui/useNow.ts'
import { commentWords } from './messages.ts'
import type { ThreadCardProps } from './ThreadCard.tsx'
import { groupTargetedAt, type TypedText } from './threadGroups.ts'
import { type Rights, useRights } from './useRights.ts'
import './comments.css'

export type CommentsProps = Pick<ThreadCardProps, 'onGo'> & {
  commenting: Commenting
  session: PlanSession
  editable: boolean
  typed: TypedText
}

type ThreadCards = {
  rights: Rights
  propsOf: (thread: Thread) => Omit<ThreadCardProps, 'isListed' | 'isShort' | 'isUnread' | 'onResolved'>
  /** What somebody who reads or writes comments must know about their storage. */
  warnings: ReactNode
}

/** What the cards need, in the list and beside the text alike. */
export function useThreadCards({ commenting, session, editable, typed, onGo }: CommentsProps): ThreadCards {
  const words = useMessages(commentWords)
  const { journal } = commenting
  const waiting = useObservable(journal.waiting)
  const places = useObservable(commenting.places)
  const active = useObservable(commenting.active)
  const chain = useObservable(journal.chain)
  const isVolatile = useIsVolatile(journal)
  const names = useNames(journal, useObservable(journal.threads))
  const rights = useRights(session, editable)
  const now = useNow()
  return {
    rights,
    propsOf: (thread) => {
      const place = places.get(thread.id)
      const part = groupTargetedAt(typed, place)
      return {
        thread,
        place,
        commenting,
        names,
        rights,
        now,
        onGo,
        // A month's card quotes the month, which sets it apart from the cards of its items.
        heading: part && part.kind !== 'month' ? part.heading || words.whole : null,
        month: part?.kind === 'month' ? part.heading : null,
        isActive: thread.id === active,
        isWaiting: waiting.some(
          ({ body, refused }) =>
            refused === null && body.kind !== 'reply' && 'thread' in body && body.thread === thread.id,
        ),
      }
    },
    warnings: (
      <>
        {isVolatile && <p className="warning-note">{words.notStored}</p>}
        {chain === 'broken' && <p className="warning-note">{words.broken}</p>}
      </>
    ),
  }
}
