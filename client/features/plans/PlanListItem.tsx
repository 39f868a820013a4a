import { Ellipsis } from 'lucide-react'
import { langOf } from '../../../shared/plan/lang.ts'
import { commonWords } from '../../i18n/common.ts'
import { homeWords } from './messages/home.ts'
import { useMessages } from '../../i18n/messages.ts'
import { planListWords } from './messages/planList.ts'
import { refusals } from '../../i18n/refusals.ts'
import type { HomePlan } from '../../sync/plans/homePlans.ts'
import { PageLink } from '../../ui/PageLink.tsx'
import { Button } from '../../ui/Button.tsx'
import { Menu, MenuItem } from '../../ui/Menu.tsx'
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
    <li className="box" data-selected={selected}>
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
      <PageLink className="row grow" to={`/plan/${plan.id}`}>
        <span className="strong home-title" lang={plan.title === null ? undefined : langOf([plan.title])}>
          {title}
        </span>
        <span className="badge" data-stage={plan.stage}>
          {common.stage[plan.stage]}
        </span>
        {plan.amends !== undefined && <span className="badge">{words.amendment}</span>}
        {isAmended && <span className="badge">{words.amended}</span>}
        {syncLabel !== null && <span className="badge">{syncLabel}</span>}
        <span className="hint home-edited">{words.edited(formatTime(plan.editedAt))}</span>
      </PageLink>
      {actions.length > 0 && (
        <Menu
          trigger={
            <Button variant="icon" className="soft" aria-label={list.actions(title)}>
              <Ellipsis size={18} aria-hidden />
            </Button>
          }
        >
          {actions.map(({ label, disabled, run }) => (
            <MenuItem key={label} disabled={disabled} onClick={run}>
              {label}
            </MenuItem>
          ))}
        </Menu>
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
