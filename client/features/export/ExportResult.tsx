import { useSyncExternalStore } from 'react'
import { LOSS_MESSAGES } from '../../../shared/export/losses.ts'
import { exportWords } from './messages.ts'
import { useMessages } from '../../i18n/messages.ts'
import type { PlanSession } from '../../sync/planSession.ts'
import { ErrorNote } from '../../ui/ErrorNote.tsx'
import type { Finished } from './useExport.ts'

type Props = { result: Finished; session: PlanSession; onLink: () => void }

/** The exported file's name, what it omits, and the download link as a fallback. */
export function ExportResult({ result: { file, link, linkError }, session, onLink }: Props) {
  const words = useMessages(exportWords)
  const losses = useMessages(LOSS_MESSAGES)
  const { pendingPlaces } = useSyncExternalStore(session.facts.subscribe, session.facts.get)
  return (
    <div className="export-result">
      <strong>{words.done(file.name)}</strong>
      {file.losses.length > 0 && (
        <ul>
          {file.losses.map((loss) => (
            <li key={loss}>{losses[loss]}</li>
          ))}
        </ul>
      )}
      <ErrorNote error={linkError} />
      {link === undefined ? (
        <button type="button" className="plain" onClick={onLink}>
          {words.useLink}
        </button>
      ) : (
        <>
          {pendingPlaces > 0 && <p className="warning-note">{words.unsynced}</p>}
          <a className="primary" href={link}>
            {words.download}
          </a>
          <div className="field">
            <small>{words.linkHint}</small>
            <input readOnly aria-label={words.link} value={link} onFocus={(event) => event.target.select()} />
          </div>
        </>
      )}
    </div>
  )
}
