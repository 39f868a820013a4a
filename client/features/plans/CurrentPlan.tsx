import { langOf } from '#shared/plan/blocks/lang.ts'
import { planApi } from '#shared/wire/routes/plans.ts'
import { call } from '../../api/call.ts'
import { commonWords } from '../../i18n/common.ts'
import { useLanguage } from '../../i18n/language.ts'
import { useMessages } from '../../i18n/messages.ts'
import type { HomePlan } from '../../sync/plans/homePlans.ts'
import { PageLink } from '../../ui/PageLink.tsx'
import { useServerData } from '../../ui/useServerData.ts'
import { statusLine, stepAddress, stepLabel } from '../stage/describe.ts'
import { offered } from '../stage/offered.ts'
import { StageSteps } from '../stage/StageSteps.tsx'
import { homeWords } from './messages/home.ts'

const REFRESH = { revalidateOnFocus: true, refreshInterval: 60_000, isVisible: () => !document.hidden }

/** The plan that Home leads with, and this person's next step in it. Offline, it only offers to open the plan. */
export function CurrentPlan({ plan, isOnline }: { plan: HomePlan; isOnline: boolean }) {
  const words = useMessages(homeWords)
  const common = useMessages(commonWords)
  const language = useLanguage()
  const { id, title, stage, waiting } = plan
  const { data: standing, isLoading } = useServerData(
    isOnline && !waiting ? `standing ${id} ${stage}` : null,
    () => call(planApi.standing, { params: { plan: id } }).then(offered),
    REFRESH,
  )
  return (
    <section className="box home-card home-current" aria-label={words.current}>
      <div className="grow">
        <h2 lang={title === null ? undefined : langOf([title])}>
          <PageLink to={`/plan/${id}`}>{title ?? common.untitled}</PageLink>
        </h2>
        <p className="soft">{standing ? statusLine(standing, language) : common.stage[stage]}</p>
      </div>
      {standing?.next ? (
        <PageLink className="primary" to={stepAddress(id, standing.next)}>
          {stepLabel(standing.next, standing, title, language)}
        </PageLink>
      ) : (
        !isLoading && (
          <PageLink className="primary" to={`/plan/${id}`}>
            {words.open}
          </PageLink>
        )
      )}
      {(standing || isLoading) && (
        <div className="home-steps">{standing && <StageSteps standing={standing} />}</div>
      )}
    </section>
  )
}
