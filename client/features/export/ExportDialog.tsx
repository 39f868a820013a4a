import { Dialog } from '@base-ui/react/dialog'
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
import { useEffect, useRef, useState } from 'react'
import { type ExportFormat, ExportOptions } from '../../../shared/export/formats.ts'
import { frozenSource } from './frozenCopy.ts'
import { commonWords } from '../../i18n/common.ts'
import { exportWords } from './messages.ts'
import { useMessages } from '../../i18n/messages.ts'
import { printPlan } from './print/printPlan.ts'
import type { Journal } from '../../sync/record/journal.ts'
import type { PlanSession } from '../../sync/planSession.ts'
import { DocumentOptions } from './DocumentOptions.tsx'
import { ExportResult } from './ExportResult.tsx'
import { isInAppBrowser } from '../../lib/saveAsFile.ts'
import { lastOptions, useExport } from './useExport.ts'
import { YearForm } from './YearForm.tsx'
import { DialogFooter } from '../../ui/DialogFooter.tsx'
import './export.css'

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

type Props = { session: PlanSession; journal: Journal; onClose: () => void }

export default function ExportDialog({ session, journal, onClose }: Props) {
  const words = useMessages(exportWords)
  const common = useMessages(commonWords)
  const { state, start, requestLink } = useExport(session, journal)
  const [options, setOptions] = useState(() => lastOptions.get(session.plan) ?? {})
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
      onClick={() => void start({ ...ExportOptions.parse(options), format })}
    />
  )
  return (
    <Dialog.Root open onOpenChange={(open) => !open && onClose()}>
      <Dialog.Portal>
        <Dialog.Backdrop className="dialog-backdrop" />
        <Dialog.Popup className="dialog export">
          <Dialog.Title>{words.title}</Dialog.Title>
          {choice('docx', FileText)}
          <Choice
            icon={Printer}
            name={words.print}
            hint={isInAppBrowser() ? words.printInApp : words.printHint}
            onClick={() => printPlan(session.doc, ExportOptions.parse(options), frozenSource(session))}
          />
          <DocumentOptions options={options} onChange={changeOptions} />
          {choice('xlsx', FileSpreadsheet)}
          {choice('ics', CalendarDays)}
          <details>
            <summary>{words.more}</summary>
            {choice('csv', Table)}
            {choice('md', Hash)}
            {choice('html', Globe)}
            {choice('json', Braces)}
          </details>
          <div ref={status} role="status">
            {state.kind === 'working' && <p>{words.working}</p>}
            {state.kind === 'offline' && <p className="error-note">{common.needsNetwork}</p>}
            {state.kind === 'failed' && <p className="error-note">{words.failed}</p>}
            {state.kind === 'year-required' && (
              <YearForm onSubmit={(year) => void start({ format: 'ics', year })} />
            )}
            {state.kind === 'finished' && (
              <ExportResult result={state} session={session} onLink={() => void requestLink(state)} />
            )}
          </div>
          <DialogFooter />
        </Dialog.Popup>
      </Dialog.Portal>
    </Dialog.Root>
  )
}
