import type * as Y from 'yjs'

/**
 * Calls `read` at most once in `ms` while a document changes, or with `debounce` once its edits have paused that long.
 * Reading a long plan at each key would slow the page. Returns the function that stops watching.
 */
export function watchDoc(
  doc: Y.Doc,
  ms: number,
  read: () => void,
  mode: 'throttle' | 'debounce' = 'throttle',
): () => void {
  let timer: ReturnType<typeof setTimeout> | undefined
  const schedule = (): void => {
    if (timer !== undefined && mode === 'throttle') return
    clearTimeout(timer)
    timer = setTimeout(() => {
      timer = undefined
      read()
    }, ms)
  }
  doc.on('update', schedule)
  return () => {
    doc.off('update', schedule)
    clearTimeout(timer)
  }
}
