import { Tabs } from '@base-ui/react/tabs'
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
      <ul className="federation-rows">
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
      <ul className="federation-rows">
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
  if (progress === null)
    return (
      <section>
        <SubmittedText detail={detail} />
      </section>
    )
  return (
    <Tabs.Root defaultValue="text" render={<section />}>
      <Tabs.List className="federation-tabs">
        <Tabs.Tab value="text">{words.tab.text}</Tabs.Tab>
        <Tabs.Tab value="progress">{words.tab.progress}</Tabs.Tab>
        {progress.scores && <Tabs.Tab value="scores">{words.tab.scores}</Tabs.Tab>}
      </Tabs.List>
      <Tabs.Panel value="text" keepMounted>
        <SubmittedText detail={detail} />
      </Tabs.Panel>
      <Tabs.Panel value="progress">
        <ProgressLists progress={progress} />
      </Tabs.Panel>
      {progress.scores && (
        <Tabs.Panel value="scores" keepMounted>
          <ScoreForm submission={id} sheet={progress.scores} onSaved={onChange} />
        </Tabs.Panel>
      )}
    </Tabs.Root>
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
