import { useState } from 'react'
import { PROGRESS_WORDS } from '../../../shared/progress/words.ts'
import type { SubmissionDetail, SharedProgress } from '../../../shared/wire/federation.ts'
import { federationApi } from '../../../shared/wire/routes/federation.ts'
import { call } from '../../api/call.ts'
import { ApiError } from '../../api/errors.ts'
import { commonWords } from '../../i18n/common.ts'
import { federationWords } from './messages/federation.ts'
import { useMessages } from '../../i18n/messages.ts'
import { ErrorNote } from '../../ui/ErrorNote.tsx'
import { useServerData } from '../../ui/useServerData.ts'
import { Tabs } from '../../ui/Tabs.tsx'
import { Layout } from './Layout.tsx'
import { ScoreForm } from './ScoreForm.tsx'
import { SubmittedText } from './SubmittedText.tsx'
import { TotalsLine } from './TotalsLine.tsx'

function ProgressLists({ progress: { goals, work } }: { progress: SharedProgress }) {
  const words = useMessages(federationWords)
  const labels = useMessages(PROGRESS_WORDS)
  if (goals.length + work.length === 0) return <p className="soft">{words.noProgress}</p>
  return (
    <>
      {goals.length > 0 && <h2>{words.goals}</h2>}
      <ul className="list rows federation-rows">
        {goals.map(({ key, quote, actual, unit, verdict }) => (
          <li key={key}>
            <p>{quote}</p>
            {actual !== null && (
              <span>
                {words.actual} {actual} {unit}
              </span>
            )}
            <span data-state={verdict}>{labels.verdict[verdict]}</span>
          </li>
        ))}
      </ul>
      {work.length > 0 && <h2>{words.work}</h2>}
      <ul className="list rows federation-rows">
        {work.map(({ key, title, due, status }) => (
          <li key={key}>
            <p>{title}</p>
            <span className="soft">{due}</span>
            <span data-state={status}>{labels.status[status]}</span>
          </li>
        ))}
      </ul>
    </>
  )
}

function Sections({ detail, onChange }: { detail: SubmissionDetail; onChange: () => Promise<unknown> }) {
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
      panel: progress.scores && <ScoreForm submission={id} sheet={progress.scores} onSaved={onChange} />,
      keepMounted: true,
    },
  ].filter(({ panel }) => panel)
  return (
    <section>
      <Tabs tabs={tabs} value={tab} onChange={setTab} />
    </section>
  )
}

export default function SubmissionPage({ submission }: { submission: string }) {
  const words = useMessages(federationWords)
  const common = useMessages(commonWords)
  const { data, error, isLoading, mutate } = useServerData(submission, () =>
    call(federationApi.submission, { params: { submission } }),
  )
  const isGone = error instanceof ApiError && error.code === 'not-found'
  const back = { to: data ? `/federation?year=${data.year}` : '/federation', label: words.title }
  return (
    <Layout title={data?.committee ?? words.title} back={back}>
      {isGone ? <p role="alert">{words.gone}</p> : <ErrorNote error={error} />}
      {isLoading && <p className="soft">{common.loading}</p>}
      {data?.totals && <TotalsLine totals={data.totals} />}
      {data && <Sections detail={data} onChange={mutate} />}
    </Layout>
  )
}
