import type { ReactNode } from 'react'
import { navigate } from '../lib/router.ts'

/** A link to another page of the app. With a modifier key, the browser opens it as usual. */
export function PageLink({
  to,
  className,
  children,
}: {
  to: string
  className?: string
  children: ReactNode
}) {
  return (
    <a
      href={to}
      className={className}
      onClick={(event) => {
        if (event.ctrlKey || event.metaKey || event.shiftKey) return
        event.preventDefault()
        navigate(to)
      }}
    >
      {children}
    </a>
  )
}
