import { useLayoutEffect, useRef, useState, useSyncExternalStore } from 'react'
import { hashOf } from '#shared/plan/lib/hash.ts'
import type { EventId } from '#shared/plan/ids.ts'
import { joinWords } from '../lib/joinWords.ts'
import { newId } from '../lib/newId.ts'
import type { FormDrafts } from '../sync/record/drafts.ts'
import type { RecordDraft } from '../sync/record/recordStore.ts'

/** A plan's journal or, outside a plan, `accountDrafts`. */
export type DraftHolder = { drafts: FormDrafts }

export type DraftForm<T> = {
  /** Identifies the form and its subject among the holder's drafts. Change it when the shape of `T` changes. */
  name: string
  /** Tells the author where she typed. */
  label: string
  initial: T
  /** What she has typed, to read and copy. A value without words is not stored. */
  words: (value: T) => string
  /** What the form would change. If that has changed since the typing began, the words are only offered. */
  basis?: (value: T) => unknown
  /** The event whose words the form changes. */
  source?: EventId | undefined
  /** False for an input that waits unseen, and so must not take earlier words. */
  isOpen?: boolean
}

export type FormDraft<T> = {
  value: T
  /** The value is from an earlier visit, and nothing was typed since. */
  isRestored: boolean
  set: (value: T) => void
  /** The `onChange` of one field. */
  setter: <Name extends keyof T>(name: Name) => (field: T[Name]) => void
  /** For several changes between two renders. */
  update: (change: (value: T) => T) => void
  /** Call it when the form is saved or cancelled. */
  discard: () => void
  /** Wraps a form's `onClose`, to discard the draft first. */
  closing: (onClose: () => void) => () => void
}

type Typing<T> = { key: string; value: T; basis: DraftForm<T>['basis'] }

const basisOf = <T>(basis: DraftForm<T>['basis'], value: T): number =>
  hashOf(JSON.stringify(basis?.(value) ?? null))

const reopens = <T>({ name, basis }: DraftForm<T>, { form }: RecordDraft): boolean =>
  form?.state?.name === name && form.state.basis === basisOf(basis, form.state.value as T)

const NO_SUBSCRIPTION = (): (() => void) => () => undefined

/**
 * A form's state, stored on this device from the first keystroke. The form reopens with it, and until then `DraftsNote`
 * offers its words. Never use it for a secret. Without a holder it is plain state.
 */
export function useDraft<T>(holder: DraftHolder | null, form: DraftForm<T>): FormDraft<T> {
  const drafts = holder?.drafts
  const [typing, setTyping] = useState<Typing<T> | null>(null)
  const latest = useRef(typing)
  const findStored = (): RecordDraft | undefined =>
    form.isOpen === false
      ? undefined
      : [...(drafts?.get().values() ?? [])].find((draft) => reopens(form, draft))
  const stored = useSyncExternalStore(drafts?.subscribe ?? NO_SUBSCRIPTION, () =>
    typing === null ? findStored() : undefined,
  )
  const shownKey = typing?.key ?? stored?.key
  useLayoutEffect(() => (shownKey === undefined ? undefined : drafts?.show(shownKey)), [drafts, shownKey])

  const valueOf = (draft: RecordDraft | undefined): T =>
    draft?.form?.state === undefined ? form.initial : (draft.form.state.value as T)
  const current = (): Typing<T> => {
    if (latest.current !== null) return latest.current
    const draft = findStored()
    return { key: draft?.key ?? `form ${newId()}`, value: valueOf(draft), basis: form.basis }
  }
  const remember = (next: Typing<T> | null): void => {
    latest.current = next
    setTyping(next)
  }
  const update = (change: (value: T) => T): void => {
    const before = current()
    const { key } = before
    const wasStored = drafts?.get().has(key) === true
    // The basis is that of the first word, so a colleague's change during the typing counts as a newer one.
    const basis = wasStored ? before.basis : form.basis
    const value = change(before.value)
    remember({ key, value, basis })
    const { name, label, source } = form
    const text = form.words(value)
    const state = { name, basis: basisOf(basis, value), value, source }
    if (text !== '' || wasStored) drafts?.keep({ key, text, anchor: null, form: { label, state } })
  }
  const discard = (): void => {
    const key = latest.current?.key ?? stored?.key
    remember(null)
    if (key !== undefined && drafts?.get().has(key)) drafts.discard(key)
  }
  return {
    value: typing === null ? valueOf(stored) : typing.value,
    isRestored: stored !== undefined,
    set: (value) => update(() => value),
    update,
    setter: (name) => (field) => update((value) => ({ ...value, [name]: field })),
    discard,
    closing: (onClose) => () => {
      discard()
      onClose()
    },
  }
}

/** The draft of a form that is one text. */
export const useTextDraft = (
  holder: DraftHolder | null,
  name: string,
  label: string,
  initial = '',
): FormDraft<string> => useDraft(holder, { name, label, initial, words: joinWords })
