import { useState } from 'react'
import { MATERIAL_GROUPS, type MaterialsState } from '#shared/documents/papers/materials.ts'
import { formatDate } from '#shared/plan/calendar/formatDate.ts'
import { meetingName } from '#shared/record/adoption/bodies.ts'
import { meetingOf, wasOnline } from '#shared/record/meeting.ts'
import { mayWrite } from '#shared/record/permissions.ts'
import { isAdopted } from '#shared/record/visibility.ts'
import { browserEnglish, useLanguage } from '../../i18n/language.ts'
import { useMessages } from '../../i18n/messages.ts'
import type { PlanSession } from '../../sync/planSession.ts'
import { useStage } from '../../sync/session/useStage.ts'
import { Button } from '../../ui/Button.tsx'
import { FilesContext } from '../../ui/files/filesContext.ts'
import { HelpLink } from '../../ui/HelpLink.tsx'
import { lazyDialog } from '../../ui/lazyDialog.tsx'
import { type DocReading, useDocReading } from '../../ui/useDocReading.ts'
import { useMe } from '../../ui/useMe.ts'
import { DownloadStatus } from './DownloadStatus.tsx'
import { MainFiles } from './MainFiles.tsx'
import { MaterialRow } from './MaterialRow.tsx'
import { materialWords } from './messages.ts'
import { PluginFiles } from './PluginFiles.tsx'
import { useMaterials } from './useMaterials.ts'
import './materials.css'

const MeetingDetailsDialog = lazyDialog(() => import('../adoption/MeetingDetailsDialog.tsx'))

/** The details that every paper prints. */
function MeetingSummary({ session, state }: { session: PlanSession; state: MaterialsState }) {
  const { committee } = useMe()
  const lang = useLanguage()
  const words = useMessages(materialWords)
  const [isEditing, setEditing] = useState(false)
  const meeting = meetingOf(state)
  const values = {
    ...meeting,
    place: wasOnline(meeting) ? words.online : meeting.place,
    time: `${meeting.date ? formatDate(meeting.date, lang, browserEnglish()) : ''} ${meeting.time}`.trim(),
  }
  const details = ['time', 'place', 'presider', 'recorder', 'contact'] as const
  return (
    <section className="box materials-meeting" aria-label={words.meeting}>
      <div className="row nowrap between">
        <h2>{meetingName(meeting, committee.name, lang)}</h2>
        <Button onClick={() => setEditing(true)}>{words.edit}</Button>
      </div>
      <dl className="row">
        {details.map((detail) => (
          <div key={detail}>
            <dt className="soft">{words.details[detail]}</dt>
            <dd className={values[detail] ? undefined : 'soft'}>{values[detail] || words.blank}</dd>
          </div>
        ))}
      </dl>
      {isEditing && <MeetingDetailsDialog session={session} onClose={() => setEditing(false)} />}
    </section>
  )
}

function FileList({ session, reading }: { session: PlanSession; reading: DocReading }) {
  const { role, guest } = useMe()
  const { stage } = useStage(session)
  const words = useMessages(materialWords)
  const files = useMaterials(session, reading)
  const { state, task, download, exportAs } = files
  const materials = files.materials.filter(({ kind }) => kind !== 'plan' && kind !== 'tasks')
  return (
    <div className="page materials stack gap-4">
      <div className="row nowrap between">
        <h1 className="grow">{words.title}</h1>
        <HelpLink topic="export" />
        <Button aria-busy={task.isRunning} onClick={() => download({})}>
          {words.downloadAll}
        </Button>
      </div>
      <MainFiles session={session} reading={reading} onExport={exportAs} />
      {mayWrite(role, 'draft') && <MeetingSummary session={session} state={state} />}
      {MATERIAL_GROUPS.filter((name) => materials.some(({ group }) => group === name)).map((name) => (
        <section key={name} className="materials-group">
          <h2>{words.groups[name]}</h2>
          <ul className="list box divided">
            {materials
              .filter(({ group }) => group === name)
              .map((material) => (
                <MaterialRow
                  key={`${material.kind} ${material.past?.id}`}
                  material={material}
                  state={state}
                  onDownload={download}
                />
              ))}
          </ul>
        </section>
      ))}
      {isAdopted(stage) && !guest && !reading.front.summary && (
        <PluginFiles plan={session.plan} onDownload={files.downloadPluginFile} />
      )}
      <DownloadStatus session={session} files={files} />
    </div>
  )
}

/** 文件: every file of a plan, singly and as one zip. */
export default function Materials({ session }: { session: PlanSession }) {
  const reading = useDocReading(session.doc, true)
  return (
    <FilesContext value={session.files}>
      {reading && <FileList session={session} reading={reading} />}
    </FilesContext>
  )
}
