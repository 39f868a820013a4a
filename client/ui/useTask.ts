import { useState } from 'react'

type TaskState<T> = { isRunning?: true; result?: T; error?: unknown }

/** Runs one asynchronous task at a time and keeps its result or error. */
export function useTask<T>(): TaskState<T> & { run: (task: () => Promise<T>) => void } {
  const [state, setState] = useState<TaskState<T>>({})
  const run = (task: () => Promise<T>): void => {
    if (state.isRunning) return
    setState({ isRunning: true })
    task().then(
      (result) => setState({ result }),
      (error: unknown) => setState({ error }),
    )
  }
  return { ...state, run }
}
