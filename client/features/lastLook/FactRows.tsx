import type { TextReview } from '#shared/documents/lastLook/lastLook.ts'
import { FINDING_TITLES } from '#shared/plan/check/checkWords.ts'
import type { BlockId } from '#shared/plan/ids.ts'
import { proofMessage } from '#shared/reading/proofreading/words.ts'
import { useLanguage } from '../../i18n/language.ts'
import { useMessages } from '../../i18n/messages.ts'
import { lastLookWords } from './messages.ts'
import { lastLookExcerpt, LastLookRow } from './LastLookRow.tsx'

type Props = { facts: TextReview['facts']; onGo: (block: BlockId) => void }

/** One line for each kind of doubtful fact. */
export function FactRows({ facts, onGo }: Props) {
  const words = useMessages(lastLookWords)
  const language = useLanguage()
  const groups = Map.groupBy(facts, ({ kind }) => kind)
  return [...groups].map(([key, [first, ...rest]]) => {
    if (first === undefined) return null
    const message =
      'places' in first
        ? proofMessage(first, language)
        : words.quoting(FINDING_TITLES[language][first.kind](rest.length + 1), lastLookExcerpt(first.quote))
    return (
      <LastLookRow
        key={key}
        tone="warn"
        more={'places' in first ? rest.length : 0}
        action={{ name: words.verify, run: () => onGo(first.block) }}
      >
        {message}
      </LastLookRow>
    )
  })
}
