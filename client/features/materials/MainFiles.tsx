/** The plan itself: its Word file, its task table, and the other formats. */
import { Braces, CalendarDays, FileSpreadsheet, FileText, Globe, Hash, Printer, Table } from 'lucide-react'
import { useState, useSyncExternalStore } from 'react'
import {
  type DownloadRequest,
  ExportOptions,
  type ReportFormat,
  type SheetGrouping,
} from '#shared/documents/export/formats.ts'
import { MATERIAL_NAMES } from '#shared/documents/papers/materials.ts'
import { MASTHEAD_FIELDS, MAX_LETTERHEAD_LENGTH } from '#shared/plan/blocks/masthead.ts'
import { checkCodeOf } from '#shared/record/adoption/code.ts'
import { currentRound } from '#shared/record/adoption/rounds.ts'
import { mayWrite } from '#shared/record/permissions.ts'
import { isAdopted } from '#shared/record/visibility.ts'
import { frontOf } from '#shared/text/fromDoc.ts'
import { commonWords } from '../../i18n/common.ts'
import { useMessages } from '../../i18n/messages.ts'
import { isInAppBrowser } from '../../lib/saveAsFile.ts'
import type { PlanSession } from '../../sync/planSession.ts'
import { useRefused } from '../../sync/session/useRefused.ts'
import { useStage } from '../../sync/session/useStage.ts'
import { Button } from '../../ui/Button.tsx'
import { Checkbox, Field, RadioRow } from '../../ui/Field.tsx'
import { MenuItem } from '../../ui/Menu.tsx'
import type { DocReading } from '../../ui/useDocReading.ts'
import { usePlanRole } from '../../ui/usePlanRole.ts'
import { FilePlacementLine } from '../annex/PlacementLine.tsx'
import { exportWords } from '../export/messages.ts'
import { lastOptions } from '../export/planFile.ts'
import { usePrint } from '../export/print/usePrint.ts'
import { FileRow } from './FileRow.tsx'
import { materialWords } from './messages.ts'

const OTHER_FORMATS = [
  ['ics', CalendarDays],
  ['xlsx', FileSpreadsheet],
  ['csv', Table],
  ['json', Braces],
  ['md', Hash],
  ['html', Globe],
] as const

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

type Props = { session: PlanSession; reading: DocReading; onExport: (request: DownloadRequest) => void }

function WordRow({ session, reading, onExport }: Props) {
  const words = useMessages(exportWords)
  const names = useMessages(MATERIAL_NAMES)
  const { plan, journal } = session
  const { stage, round } = useStage(session)
  const role = usePlanRole(session)
  const isGone = useRefused(session) === 'not-found'
  const threads = useSyncExternalStore(journal.threads.subscribe, journal.threads.get)
  const print = usePrint(session)
  const [options, setOptions] = useState(() => lastOptions.get(plan) ?? {})
  const changeOptions = (changed: ExportOptions): void => {
    lastOptions.set(plan, changed)
    setOptions(changed)
  }
  // The adopted file is handed to others, so it never carries comments.
  const isDraft = !isAdopted(stage)
  const hint =
    round?.status === 'adopted' ? (
      <>
        {words.editions.adopted} <code>{checkCodeOf(round.fingerprint)}</code>
      </>
    ) : (
      words.editions[round?.status === 'void' ? 'void' : 'draft']
    )
  const printButton = (
    <Button variant="quiet" onClick={() => void print(ExportOptions.parse(options))}>
      <Printer size={16} aria-hidden />
      {words.print}
    </Button>
  )
  const download = (): void =>
    onExport({
      ...ExportOptions.parse(options),
      comments: isDraft && options.comments,
      internalComments: isDraft && options.internalComments,
      format: 'docx',
    })
  return (
    <FileRow icon={FileText} name={names.plan} hint={hint} action={printButton} onDownload={download}>
      {isInAppBrowser() && <p className="hint">{words.printInApp}</p>}
      <FilePlacementLine
        {...{ session, reading }}
        mayChange={!isGone && round === null && mayWrite(role, stage)}
      />
      {isDraft && threads.some(({ internal }) => !internal) && (
        <Checkbox
          label={words.comments}
          checked={options.comments ?? false}
          onChange={(comments) => changeOptions({ ...options, comments })}
        />
      )}
      {isDraft && threads.some(({ internal }) => internal) && (
        <Checkbox
          label={words.internalComments}
          checked={options.internalComments ?? false}
          onChange={(internalComments) => changeOptions({ ...options, internalComments })}
        />
      )}
      <LateMasthead session={session} options={options} onChange={changeOptions} />
    </FileRow>
  )
}

function TaskTableRow({ onExport }: Pick<Props, 'onExport'>) {
  const { tasks } = useMessages(exportWords)
  const { noted } = useMessages(commonWords)
  const { formats } = useMessages(materialWords)
  const names = useMessages(MATERIAL_NAMES)
  const [group, setGroup] = useState<SheetGrouping>('none')
  const download = (format: ReportFormat): void => onExport({ format, report: 'tasks', group })
  const menu = (['docx', 'html'] as const).map((format) => (
    <MenuItem key={format} onClick={() => download(format)}>
      {formats[format]}
    </MenuItem>
  ))
  return (
    <FileRow
      icon={FileSpreadsheet}
      name={names.tasks}
      hint={tasks.hint}
      menu={menu}
      onDownload={() => download('xlsx')}
    >
      <details>
        <summary>{noted(tasks.grouping, tasks.groupings[group])}</summary>
        <RadioRow label={tasks.grouping} options={tasks.groupings} value={group} onChange={setGroup} />
      </details>
    </FileRow>
  )
}

export function MainFiles(props: Props) {
  const { session, reading, onExport } = props
  const { round } = useStage(session)
  const words = useMessages(exportWords)
  return (
    <section className="materials-group">
      <h2 className="sr-only">{words.title}</h2>
      <ul className="list box divided">
        {/* A round changes what is printed, and which parts of the red head can be added. */}
        <WordRow key={round?.id} {...props} />
        {!reading.front.summary && <TaskTableRow onExport={onExport} />}
      </ul>
      <details>
        <summary>{words.more}</summary>
        <ul className="list box divided">
          {OTHER_FORMATS.map(([format, icon]) => (
            <FileRow
              key={format}
              icon={icon}
              name={`${words.formats[format]} (.${format})`}
              hint={words.hints[format]}
              onDownload={() => onExport({ format })}
            />
          ))}
        </ul>
      </details>
    </section>
  )
}
