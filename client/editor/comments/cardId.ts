/** Marked words point to their card with `aria-details`, which may name only elements that are in the page. */
import { useEffect } from 'react'
import type { Commenting } from './commenting.ts'

export const cardId = (thread: string): string => `comment-${thread}`

/** With more comments, redrawing the marks for the cards that come and go would slow scrolling down. */
const MAX_LINKED_COMMENTS = 200

/** The threads, joined by commas, whose marks point to their cards: those shown, or of very many only the active one. */
export function linkedCards({ shownCards, journal, active }: Commenting): string {
  const isFew = journal.threads.get().length <= MAX_LINKED_COMMENTS
  return [...shownCards.get()].filter((id) => isFew || id === active.get()).join()
}

/** The id for a thread's card, which counts as shown while it is mounted. */
export function useCardId({ shownCards }: Commenting, thread: string): string {
  useEffect(() => {
    shownCards.set(new Set(shownCards.get()).add(thread))
    return () => shownCards.set(new Set([...shownCards.get()].filter((id) => id !== thread)))
  }, [shownCards, thread])
  return cardId(thread)
}
