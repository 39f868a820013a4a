import { useState } from 'react'
import { CORRECTION_WORDS } from '#shared/record/adoption/explainCorrections.ts'
import { FEDERATION_WORDS } from '#shared/plugins/federation/words.ts'
import { PROGRESS_WORDS } from '#shared/plugins/year/progress/words.ts'
import type { SubmissionDetail, SharedProgress } from '#shared/plugins/federation/schemas.ts'
import { federationApi } from '#shared/plugins/federation/routes/federation.ts'
import { call } from '../../api/call.ts'
import { ResponseError } from '../../api/errors.ts'
import { commonWords } from '../../i18n/common.ts'
import { dayOf } from '../../i18n/dates.ts'
import type { PageProps } from '../types.ts'
import { federationWords } from './messages/federation.ts'
import { useMessages } from '../../i18n/messages.ts'
import { ErrorNote } from '../../ui/ErrorNote.tsx'
import { useServerData } from '../../ui/useServerData.ts'
import { useTask } from '../../ui/useTask.ts'
import { Button } from '../../ui/Button.tsx'
import { Tabs } from '../../ui/Tabs.tsx'
import { openDownload } from '../../lib/saveAsFile.ts'
import { LabelledFigures, scoreFigures } from './LabelledFigures.tsx'
import { FederationLayout } from './FederationLayout.tsx'
import { ReturnDialog } from './ReturnDialog.tsx'
import { ScoreForm } from './ScoreForm.tsx'
import { SubmittedText } from './SubmittedText.tsx'

function ProgressLists({ progress: { goals, rows, added, disclosed } }: { progress: SharedProgress }) {
  const words = useMessages(federationWords)
  const labels = useMessages(PROGRESS_WORDS)
  if (goals.length + rows.length + disclosed.length + added.total === 0)
    return <p className="soft">{words.noProgress}</p>
  return (
    <>
      {disclosed.length > 0 && <h2>{words.disclosed}</h2>}
      <ul className="list rows federation-rows">
        {disclosed.map(({ key, title, change }) => (
          <li key={key}>
            <p>{title}</p>
            <span className="text-warn">{change}</span>
          </li>
        ))}
      </ul>
      {goals.length > 0 && <h2>{words.goals}</h2>}
      <ul className="list rows federation-rows">
        {goals.map(({ key, quote, actual, outOf, unit, verdict }) => (
          <li key={key}>
            <p>{quote}</p>
            {actual !== null && (
              <span>
                {outOf === null ? `${words.actual} ${actual} ${unit ?? ''}` : labels.complied(actual, outOf)}
              </span>
            )}
            <span data-state={verdict}>{labels.verdict[verdict]}</span>
          </li>
        ))}
      </ul>
      {rows.length > 0 && <h2>{words.work}</h2>}
      <ul className="list rows federation-rows">
        {rows.map(({ key, title, when, status }) => (
          <li key={key}>
            <p>{title}</p>
            <span className="soft">{when}</span>
            <span data-state={status}>{labels.status[status]}</span>
          </li>
        ))}
      </ul>
      {added.total > 0 && <p>{words.added(added.total, added.done)}</p>}
    </>
  )
}

type Props = { detail: SubmissionDetail; onChange: () => Promise<unknown> }

function Heading({ detail, onChange }: Props) {
  const words = useMessages(federationWords)
  const terms = useMessages(FEDERATION_WORDS)
  const { voided } = useMessages(CORRECTION_WORDS)
  const [isReturning, setReturning] = useState(false)
  const task = useTask()
  const { id, category, submittedAt, returned, totals } = detail
  const params = { submission: id }
  const download = async (): Promise<void> =>
    openDownload((await call(federationApi.wordLink, { params })).path)
  const cancel = () => call(federationApi.cancelReturn, { params }).then(onChange)
  return (
    <>
      <div className="row spaced">
        <div className="soft">
          {terms.category[category]} · {words.submittedOn(dayOf(submittedAt))}
          {totals && (
            <LabelledFigures
              figures={[
                [words.workDone, totals.work],
                [terms.column.disclosed, totals.disclosed || null],
                [words.goalsMet, totals.goals],
                [terms.column.budget, totals.budget.planned, totals.budget.currency],
                [terms.column.spent, totals.budget.spent || null, totals.budget.currency],
                ...scoreFigures(totals),
              ]}
            />
          )}
        </div>
        <div className="row gap-1 push">
          <Button variant="quiet" onClick={() => setReturning(true)}>
            {returned ? words.editComment : words.return}
          </Button>
          <Button disabled={task.isRunning} onClick={() => task.run(download)}>
            {words.word}
          </Button>
        </div>
      </div>
      <ErrorNote error={task.error} />
      {detail.adoption.isVoid && <p className="warning-note">{voided}</p>}
      {returned && (
        <p className="row warning-note" role="status">
          <span className="grow prewrap">{words.returnedOn(dayOf(returned.at), returned.comment)}</span>
          <Button variant="quiet" onClick={() => task.run(cancel)}>
            {words.cancelReturn}
          </Button>
        </p>
      )}
      {isReturning && (
        <ReturnDialog detail={detail} onChange={onChange} onClose={() => setReturning(false)} />
      )}
    </>
  )
}

function Sections({ detail, onChange }: Props) {
  const words = useMessages(federationWords)
  const { id, progress } = detail
  const [tab, setTab] = useState('text')
  if (progress === null)
    return (
      <section>
        <SubmittedText detail={detail} />
      </section>
    )
  const tabs = [
    { id: 'text', label: words.tab.text, panel: <SubmittedText detail={detail} />, keepMounted: true },
    { id: 'progress', label: words.tab.progress, panel: <ProgressLists progress={progress} /> },
    {
      id: 'scores',
      label: words.tab.scores,
      panel: progress.scores && (
        <ScoreForm submission={id} committee={detail.committee} sheet={progress.scores} onSaved={onChange} />
      ),
      keepMounted: true,
    },
  ].filter(({ panel }) => panel)
  return (
    <section>
      <Tabs tabs={tabs} value={tab} onChange={setTab} />
    </section>
  )
}

export default function SubmissionPage({ id: submission }: PageProps) {
  const words = useMessages(federationWords)
  const common = useMessages(commonWords)
  const { data, error, isLoading, mutate } = useServerData(submission, () =>
    call(federationApi.submission, { params: { submission } }),
  )
  const isGone = error instanceof ResponseError && error.code === 'not-found'
  const back = { to: data ? `/federation?year=${data.year}` : '/federation', label: words.title }
  return (
    <FederationLayout title={data?.committee ?? words.title} back={back}>
      {isGone ? <p role="alert">{words.gone}</p> : <ErrorNote error={error} />}
      {isLoading && <p className="soft">{common.loading}</p>}
      {data && <Heading detail={data} onChange={mutate} />}
      {data && <Sections detail={data} onChange={mutate} />}
    </FederationLayout>
  )
}
