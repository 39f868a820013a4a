import type * as Y from 'yjs'
import type { Disagreement } from '#shared/documents/lastLook/disagreements.ts'
import type { BlockId, EventId } from '#shared/plan/ids.ts'
import { REPORT_WORDS } from '#shared/record/consultation/words.ts'
import { suggestedText } from '#shared/record/threads.ts'
import { anchorResolver } from '#shared/text/anchorResolver.ts'
import { passagesOfDoc } from '#shared/text/passages.ts'
import { disagreementWords } from '../../i18n/disagreements.ts'
import { useMessages } from '../../i18n/messages.ts'
import { lastLookWords } from './messages.ts'
import { lastLookExcerpt, LastLookRow } from './LastLookRow.tsx'

type Props = {
  doc: Y.Doc
  disagreements: readonly Disagreement[]
  onGo: (block: BlockId, thread: EventId) => void
  onPanel: (panel: 'comments') => void
}

/** The first suggestion whose answer disagrees with the text. */
export function DisagreementRow({ doc, disagreements, onGo, onPanel }: Props) {
  const words = useMessages(lastLookWords)
  const disagrees = useMessages(disagreementWords)
  const report = useMessages(REPORT_WORDS)
  const [first] = disagreements
  if (first === undefined) return null
  const { thread, decision, text } = first
  const { before = '', after = '' } = suggestedText(thread) ?? {}
  const run = (): void => {
    const place = thread.anchor && anchorResolver(doc, passagesOfDoc(doc))(thread.anchor)
    if (place && place.kind !== 'orphan') onGo(place.block, thread.id)
    else onPanel('comments')
  }
  return (
    <LastLookRow tone="warn" more={disagreements.length - 1} action={{ name: words.edit, run }}>
      {words.suggested(lastLookExcerpt(before), lastLookExcerpt(after)) +
        disagrees[text](report.decisions[decision])}
    </LastLookRow>
  )
}
