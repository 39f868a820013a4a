import {
  Braces,
  CalendarDays,
  FileSpreadsheet,
  FileText,
  Globe,
  Hash,
  type LucideIcon,
  Printer,
  Table,
} from 'lucide-react'
import { type ReactNode, useEffect, useRef, useState, useSyncExternalStore } from 'react'
import {
  type DownloadRequest,
  type ExportFormat,
  ExportOptions,
  MAX_YEAR,
  MIN_YEAR,
} from '#shared/documents/export/formats.ts'
import { MASTHEAD_FIELDS, MAX_LETTERHEAD_LENGTH } from '#shared/plan/masthead.ts'
import type { Grouping } from '#shared/reading/table/groups.ts'
import { currentRound } from '#shared/record/adoption/rounds.ts'
import { isAdopted } from '#shared/record/visibility.ts'
import { frontOf } from '#shared/text/fromDoc.ts'
import { frozenSource } from './frozenCopy.ts'
import { exportWords } from './messages.ts'
import { useMessages } from '../../i18n/messages.ts'
import { printPlan } from './print/printPlan.ts'
import type { Journal } from '../../sync/record/journal.ts'
import type { PlanSession } from '../../sync/planSession.ts'
import { isInAppBrowser } from '../../lib/saveAsFile.ts'
import { lastOptions } from './planFile.ts'
import { useExport } from './useExport.ts'
import { Dialog } from '../../ui/Dialog.tsx'
import { Checkbox, Field, RadioRow } from '../../ui/Field.tsx'
import { Button } from '../../ui/Button.tsx'
import { planYear } from '../../lib/planYear.ts'
import { ExportStatus } from './ExportStatus.tsx'
import './export.css'

function YearForm({ onSubmit }: { onSubmit: (year: number) => void }) {
  const words = useMessages(exportWords)
  const [year, setYear] = useState(() => String(planYear(new Date())))
  return (
    <form
      className="note tone-neutral stack gap-2"
      onSubmit={(event) => {
        event.preventDefault()
        onSubmit(Number(year))
      }}
    >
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
    </form>
  )
}

type OptionsProps = {
  session: PlanSession
  options: ExportOptions
  onChange: (options: ExportOptions) => void
}

/**
 * The red head is typed on the sheet. Once that is frozen, what it lacks can be added to the file: a 文号 is often given
 * after the vote. A field that is set stays in view, so that it never applies unseen.
 */
function LateMasthead({ session: { doc, journal }, options, onChange }: OptionsProps) {
  const words = useMessages(exportWords)
  const isFrozen = currentRound(journal.state.get().rounds) !== null
  const [fields] = useState(() =>
    MASTHEAD_FIELDS.filter((name) => options[name] || (isFrozen && !frontOf(doc)[name])),
  )
  const [startsOpen] = useState(() => fields.some((name) => options[name]))
  if (fields.length === 0) return null
  return (
    <details open={startsOpen}>
      <summary>{words.headOptions}</summary>
      {fields.map((name) => (
        <Field
          key={name}
          label={words[name]}
          value={options[name] ?? ''}
          maxLength={MAX_LETTERHEAD_LENGTH}
          placeholder={words[`${name}Example`]}
          onChange={(text) => onChange({ ...options, [name]: text || undefined })}
        />
      ))}
    </details>
  )
}

type ChoiceProps = { icon: LucideIcon; name: string; hint: string; onClick: () => void }

function Choice({ icon: Icon, name, hint, onClick }: ChoiceProps) {
  return (
    <button type="button" className="export-choice" onClick={onClick}>
      <Icon size={24} aria-hidden />
      <strong>{name}</strong>
      <small className="soft">{hint}</small>
    </button>
  )
}

function TaskTableChoices({ onExport }: { onExport: (request: DownloadRequest) => void }) {
  const { tasks } = useMessages(exportWords)
  const [group, setGroup] = useState<Grouping>('month')
  return (
    <details>
      <summary>{tasks.name}</summary>
      <div className="stack gap-2">
        <p className="hint">{tasks.hint}</p>
        <RadioRow label={tasks.grouping} options={tasks.groupings} value={group} onChange={setGroup} />
        <div className="row">
          {(['xlsx', 'docx'] as const).map((format) => (
            <Button key={format} onClick={() => onExport({ format, report: 'tasks', group })}>
              {tasks.name} (.{format})
            </Button>
          ))}
        </div>
      </div>
    </details>
  )
}

type Props = {
  session: PlanSession
  journal: Journal
  onClose: () => void
  /** The plan's own settings for its paper. */
  children?: ReactNode
}

export default function ExportDialog({ session, journal, onClose, children }: Props) {
  const words = useMessages(exportWords)

  const exporter = useExport(session, journal)
  const { state, start } = exporter
  const [options, setOptions] = useState(() => lastOptions.get(session.plan) ?? {})
  // The adopted file is handed to others, so it never carries comments.
  const isDraft = !isAdopted(journal.state.get().stage)
  const threads = useSyncExternalStore(journal.threads.subscribe, journal.threads.get)
  const status = useRef<HTMLDivElement>(null)
  useEffect(() => {
    if (state.kind !== 'idle') status.current?.scrollIntoView({ block: 'nearest' })
  }, [state])

  const changeOptions = (changed: ExportOptions): void => {
    lastOptions.set(session.plan, changed)
    setOptions(changed)
  }
  const choice = (format: ExportFormat, icon: LucideIcon) => (
    <Choice
      icon={icon}
      name={`${words.formats[format]} (.${format})`}
      hint={words.hints[format]}
      onClick={() =>
        void start({
          ...ExportOptions.parse(options),
          comments: isDraft && options.comments,
          indent: true,
          total: true,
          asWritten: true,
          format,
        })
      }
    />
  )
  return (
    <Dialog help="export" className="export" title={words.title} onClose={onClose}>
      {choice('docx', FileText)}
      <Choice
        icon={Printer}
        name={words.print}
        hint={isInAppBrowser() ? words.printInApp : words.printHint}
        onClick={() => printPlan(session.doc, ExportOptions.parse(options), frozenSource(session))}
      />
      {choice('xlsx', FileSpreadsheet)}
      {choice('ics', CalendarDays)}
      {choice('json', Braces)}
      {children}
      {isDraft && threads.length > 0 && (
        <Checkbox
          label={threads.some(({ internal }) => internal) ? words.internalComments : words.comments}
          checked={options.comments ?? false}
          onChange={(comments) => changeOptions({ ...options, comments })}
        />
      )}
      {isDraft && <p className="hint">{words.recoverable}</p>}
      <LateMasthead session={session} options={options} onChange={changeOptions} />
      <TaskTableChoices onExport={(request) => void start(request)} />
      <details>
        <summary>{words.more}</summary>
        {choice('csv', Table)}
        {choice('md', Hash)}
        {choice('html', Globe)}
      </details>
      <div ref={status} role="status">
        <ExportStatus exporter={exporter} session={session} />
        {state.kind === 'year-required' && (
          <YearForm onSubmit={(year) => void start({ format: 'ics', year })} />
        )}
      </div>
    </Dialog>
  )
}
