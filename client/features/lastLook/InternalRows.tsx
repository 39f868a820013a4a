import type { BlockId, EventId } from '#shared/plan/ids.ts'
import { quoteOf, suggestedText, type Thread } from '#shared/record/threads.ts'
import { useMessages } from '../../i18n/messages.ts'
import { lastLookWords } from './messages.ts'
import { excerpt, Row } from './Row.tsx'

const MAX_ROWS = 5

type Props = {
  threads: readonly Thread[]
  onGo: (block: BlockId, thread: EventId) => void
  onList: () => void
}

/** The open internal threads: their number, and a row for each of the first. */
export function InternalRows({ threads, onGo, onList }: Props) {
  const words = useMessages(lastLookWords)
  if (threads.length === 0) return null
  return (
    <>
      <Row tone="warn" action={{ name: words.show, run: onList }}>
        {words.internal(threads.length)}
      </Row>
      {threads.slice(0, MAX_ROWS).map((thread) => {
        const { id, anchor, text } = thread
        const said = text || suggestedText(thread)?.after || ''
        return (
          anchor !== null && (
            <Row key={id} tone="warn" action={{ name: words.show, run: () => onGo(anchor.block, id) }}>
              {words.internalOn(excerpt(quoteOf(thread)), excerpt(said))}
            </Row>
          )
        )
      })}
    </>
  )
}
