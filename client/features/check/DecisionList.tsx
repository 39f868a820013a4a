import { useState } from 'react'
import { useRoute } from 'wouter'
import type { Decision } from '#shared/reading/table/decisions.ts'
import { useMessages } from '../../i18n/messages.ts'
import { usePlanLang } from '../../ui/planLang.ts'
import { usePaged } from '../../ui/usePaged.tsx'
import { decisionWords } from './decisionMessages.ts'

type Props = { decisions: readonly Decision[]; onGo: (decision: Decision) => void }

/** A longer list starts collapsed, so that the other findings stay in view. */
const MAX_EXPANDED = 8

/** The task table's open questions. Each leads to the place where it is answered. */
export function DecisionList({ decisions, onGo }: Props) {
  const words = useMessages(decisionWords)
  const lang = usePlanLang()
  const { shown, moreButton } = usePaged(decisions)
  // Beside the table it would repeat the rows' questions. A list that led there stays open for the next one.
  const [isTableShown] = useRoute('/plan/:id/table')
  const [startsClosed] = useState(isTableShown)
  if (decisions.length === 0) return null
  return (
    <details className="check-group" open={!startsClosed && decisions.length <= MAX_EXPANDED}>
      <summary>{words.inTable(decisions.length)}</summary>
      <ul className="list check-list">
        {shown.map((decision, index) => (
          <li key={`${decision.block} ${index}`}>
            <button type="button" className="check-place" onClick={() => onGo(decision)}>
              <span lang={lang}>{decision.quote}</span>{' '}
              <small className="text-warn">{words.asks[decision.kind]}</small>
            </button>
          </li>
        ))}
      </ul>
      {moreButton}
    </details>
  )
}
