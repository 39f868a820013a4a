import type { Transaction } from '@tiptap/pm/state'

/** How an edit took content from the clipboard or a drag, or gave it there. Typing has a `uiEvent` too, and is none. */
export const transferOf = (transaction: Transaction): 'cut' | 'paste' | 'drop' | undefined =>
  (['cut', 'paste', 'drop'] as const).find((name) => name === transaction.getMeta('uiEvent'))
