import { useState } from 'react'
import { commonWords } from '../i18n/common.ts'
import { useMessages } from '../i18n/messages.ts'
import { Button } from './Button.tsx'

const PAGE_SIZE = 100

/** The first items of a long list, and a button that shows more. */
export function usePaged<Item>(items: readonly Item[], pageSize = PAGE_SIZE) {
  const words = useMessages(commonWords)
  const [limit, setLimit] = useState(pageSize)
  const moreButton = items.length > limit && (
    <Button onClick={() => setLimit(limit + pageSize)}>{words.showMore}</Button>
  )
  return { shown: items.slice(0, limit), moreButton }
}
