import { useState, useSyncExternalStore } from 'react'
import { YearRequiredError } from '#shared/documents/export/exportPlan.ts'
import { MAX_YEAR, MIN_YEAR } from '#shared/documents/export/formats.ts'
import { LOSS_MESSAGES } from '#shared/documents/export/losses.ts'
import { TooManyRowsError } from '#shared/documents/export/rowLimit.ts'
import { MATERIAL_NAMES, materialName } from '#shared/documents/papers/materials.ts'
import { MAX_EXPORT_ROWS } from '#shared/plan/validation/limits.ts'
import { ResponseError, NetworkError } from '../../api/errors.ts'
import { commonWords } from '../../i18n/common.ts'
import { useMessages } from '../../i18n/messages.ts'
import { planYear } from '../../lib/planYear.ts'
import type { PlanSession } from '../../sync/planSession.ts'
import { Button } from '../../ui/Button.tsx'
import { ErrorNote } from '../../ui/ErrorNote.tsx'
import { Field } from '../../ui/Field.tsx'
import { Form } from '../../ui/Form.tsx'
import { exportWords } from '../export/messages.ts'
import { materialWords } from './messages.ts'
import type { Materials, Saved } from './useMaterials.ts'

function YearForm({ onSubmit }: { onSubmit: (year: number) => void }) {
  const words = useMessages(exportWords)
  const [year, setYear] = useState(() => String(planYear(new Date())))
  return (
    <Form className="note tone-neutral stack gap-2" onSubmit={() => onSubmit(Number(year))}>
      <Field
        label={words.year}
        autoFocus
        required
        type="number"
        min={MIN_YEAR}
        max={MAX_YEAR}
        value={year}
        onChange={setYear}
      />
      <Button type="submit" variant="primary">
        {words.exportCalendar}
      </Button>
    </Form>
  )
}

type Props = { result: Saved; session: PlanSession; onLink: () => void }

/** The exported file's name, what it omits, and the download link as a fallback. */
function ExportResult({ result: { file, link, linkError }, session, onLink }: Props) {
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
      ) : pendingPlaces > 0 ? (
        // The server writes the link's file, and would leave these changes out.
        <p>{words.unsynced}</p>
      ) : (
        <>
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

function Failure({ error, onYear }: { error: unknown; onYear: (year: number) => void }) {
  const words = useMessages(exportWords)
  const { needsNetwork } = useMessages(commonWords)
  if (error instanceof YearRequiredError) return <YearForm onSubmit={onYear} />
  if (error instanceof ResponseError) return <ErrorNote error={error} />
  if (error instanceof TooManyRowsError)
    return <p className="error-note">{words.tooManyRows(MAX_EXPORT_ROWS)}</p>
  return <p className="error-note">{error instanceof NetworkError ? needsNetwork : words.failed}</p>
}

/** The progress or outcome of the latest download. */
export function DownloadStatus({ session, files }: { session: PlanSession; files: Materials }) {
  const words = useMessages(materialWords)
  const names = useMessages(MATERIAL_NAMES)
  const { state, task, photo, exportAs, requestLink } = files
  const saved = task.result
  const missing = saved?.file.missing?.map((material) => materialName(material, state, names)) ?? []
  return (
    <div className="materials-status" role="status">
      {task.isRunning && (
        <p className="note tone-neutral">{photo ? words.addingPhotos(...photo) : words.working}</p>
      )}
      {missing.length > 0 && <p className="warning-note">{words.missing(missing)}</p>}
      {saved && <ExportResult result={saved} session={session} onLink={() => requestLink(saved)} />}
      {task.error !== undefined && (
        <Failure error={task.error} onYear={(year) => exportAs({ format: 'ics', year })} />
      )}
    </div>
  )
}
