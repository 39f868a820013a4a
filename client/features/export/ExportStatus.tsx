import { useSyncExternalStore } from 'react'
import { LOSS_MESSAGES } from '#shared/documents/export/losses.ts'
import { exportWords } from './messages.ts'
import { useMessages } from '../../i18n/messages.ts'
import type { PlanSession } from '../../sync/planSession.ts'
import { ErrorNote } from '../../ui/ErrorNote.tsx'
import { Button } from '../../ui/Button.tsx'
import { MAX_EXPORT_ROWS } from '#shared/plan/limits.ts'
import { commonWords } from '../../i18n/common.ts'
import type { Exporter, Finished } from './useExport.ts'
import './export.css'

type Saved = Pick<Finished, 'link' | 'linkError'> & { file: Pick<Finished['file'], 'name' | 'losses'> }
type Props = { result: Saved; session: PlanSession; onLink: () => void }

/** The exported file's name, what it omits, and the download link as a fallback. */
export function ExportResult({ result: { file, link, linkError }, session, onLink }: Props) {
  const words = useMessages(exportWords)
  const losses = useMessages(LOSS_MESSAGES)
  const { pendingPlaces } = useSyncExternalStore(session.facts.subscribe, session.facts.get)
  return (
    <div className="note tone-neutral stack gap-2 export-result">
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
        <Button onClick={onLink}>{words.useLink}</Button>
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

type ExportStatusProps = { exporter: Exporter; session: PlanSession }

/** The progress or outcome of an export. Put it in a live region. */
export function ExportStatus({ exporter: { state, requestLink }, session }: ExportStatusProps) {
  const words = useMessages(exportWords)
  const common = useMessages(commonWords)
  if (state.kind === 'working') return <p>{words.working}</p>
  if (state.kind === 'offline') return <p className="error-note">{common.needsNetwork}</p>
  if (state.kind === 'too-many-rows')
    return <p className="error-note">{words.tooManyRows(MAX_EXPORT_ROWS)}</p>
  if (state.kind === 'failed') return <p className="error-note">{words.failed}</p>
  return (
    state.kind === 'finished' && (
      <ExportResult result={state} session={session} onLink={() => void requestLink(state)} />
    )
  )
}
