import { useMemo, useState } from 'react'
import type { EventId } from '#shared/plan/ids.ts'
import type { OpenConflict } from '#shared/record/conflicts.ts'
import type { Thread } from '#shared/record/threads.ts'
import type { ResolvedAnchor } from '#shared/text/anchors.ts'
import type { Commenting } from '../../../editor/comments/commenting.ts'
import { isNewCommentKey, type NewKey, useNewKeys } from '../../../editor/comments/newComments.ts'
import { useObservable } from '../../../lib/useObservable.ts'
import { comparePlaces } from '../sortThreads.ts'

/** A thread, a conflict or, with neither, the form of a new comment. */
export type Card = {
  id: EventId | NewKey
  thread?: Thread
  conflict?: OpenConflict
  /** Undefined if its words are gone. */
  place: Exclude<ResolvedAnchor, { kind: 'orphan' }> | undefined
  /** Previous and next stop at it. */
  isUnsettled: boolean
  /** It is shown in full, because it is chosen or has unsent words. */
  isOpen: boolean
}

type Options = {
  /** False for a locked text, whose threads are a record. */
  showsThreads: boolean
  unsent: readonly Thread[]
  /** Comments that the user has accepted. Their cards stay until their line is edited. */
  toEdit: readonly EventId[]
}

/** The cards beside the text, in its order. Those whose words are gone come last. */
export function useCards(
  commenting: Commenting,
  { showsThreads, unsent, toEdit }: Options,
): { cards: readonly Card[]; chosen: Card | undefined } {
  const { journal } = commenting
  const threads = useObservable(journal.threads)
  const conflicts = useObservable(journal.conflicts)
  const places = useObservable(commenting.places)
  const isProjected = useObservable(journal.isProjected)
  const forms = useNewKeys(journal)
  // The chosen card keeps its turn when its words are deleted.
  const id = useObservable(commenting.chosen)
  const place = id === null ? undefined : places.get(id)
  const [last, setLast] = useState({ id, place })
  if (last.id !== id || (last.place !== place && place?.kind !== 'orphan')) setLast({ id, place })

  return useMemo(() => {
    const cardOf = (id: Card['id'], more: Partial<Card>): Card => {
      const place = places.get(id)
      const isOpen = id === last.id || isNewCommentKey(id) || unsent.some((thread) => thread.id === id)
      return { id, place: place?.kind === 'orphan' ? undefined : place, isUnsettled: false, isOpen, ...more }
    }
    const awaitsEdit = ({ thread, place }: Card): boolean =>
      showsThreads &&
      place?.kind === 'range' &&
      !place.changed &&
      !place.isLineEdited &&
      toEdit.some((id) => id === thread?.id)
    const turnOf = ({ id, place }: Card): ResolvedAnchor | undefined => (id === last.id ? last.place : place)
    const comments = [...new Set([...threads, ...unsent])]
      .map((thread) => cardOf(thread.id, { thread, isUnsettled: showsThreads && !thread.resolved }))
      .filter((card) => card.isUnsettled || card.isOpen || awaitsEdit(card))
    const cards = [
      ...conflicts.map((conflict) => cardOf(conflict.id, { conflict, isUnsettled: true })),
      // 会议模式 has its own list.
      ...(isProjected ? [] : comments),
      ...(isProjected ? [] : forms.split(',').filter(isNewCommentKey)).map((key) => cardOf(key, {})),
    ].toSorted((a, b) => comparePlaces(turnOf(a), turnOf(b)))
    return { cards, chosen: cards.find((card) => card.id === last.id) }
  }, [threads, conflicts, places, last, forms, isProjected, showsThreads, unsent, toEdit])
}

/** The unsettled card after or before this one. It goes round, and starts at the first or last one. */
export function cardBeyond(cards: readonly Card[], from: Card | undefined, step: 1 | -1): Card | undefined {
  const ordered = step === 1 ? cards : cards.toReversed()
  const rest = ordered.slice(ordered.findIndex((card) => card === from) + 1)
  return [...rest, ...ordered].find(({ isUnsettled }) => isUnsettled)
}
