import type { ReactNode } from 'react'
import { describeLoss, RECOVERY_WORDS } from '#shared/wire/recoveryWords.ts'
import type { TitledLoss } from '#shared/wire/routes/recovery.ts'
import { useMessages } from '../../i18n/messages.ts'
import './recovery.css'

/** What a recovery does not bring back. */
export function Losses({ losses }: { losses: readonly TitledLoss[] }): ReactNode {
  const words = useMessages(RECOVERY_WORDS)
  return (
    <>
      <p className="soft">{words.missing}</p>
      {losses.length > 0 && (
        <ul className="recovery-list">
          {losses.map((loss) => (
            <li key={`${loss.plan} ${loss.kind}`}>{describeLoss(loss, words)}</li>
          ))}
        </ul>
      )}
    </>
  )
}
