import { type ReactNode, useState } from 'react'
import { accessWords } from './messages/access.ts'
import { useMessages } from '../../i18n/messages.ts'
import { Field } from '../../ui/Field.tsx'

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
      <Field label={words.search} type="search" value={query} onChange={setQuery} />
      {matches.length === 0 && <p role="status">{words.noMatch}</p>}
    </>
  )
  return { matches, searchField }
}
