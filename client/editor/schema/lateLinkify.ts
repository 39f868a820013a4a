/** Stands for linkifyjs in the built link extension (server/build/trimPackages.ts), and finds no link until it has loaded. */
import type * as linkify from 'linkifyjs'

type Linkify = Pick<typeof linkify, 'find' | 'tokenize'>

let loaded: Linkify | undefined

export const setLinkify = (library: Linkify): void => void (loaded = library)

export const find: Linkify['find'] = (...input) => loaded?.find(...input) ?? []
export const tokenize = (text: string): linkify.MultiToken[] => loaded?.tokenize(text) ?? []
/** For custom protocols, of which the editor has none. */
export const registerCustomProtocol = (): void => undefined
export const reset = (): void => undefined
