/** Comments that are not sent yet. Each belongs to its passage, so several may wait at once. */
import { useSyncExternalStore } from 'react'
import type { Anchor } from '#shared/text/anchorSchema.ts'
import type { Journal } from '../../sync/record/journal.ts'
import type { RecordDraft } from '../../sync/record/recordStore.ts'

/** A draft's key, which also stands beside the ids of threads. */
export type NewKey = 'new' | `new ${string}`
export type NewDraft = RecordDraft & { key: NewKey; anchor: Anchor }

export const isNewCommentKey = (id: string | null | undefined): id is NewKey => /^new( |$)/u.test(id ?? '')

export const newDrafts = ({ drafts }: Pick<Journal, 'drafts'>): NewDraft[] =>
  [...drafts.get().values()].filter(
    (draft): draft is NewDraft => isNewCommentKey(draft.key) && draft.anchor !== null,
  )

/** The keys of the new comments, joined by commas, so that typing in one renders nothing else. */
export const useNewKeys = (journal: Journal): string =>
  useSyncExternalStore(journal.drafts.subscribe, () =>
    newDrafts(journal)
      .map(({ key }) => key)
      .join(),
  )

/** The wording that a draft suggests, if it differs from the quote. */
export const changedWording = ({ suggestion, anchor }: RecordDraft): string | undefined =>
  suggestion === anchor?.quote ? undefined : suggestion

/** Whether nothing was written in a draft. */
export const isEmptyComment = (draft: RecordDraft): boolean =>
  draft.text === '' && changedWording(draft) === undefined

/** Whether two anchors are on the same words, section or month. */
export const isSamePassage = (a: Anchor, b: Anchor): boolean =>
  a.block === b.block && a.from === b.from && a.to === b.to && !a.month === !b.month
