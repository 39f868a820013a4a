import { categoriesOf, hasSubmitted } from '#shared/plugins/federation/categories.ts'
import { CORRECTION_WORDS } from '#shared/record/adoption/explainCorrections.ts'
import type { Category } from '#shared/record/category.ts'
import { FEDERATION_WORDS } from '#shared/plugins/federation/words.ts'
import { sum } from '#shared/plan/lib/sum.ts'
import { PROGRESS_WORDS } from '#shared/plugins/year/progress/words.ts'
import type { Affiliate, Overview, SubmissionRow } from '#shared/plugins/federation/schemas.ts'
import { commonWords } from '../../i18n/common.ts'
import { dayOf, dayOfDate } from '../../i18n/dates.ts'
import { useMessages } from '../../i18n/messages.ts'
import { today } from '../../lib/dates.ts'
import { PageLink } from '../../ui/PageLink.tsx'
import { useMe } from '../../ui/useMe.ts'
import { LabelledFigures, scoreFigures } from './LabelledFigures.tsx'
import { federationWords } from './messages/federation.ts'

const rowsOf = ({ submissions }: Affiliate, category: Category): SubmissionRow[] =>
  submissions.filter((one) => one.category === category)

function Submission({ row: { id, title, submittedAt, returned, adoption, totals } }: { row: SubmissionRow }) {
  const me = useMe()
  const words = useMessages(federationWords)
  const terms = useMessages(FEDERATION_WORDS)
  const { untitled } = useMessages(commonWords)
  const corrections = useMessages(CORRECTION_WORDS)
  const problem = adoption.isVoid ? corrections.void : returned && terms.returned
  const name = title ?? untitled
  return (
    <PageLink to={`/federation/${id}?committee=${me.committee.id}`} title={name}>
      <span className={problem ? 'text-warn strong' : 'federation-in strong'}>
        {problem ?? terms.submitted}
      </span>{' '}
      <span className="hint federation-detail">{dayOf(returned?.at ?? submittedAt)}</span>
      <span className="sr-only">{name}</span>
      {totals && (
        <LabelledFigures
          className="hint"
          figures={[
            ...(totals.scores ? scoreFigures(totals) : [[words.workDone, totals.work] as const]),
            [terms.column.disclosed, totals.disclosed || null],
          ]}
        />
      )}
    </PageLink>
  )
}

/** The work and spending of every unit's document in one column. */
function ColumnTotal({ rows }: { rows: SubmissionRow[] }) {
  const words = useMessages(federationWords)
  const { column } = useMessages(FEDERATION_WORDS)
  const all = rows.flatMap(({ totals }) => totals ?? [])
  const work = { done: sum(all.map(({ work }) => work.done)), total: sum(all.map(({ work }) => work.total)) }
  const spending = [...Map.groupBy(all, ({ budget }) => budget.currency)].map(
    ([currency, own]) =>
      [column.spent, sum(own.map(({ budget }) => budget.spent)) || null, currency] as const,
  )
  return <LabelledFigures className="hint" figures={[[words.workDone, work], ...spending]} />
}

/** Units by documents. The totals are of all units, whichever are `shown`. */
export function SubmissionTable({ overview, shown }: { overview: Overview; shown: Affiliate[] }) {
  const words = useMessages(federationWords)
  const terms = useMessages(FEDERATION_WORDS)
  const { total } = useMessages(PROGRESS_WORDS).column
  const { committees, deadlines } = overview
  const categories = categoriesOf(overview)
  const deadlineOf = (category: Category) => deadlines.find((one) => one.category === category)?.date
  const isLate = (category: Category): boolean => (deadlineOf(category) ?? today()) < today()
  return (
    <div className="box federation-table" role="region" aria-label={terms.sheet(overview.year)} tabIndex={0}>
      <table>
        <thead>
          <tr>
            <th scope="col">{terms.column.committee}</th>
            {categories.map((category) => {
              const deadline = deadlineOf(category)
              return (
                <th key={category} scope="col">
                  {terms.category[category]}
                  {deadline && <span className="hint">{terms.due(dayOfDate(deadline))}</span>}
                </th>
              )
            })}
          </tr>
        </thead>
        <tbody>
          {shown.map((committee) => (
            <tr key={committee.id}>
              <th scope="row">
                {committee.name}
                {committee.unreadable > 0 && <span className="small text-bad">{terms.unreadable}</span>}
              </th>
              {categories.map((category) => (
                <td key={category}>
                  {rowsOf(committee, category).map((row) => (
                    <Submission key={row.id} row={row} />
                  ))}
                  {rowsOf(committee, category).length === 0 && (
                    <span className={isLate(category) ? 'text-bad' : 'soft'}>
                      {isLate(category) ? words.late : terms.notSubmitted}
                    </span>
                  )}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
        <tfoot>
          <tr>
            <th scope="row">{total}</th>
            {categories.map((category) => (
              <td key={category}>
                <strong>
                  {terms.count(
                    committees.filter((one) => hasSubmitted(one, category)).length,
                    committees.length,
                  )}
                </strong>
                <ColumnTotal rows={committees.flatMap((one) => rowsOf(one, category))} />
              </td>
            ))}
          </tr>
        </tfoot>
      </table>
    </div>
  )
}
