import { type RefObject, useEffect, useState } from 'react'
import type { PlanId } from '../../../shared/plan/ids.ts'
import { mayCreatePlan, mayDeletePlan } from '../../../shared/record/permissions.ts'
import { isAdopted } from '../../../shared/record/visibility.ts'
import { NetworkError } from '../../api/errors.ts'
import { commonWords } from '../../i18n/common.ts'
import { homeWords } from './messages/home.ts'
import { useMessages } from '../../i18n/messages.ts'
import { planListWords } from './messages/planList.ts'
import { useReuse } from '../reuse/useReuse.tsx'
import type { HomePlan, HomePlans } from '../../sync/plans/homePlans.ts'
import { ErrorNote } from '../../ui/ErrorNote.tsx'
import { loadNow, prefetch } from '../../lib/prefetch.ts'
import { useMe } from '../../ui/useMe.ts'
import { byYear } from './byYear.ts'
import { DeletePlanDialog } from './DeletePlanDialog.tsx'
import { type PlanAction, PlanListItem } from './PlanListItem.tsx'
import './planList.css'

const NOTICE_MS = 6_000

const loadCopy = () => import('../../sync/plans/copyPlan.ts')
prefetch(loadCopy)

type Props = { home: HomePlans; heading: RefObject<HTMLElement | null>; onChange: () => void }

/** The plans by year, with actions on one or several. */
export function PlanList({ home: { plans, fresh }, heading, onChange }: Props) {
  const me = useMe()
  const words = useMessages(planListWords)
  const home = useMessages(homeWords)
  const common = useMessages(commonWords)
  const reuse = useReuse()
  const [selectedIds, setSelectedIds] = useState<readonly PlanId[]>([])
  const [deleting, setDeleting] = useState<readonly HomePlan[] | null>(null)
  const [copying, setCopying] = useState(false)
  const [notice, setNotice] = useState('')
  const [error, setError] = useState<unknown>(null)
  useEffect(() => {
    if (notice === '') return undefined
    const timer = setTimeout(() => setNotice(''), NOTICE_MS)
    return () => clearTimeout(timer)
  }, [notice])
  const selected = plans.filter(({ id }) => selectedIds.includes(id))
  const amended = new Set(plans.filter(({ stage }) => isAdopted(stage)).map(({ amends }) => amends))
  const select = (plan: PlanId, on: boolean): void =>
    setSelectedIds((ids) => (on ? [...ids, plan] : ids.filter((id) => id !== plan)))
  const isOnServer = ({ waiting, refused }: HomePlan): boolean => fresh && !waiting && refused === null
  const canDelete = (plan: HomePlan): boolean =>
    isOnServer(plan) && mayDeletePlan(me.role, plan.createdBy === me.user.id, plan.stage)

  /** After a failure, the plans that were not copied stay selected. */
  const copy = async (targets: readonly HomePlan[]): Promise<void> => {
    setCopying(true)
    setNotice('')
    setError(null)
    try {
      const module = await loadNow(loadCopy)
      if (module === null) throw new NetworkError('copying is not cached')
      for (const [index, plan] of targets.toReversed().entries()) {
        await module.copyPlan(me, plan.id, words.copySuffix, navigator.onLine && isOnServer(plan))
        select(plan.id, false)
        setNotice(words.copied(index + 1))
      }
    } catch (cause) {
      setError(cause)
    }
    setCopying(false)
    onChange()
  }
  const actionsFor = (targets: readonly HomePlan[]): PlanAction[] => [
    { label: words.copy, disabled: copying, run: () => void copy(targets) },
    { label: common.delete, disabled: copying, run: () => setDeleting(targets) },
  ]
  const menuFor = (plan: HomePlan): PlanAction[] => {
    const reused = plan.summary ? [] : reuse.actionsFor(() => ({ ...plan, isOnServer: isOnServer(plan) }))
    return [...reused.map(({ name, run }) => ({ label: name, disabled: false, run })), ...actionsFor([plan])]
  }

  return (
    <>
      {plans.length === 0 && (
        <p className="home-empty">{mayCreatePlan(me.role) ? home.empty : home.nothingShared}</p>
      )}
      {byYear(plans, home.noYear).map(([year, rows]) => (
        <section key={year}>
          <h2>{year}</h2>
          <ul className="home-plans">
            {rows.map((plan) => (
              <PlanListItem
                key={plan.id}
                plan={plan}
                isAmended={amended.has(plan.id)}
                actions={mayCreatePlan(me.role) ? menuFor(plan) : []}
                selected={selected.includes(plan)}
                onSelect={(on) => select(plan.id, on)}
              />
            ))}
          </ul>
        </section>
      ))}
      <div className="home-dock">
        <ErrorNote error={error} />
        <div aria-live="polite">
          {(copying || notice !== '') && <p className="home-notice">{copying ? words.copying : notice}</p>}
        </div>
        {selected.length > 0 && (
          <div className="home-selection" role="group" aria-label={words.selected(selected.length)}>
            <label className="home-select">
              <input
                type="checkbox"
                checked={selected.length === plans.length}
                onChange={(event) => setSelectedIds(event.target.checked ? plans.map(({ id }) => id) : [])}
              />
              {words.selectAll}
            </label>
            <span className="soft">{words.selected(selected.length)}</span>
            <div className="home-actions">
              {actionsFor(selected).map(({ label, disabled, run }) => (
                <button key={label} type="button" className="plain" disabled={disabled} onClick={run}>
                  {label}
                </button>
              ))}
              <button type="button" className="plain" onClick={() => setSelectedIds([])}>
                {common.cancel}
              </button>
            </div>
          </div>
        )}
      </div>
      {reuse.dialog}
      {deleting !== null && (
        <DeletePlanDialog
          plans={deleting.filter(canDelete)}
          skipped={deleting.filter((plan) => !canDelete(plan)).length}
          focusAfter={heading}
          onDeleted={(ids) => {
            for (const id of ids) select(id, false)
            setNotice(words.deleted(ids.length))
            onChange()
          }}
          onClose={() => setDeleting(null)}
        />
      )}
    </>
  )
}
