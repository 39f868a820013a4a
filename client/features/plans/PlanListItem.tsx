import { Menu } from '@base-ui/react/menu'
import { Ellipsis } from 'lucide-react'
import { langOf } from '../../../shared/plan/lang.ts'
import { commonWords } from '../../i18n/common.ts'
import { homeWords } from './messages/home.ts'
import { useMessages } from '../../i18n/messages.ts'
import { planListWords } from './messages/planList.ts'
import { refusals } from '../../i18n/refusals.ts'
import type { HomePlan } from '../../sync/plans/homePlans.ts'
import { PageLink } from '../../ui/PageLink.tsx'
import { formatTime } from '../../i18n/dates.ts'

export type PlanAction = { label: string; disabled: boolean; run: () => void }

type Props = {
  plan: HomePlan
  isAmended: boolean
  /** Without actions, the plan cannot be selected either. */
  actions: readonly PlanAction[]
  selected: boolean
  onSelect: (selected: boolean) => void
}

export function PlanListItem({ plan, isAmended, actions, selected, onSelect }: Props) {
  const words = useMessages(homeWords)
  const list = useMessages(planListWords)
  const common = useMessages(commonWords)
  const title = plan.title ?? common.untitled
  const syncLabel = useSyncLabel(plan)
  return (
    <li data-selected={selected}>
      {actions.length > 0 && (
        <label className="home-select">
          <input
            type="checkbox"
            aria-label={list.select(title)}
            checked={selected}
            onChange={(event) => onSelect(event.target.checked)}
          />
        </label>
      )}
      <PageLink to={`/plan/${plan.id}`}>
        <span className="home-title" lang={plan.title === null ? undefined : langOf([plan.title])}>
          {title}
        </span>
        <span className="home-stage" data-stage={plan.stage}>
          {common.stage[plan.stage]}
        </span>
        {plan.amends !== undefined && <span className="home-stage">{words.amendment}</span>}
        {isAmended && <span className="home-stage">{words.amended}</span>}
        {syncLabel !== null && <span className="home-stage">{syncLabel}</span>}
        <span className="soft home-edited">{words.edited(formatTime(plan.editedAt))}</span>
      </PageLink>
      {actions.length > 0 && (
        <Menu.Root>
          <Menu.Trigger className="home-more" aria-label={list.actions(title)}>
            <Ellipsis size={18} aria-hidden />
          </Menu.Trigger>
          <Menu.Portal>
            <Menu.Positioner align="end">
              <Menu.Popup className="menu">
                {actions.map(({ label, disabled, run }) => (
                  <Menu.Item key={label} className="menu-item" disabled={disabled} onClick={run}>
                    {label}
                  </Menu.Item>
                ))}
              </Menu.Popup>
            </Menu.Positioner>
          </Menu.Portal>
        </Menu.Root>
      )}
    </li>
  )
}

function useSyncLabel({ waiting, refused, unsynced }: HomePlan): string | null {
  const words = useMessages(homeWords)
  const sentences = useMessages(refusals)
  if (refused !== null) return waiting ? sentences[refused] : words.gone
  if (waiting) return words.waiting
  return unsynced > 0 ? words.unsynced(unsynced) : null
}
