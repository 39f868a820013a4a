import { createContext, useContext } from 'react'
import type { Me } from '#shared/wire/api.ts'

/** The signed-in user. A page that learns of a newer role provides it again. */
export const MeContext = createContext<Me | null>(null)

export function useMe(): Me {
  const me = useContext(MeContext)
  if (me === null) throw new Error('useMe was called outside a signed-in route')
  return me
}
