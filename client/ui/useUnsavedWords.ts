import { useEffect, useRef } from 'react'

/** Its detail is what was typed into a form that closed unsaved. An app note shows it. */
export const UNSAVED_EVENT = 'gongni-unsaved'

/**
 * Reports `text` if the form unmounts, as when the plan is frozen or the author leaves the tab. Call the returned
 * function with true when she cancels, or with a save that tells whether it succeeded.
 */
export function useUnsavedWords(text: string): (isSettled: true | Promise<boolean>) => void {
  const latest = useRef(text)
  const outcome = useRef<boolean | Promise<boolean>>(false)
  useEffect(() => {
    latest.current = text
  })
  useEffect(() => {
    const report = async (): Promise<void> => {
      const isSettled = await Promise.resolve(outcome.current).catch(() => false)
      if (!isSettled && latest.current !== '')
        dispatchEvent(new CustomEvent(UNSAVED_EVENT, { detail: latest.current }))
    }
    return () => void report()
  }, [])
  return (isSettled) => {
    outcome.current = isSettled
  }
}
