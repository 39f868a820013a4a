import type { Editor } from '@tiptap/core'
import { isChangeOrigin } from '@tiptap/extension-collaboration'
import type { Transaction } from '@tiptap/pm/state'
import { ReplaceStep } from '@tiptap/pm/transform'
import { useSyncExternalStore } from 'react'
import { memoizeWeak } from '#shared/plan/lib/memoize.ts'
import { createObservable, type Observable } from '../../lib/observable.ts'
import { isLong } from '../layout/longText.ts'
import { isInOneUndo } from '../yjs/undo.ts'
import { pacerOf, PAUSE_MS } from './pacer.ts'
import { shownPlanOf, typedPlanOf, type TypedPlanState } from './typedPlan.ts'
import { transferOf } from '../transferOf.ts'

/** A busy meeting never pauses, so colleagues' edits are published at least this often. */
const MAX_REMOTE_WAIT_MS = 2_000

/** The typed plan for everything outside the text. It lags behind typing, so that a key renders no React. */
type PlanStore = Observable<TypedPlanState | null> & {
  /** Publishes the editor's current state at once. */
  flush: () => void
}

/** An edit by a key, such as a block split or joined, or text typed in a table. */
const isTyping = (editor: Editor, transaction: Transaction): boolean =>
  editor.isFocused &&
  !isChangeOrigin(transaction) &&
  transferOf(transaction) === undefined &&
  transaction.steps.every((step) => step instanceof ReplaceStep)

function createPlanStore(editor: Editor): PlanStore {
  const published = createObservable(typedPlanOf(editor.state) ?? null)
  let timer: ReturnType<typeof setTimeout> | undefined
  const pacer = pacerOf(editor)
  let pendingSince: number | null = null
  const flush = (): void => {
    clearTimeout(timer)
    pendingSince = null
    if (!editor.isDestroyed) published.set(typedPlanOf(editor.state) ?? null)
  }
  // An input method's letters are not the user's words yet.
  const flushAfterComposition = (): void => {
    if (!editor.isDestroyed && editor.view.composing) timer = setTimeout(flushAfterComposition, PAUSE_MS)
    else {
      pacer.ran()
      flush()
    }
  }
  let latest = editor.state
  editor.on('transaction', ({ transaction }) => {
    const { state } = editor
    if (state.doc === latest.doc && shownPlanOf(state) === shownPlanOf(latest)) return
    latest = state
    pendingSince ??= performance.now()
    const isRemote = isChangeOrigin(transaction) && !isInOneUndo(editor)
    const waits = isRemote
      ? performance.now() - pendingSince < MAX_REMOTE_WAIT_MS
      : transaction.docChanged && (isTyping(editor, transaction) || isLong(editor.state.doc.childCount))
    clearTimeout(timer)
    if (waits && !isRemote) timer = setTimeout(flushAfterComposition, pacer.delay())
    else timer = setTimeout(flush, waits ? PAUSE_MS : 0)
  })
  return { get: published.get, subscribe: published.subscribe, flush }
}

const storeOf = memoizeWeak(createPlanStore)
const NO_STORE: PlanStore = { ...createObservable(null), flush: () => undefined }

export const planStoreOf = (editor: Editor | null): PlanStore =>
  editor === null ? NO_STORE : storeOf(editor)

/** Renders only when the selected value changes. `select` must return a primitive or a part of the state. */
export function usePlanSelector<T>(editor: Editor | null, select: (typed: TypedPlanState) => T): T | null {
  const { subscribe, get } = planStoreOf(editor)
  return useSyncExternalStore(subscribe, () => {
    const typed = get()
    return typed === null ? null : select(typed)
  })
}

const ignoreChanges = (): (() => void) => () => undefined

/** The whole typed plan. While `isPaused`, changes cause no render. */
export function useTypedPlan(editor: Editor | null, isPaused = false): TypedPlanState | null {
  const { subscribe, get } = planStoreOf(editor)
  return useSyncExternalStore(isPaused ? ignoreChanges : subscribe, get)
}
