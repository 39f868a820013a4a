import { useState } from 'react'

type TaskState<T> = { isRunning: boolean; result?: T; error?: unknown }

export type AsyncTask<T> = TaskState<T> & {
  run: (task: () => Promise<T>) => void
  clearError: () => void
}

/** The pending state, result and error of an action. Unless `concurrent`, `run` is ignored while one is pending. */
export function useTask<T>({ concurrent = false } = {}): AsyncTask<T> {
  const [state, setState] = useState<TaskState<T>>({ isRunning: false })
  const run = (task: () => Promise<T>): void => {
    if (state.isRunning && !concurrent) return
    setState({ isRunning: true })
    task().then(
      // Keeps the error of a concurrent run.
      (result) => setState(({ error }) => ({ isRunning: false, result, error })),
      (error: unknown) => setState({ isRunning: false, error }),
    )
  }
  const clearError = (): void =>
    setState((now) => (now.error === undefined ? now : { ...now, error: undefined }))
  return { ...state, run, clearError }
}
