import { createContext, useContext } from 'react'

/** Callback that switches the app to the signed-out page. */
export const SignedOutContext = createContext<() => void>(() => undefined)

export const useOnSignedOut = (): (() => void) => useContext(SignedOutContext)
