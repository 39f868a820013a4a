import { type ReactNode, useState } from 'react'
import { accessWords } from './messages/access.ts'
import { useMessages } from '../../i18n/messages.ts'

const MIN_SEARCHABLE = 12

/** Filters people by name. A short list gets no search field. */
export function useNameSearch<T extends { name: string }>(
  people: readonly T[],
): { matches: T[]; searchField: ReactNode } {
  const words = useMessages(accessWords)
  const [query, setQuery] = useState('')
  const matches = people.filter(({ name }) => name.toLowerCase().includes(query.trim().toLowerCase()))
  const searchField = (people.length >= MIN_SEARCHABLE || query !== '') && (
    <>
      <label className="field">
        <span>{words.search}</span>
        <input type="search" value={query} onChange={(event) => setQuery(event.target.value)} />
      </label>
      {matches.length === 0 && <p role="status">{words.noMatch}</p>}
    </>
  )
  return { matches, searchField }
}
