import type { TextReview } from '#shared/documents/lastLook/lastLook.ts'
import { FINDING_TITLES } from '#shared/plan/checkWords.ts'
import type { BlockId } from '#shared/plan/ids.ts'
import { proofMessage } from '#shared/reading/proofreading/words.ts'
import { useLanguage } from '../../i18n/language.ts'
import { useMessages } from '../../i18n/messages.ts'
import { lastLookWords } from './messages.ts'
import { excerpt, Row } from './Row.tsx'

type Props = { facts: TextReview['facts']; onGo: (block: BlockId) => void }

/** A row for each fault that proofreading found, and one for each other kind of doubtful fact. */
export function FactRows({ facts, onGo }: Props) {
  const words = useMessages(lastLookWords)
  const language = useLanguage()
  const groups = Map.groupBy(facts, (fact) => ('places' in fact ? fact.key : fact.kind))
  return [...groups].map(([key, [first, ...rest]]) => {
    if (first === undefined) return null
    // 检查 asks once about a block's doubts.
    const count =
      first.kind === 'doubt' ? new Set([first, ...rest].map(({ block }) => block)).size : rest.length + 1
    const message =
      'places' in first
        ? proofMessage(first, language)
        : words.quoting(FINDING_TITLES[language][first.kind](count), excerpt(first.quote))
    return (
      <Row key={key} tone="warn" action={{ name: words.verify, run: () => onGo(first.block) }}>
        {message}
      </Row>
    )
  })
}
