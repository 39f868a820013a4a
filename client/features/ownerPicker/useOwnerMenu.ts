import type { Extension } from '@tiptap/core'
import { useEffect, useState } from 'react'
import { type MemberSource, ownerMenu } from '../../editor/owners/ownerMenu.ts'
import { createObservable } from '../../lib/observable.ts'
import type { Journal } from '../../sync/record/journal.ts'
import { useMemberNames } from '../../ui/useNames.ts'
import { mentionQuery } from '../comments/mentions.ts'

type Search = (names: readonly string[], query: string) => string[]

const MAX_OPTIONS = 8

const bySubstring: Search = (names, query) =>
  [...new Set(names)].filter((name) => name.toLowerCase().includes(query.toLowerCase()))

/** The pinyin dictionary is large, so it loads with the first `@`. */
function memberSource(
  onFirstUse: () => void,
): MemberSource & { setNames: (names: readonly string[]) => void } {
  const known = createObservable<{ names: readonly string[]; search: Search }>({
    names: [],
    search: bySubstring,
  })
  let isUsed = false
  return {
    subscribe: known.subscribe,
    setNames: (names) => known.set({ ...known.get(), names }),
    find: (text) => {
      const mention = mentionQuery(text, text.length)
      if (mention === null) return null
      if (!isUsed) {
        isUsed = true
        onFirstUse()
        import('../comments/searchNames.ts').then(
          ({ searchNames }) => known.set({ ...known.get(), search: searchNames }),
          (cause: unknown) => console.warn('names:', cause),
        )
      }
      const { names, search } = known.get()
      return { start: mention.start, names: search(names, mention.query).slice(0, MAX_OPTIONS) }
    },
  }
}

/** The editor's `@` menu, with the members that this device knows. It keeps its identity. */
export function useOwnerMenu(journal: Journal): Extension {
  const [isUsed, setUsed] = useState(false)
  const [source] = useState(() => memberSource(() => setUsed(true)))
  const [extension] = useState(() => ownerMenu(source))
  const names = useMemberNames(journal, isUsed)
  useEffect(() => source.setNames(names), [source, names])
  return extension
}
