import { Info } from 'lucide-react'
import { useState } from 'react'
import { currentRound } from '#shared/record/adoption/rounds.ts'
import type { Standing } from '#shared/record/standing.ts'
import { RoundHistory } from '../../features/adoption/ballot/RoundHistory.tsx'
import { ballotWords } from '../../features/adoption/messages/ballot.ts'
import { statusLine } from '../../features/stage/describe.ts'
import { stageWords } from '../../features/stage/messages.ts'
import { commonWords } from '../../i18n/common.ts'
import { useLanguage } from '../../i18n/language.ts'
import type { PlanSession } from '../../sync/planSession.ts'
import { useRecord } from '../../sync/record/useRecord.ts'
import { Button } from '../../ui/Button.tsx'
import { Popover } from '../../ui/Popover.tsx'

/** The stage bar's line of status. Once there has been a vote, it opens the details. */
export function StageStatus({ session, standing }: { session: PlanSession; standing: Standing }) {
  const language = useLanguage()
  const words = stageWords[language]
  const rounds = useRecord(session.journal, 'rounds').state
  const reopenings = useRecord(session.journal, 'reopenings').state
  const [anchor, setAnchor] = useState<Element | null>(null)
  const round = currentRound(rounds)
  const status = statusLine(standing, language)
  const isUnsent = round !== null && (round.end ?? round).at === null
  const line = isUnsent ? commonWords[language].noted(status, ballotWords[language].unsent) : status
  if (rounds.length === 0) return <span className="truncate">{line}</span>
  return (
    <>
      <Button
        variant="quiet"
        title={words.details}
        aria-haspopup="dialog"
        aria-expanded={anchor !== null}
        onClick={(event) => setAnchor(event.currentTarget)}
      >
        <span className="truncate">{line}</span>
        <Info size={14} aria-hidden />
      </Button>
      {anchor && (
        <Popover
          className="stage-details"
          aria-label={words.details}
          anchor={anchor}
          sheet
          onClose={() => setAnchor(null)}
        >
          <RoundHistory rounds={rounds} reopenings={reopenings} />
        </Popover>
      )}
    </>
  )
}
