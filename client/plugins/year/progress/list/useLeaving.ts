import { useLayoutEffect, useRef } from 'react'

const CONTROL = 'a, button, [role=menuitem], [role=tab]'
const LIST = '.progress-box, .progress-toolbar, .tracked-status'

/** Calls `onLeave` before a control outside the list acts, when the page is hidden, and when the list unmounts. */
export function useLeaving(onLeave: () => void): void {
  const latest = useRef(onLeave)
  useLayoutEffect(() => void (latest.current = onLeave))
  // A layout effect ends before the journal closes.
  useLayoutEffect(() => {
    const onClick = ({ target }: Event): void => {
      if (target instanceof Element && target.closest(CONTROL) && !target.closest(LIST)) latest.current()
    }
    // A phone may discard a hidden page without another event.
    const onHide = (): void => {
      if (document.hidden) latest.current()
    }
    document.addEventListener('click', onClick, true)
    document.addEventListener('visibilitychange', onHide)
    return () => {
      document.removeEventListener('click', onClick, true)
      document.removeEventListener('visibilitychange', onHide)
      latest.current()
    }
  }, [])
}
