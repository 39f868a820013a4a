import { type ReactNode, type RefObject, useState } from 'react'
import type { PlanId } from '#shared/plan/ids.ts'
import { mayCreatePlan, mayDeletePlan } from '#shared/record/permissions.ts'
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
import { Button } from '../../ui/Button.tsx'
import { Toast, useToast } from '../../ui/Toast.tsx'
import { Checkbox } from '../../ui/Field.tsx'
import { useTask } from '../../ui/useTask.ts'
import { isOnline } from '../../lib/online.ts'
import { isAmendment, withVersions } from './arrange.ts'
import { DeletePlanDialog } from './DeletePlanDialog.tsx'
import { type PlanAction, PlanListItem } from './PlanListItem.tsx'
import './planList.css'

const loadCopy = () => import('../../sync/plans/copyPlan.ts')
prefetch(loadCopy)

type Props = { home: HomePlans; heading: RefObject<HTMLElement | null>; onChange: () => void }

/** All documents, with actions on one or several. */
export function PlanList({ home: { plans, fresh }, heading, onChange }: Props) {
  const me = useMe()
  const words = useMessages(planListWords)
  const home = useMessages(homeWords)
  const common = useMessages(commonWords)
  const reuse = useReuse()
  const [selectedIds, setSelectedIds] = useState<readonly PlanId[]>([])
  const [deleting, setDeleting] = useState<readonly HomePlan[] | null>(null)
  const { run: runCopy, isRunning: copying, error } = useTask()
  const [notice, setNotice] = useToast()
  const selected = plans.filter(({ id }) => selectedIds.includes(id))
  const documents = withVersions(plans)
  const select = (plan: PlanId, on: boolean): void =>
    setSelectedIds((ids) => (on ? [...ids, plan] : ids.filter((id) => id !== plan)))
  const isOnServer = ({ waiting, refused }: HomePlan): boolean => fresh && !waiting && refused === null
  const canDelete = (plan: HomePlan): boolean =>
    isOnServer(plan) && mayDeletePlan(me.role, plan.createdBy === me.user.id, plan.stage)

  /** After a failure, the plans that were not copied stay selected. */
  const copy = async (targets: readonly HomePlan[]): Promise<void> => {
    setNotice('')
    try {
      const module = await loadNow(loadCopy)
      if (module === null) throw new NetworkError('copying is not cached')
      for (const [index, plan] of targets.toReversed().entries()) {
        await module.copyPlan(me, plan.id, words.copySuffix, isOnline() && isOnServer(plan))
        select(plan.id, false)
        setNotice(words.copied(index + 1))
      }
    } finally {
      onChange()
    }
  }
  const actionsFor = (targets: readonly HomePlan[]): PlanAction[] => [
    { label: words.copy, disabled: copying, run: () => runCopy(() => copy(targets)) },
    { label: common.delete, disabled: copying, run: () => setDeleting(targets) },
  ]
  const menuFor = (plan: HomePlan): PlanAction[] => {
    const reused = plan.summary
      ? []
      : Object.values(reuse.actionsFor(() => ({ ...plan, isOnServer: isOnServer(plan) })))
    return [...reused.map(({ name, run }) => ({ label: name, disabled: false, run })), ...actionsFor([plan])]
  }
  const row = (plan: HomePlan, earlier: readonly HomePlan[] | null): ReactNode => (
    <PlanListItem
      key={plan.id}
      plan={plan}
      isAmended={earlier === null}
      isAmendment={isAmendment(plan, plans)}
      earlier={earlier?.map((version) => row(version, null)) ?? []}
      actions={mayCreatePlan(me.role) ? menuFor(plan) : []}
      selected={selected.includes(plan)}
      onSelect={(on) => select(plan.id, on)}
    />
  )

  return (
    <>
      {plans.length === 0 && !mayCreatePlan(me.role) && <p className="empty">{home.nothingShared}</p>}
      {plans.length > 0 && (
        <ul className="list box divided home-plans" data-selecting={selected.length > 0}>
          {documents.map(({ plan, earlier }) => row(plan, earlier))}
        </ul>
      )}
      <div className="home-dock">
        <ErrorNote error={error} />
        <Toast text={copying ? words.copying : notice} />
        {selected.length > 0 && (
          <div
            className="box padded row home-selection"
            role="group"
            aria-label={words.selected(selected.length)}
          >
            <Checkbox
              label={words.selectAll}
              checked={documents.every(({ plan }) => selected.includes(plan))}
              onChange={(all) => setSelectedIds(all ? documents.map(({ plan }) => plan.id) : [])}
            />
            <span className="soft">{words.selected(selected.length)}</span>
            <div className="row nowrap push">
              {actionsFor(selected).map(({ label, disabled, run }) => (
                <Button key={label} disabled={disabled} onClick={run}>
                  {label}
                </Button>
              ))}
              <Button onClick={() => setSelectedIds([])}>{common.cancel}</Button>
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
