import { Search } from 'lucide-react'
import { useEffect, useState } from 'react'
import { MAX_QUERY_LENGTH } from '#shared/record/search/hits.ts'
import { useMessages } from '../../i18n/messages.ts'
import { searchWords } from './messages.ts'
import './search.css'

const DEBOUNCE_MS = 250

/** The query is kept in the history entry, so Back returns to the results. */
export function savedQuery(): string {
  const { search } = (history.state ?? {}) as { search?: unknown }
  return typeof search === 'string' ? search : ''
}

export function SearchBox({ onSearch }: { onSearch: (query: string) => void }) {
  const words = useMessages(searchWords)
  const [text, setText] = useState(savedQuery)
  const [isComposing, setComposing] = useState(false)
  useEffect(() => {
    const search = text.trim()
    if (isComposing || search === savedQuery()) return undefined
    const timer = setTimeout(() => {
      history.replaceState({ search }, '')
      onSearch(search)
    }, DEBOUNCE_MS)
    return () => clearTimeout(timer)
  }, [text, isComposing, onSearch])
  return (
    <div role="search" className="search-box">
      <Search size={18} aria-hidden />
      <input
        type="search"
        value={text}
        maxLength={MAX_QUERY_LENGTH}
        aria-label={words.label}
        placeholder={words.label}
        onChange={(event) => setText(event.target.value)}
        onCompositionStart={() => setComposing(true)}
        onCompositionEnd={() => setComposing(false)}
      />
    </div>
  )
}
