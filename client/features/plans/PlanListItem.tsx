import { ChevronDown, ChevronRight, Ellipsis } from 'lucide-react'
import { type ReactNode, useState } from 'react'
import { langOf } from '#shared/plan/blocks/lang.ts'
import { isAdopted } from '#shared/record/visibility.ts'
import { localeOf } from '../../i18n/language.ts'
import { commonWords } from '../../i18n/common.ts'
import { homeWords } from './messages/home.ts'
import { useMessages } from '../../i18n/messages.ts'
import { planListWords } from './messages/planList.ts'
import { refusals } from '../../i18n/refusals.ts'
import { countUnsynced, hasWork } from '../../sync/holdings/work.ts'
import type { HomePlan } from '../../sync/plans/homePlans.ts'
import { PageLink } from '../../ui/PageLink.tsx'
import { Button } from '../../ui/Button.tsx'
import { Menu, MenuItem } from '../../ui/Menu.tsx'
import { dayOf, formatTime } from '../../i18n/dates.ts'
import { stageWords } from '../stage/messages.ts'

export type PlanAction = { label: string; disabled: boolean; run: () => void }

type Props = {
  plan: HomePlan
  isAmended: boolean
  isAmendment: boolean
  /** Without actions, the plan cannot be selected either. */
  actions: readonly PlanAction[]
  selected: boolean
  onSelect: (selected: boolean) => void
  /** The rows of the versions that it replaced. */
  earlier: readonly ReactNode[]
}

function shortDate(at: number): string {
  const date = new Date(at)
  return date.getFullYear() === new Date().getFullYear()
    ? dayOf(at)
    : date.toLocaleDateString(localeOf(), { year: 'numeric', month: 'short' })
}

/** A deleted plan's page shows its text alone, and the device's page all other work. */
const isLeftOver = ({ refused, absence, work }: HomePlan): boolean =>
  refused === 'not-found' && absence === undefined && work.edits === 0

export function PlanListItem({ plan, isAmended, isAmendment, actions, selected, onSelect, earlier }: Props) {
  const words = useMessages(homeWords)
  const list = useMessages(planListWords)
  const common = useMessages(commonWords)
  const { status } = useMessages(stageWords)
  const title = plan.title ?? common.untitled
  const syncLabel = useSyncLabel(plan)
  const [isExpanded, setExpanded] = useState(false)
  const Chevron = isExpanded ? ChevronDown : ChevronRight
  return (
    <li>
      <div className="home-row" data-selected={selected}>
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
        <div className="row grow home-entry">
          <PageLink className="row" to={isLeftOver(plan) ? '/device' : `/plan/${plan.id}`}>
            <span className="home-title" lang={plan.title === null ? undefined : langOf([plan.title])}>
              {title}
            </span>
            {isAmendment && !isAdopted(plan.stage) && <span className="badge">{words.amendment}</span>}
            {syncLabel !== null && <span className="badge tone-warn">{syncLabel}</span>}
          </PageLink>
          {earlier.length > 0 && (
            <Button
              variant="quiet"
              small
              className="soft"
              aria-expanded={isExpanded}
              onClick={() => setExpanded(!isExpanded)}
            >
              <Chevron size={14} aria-hidden /> {words.versions(earlier.length)}
            </Button>
          )}
          <span className="row nowrap home-facts">
            {plan.isVoid ? (
              <span className="badge tone-warn">{status.void}</span>
            ) : (
              <span className="badge">{isAmended ? words.amended : common.stage[plan.stage]}</span>
            )}
            <span className="hint" title={formatTime(plan.editedAt)}>
              {shortDate(plan.editedAt)}
            </span>
          </span>
        </div>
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
      </div>
      {isExpanded && <ul className="list">{earlier}</ul>}
    </li>
  )
}

function useSyncLabel({ waiting, refused, absence, work }: HomePlan): string | null {
  const words = useMessages(homeWords)
  const sentences = useMessages(refusals)
  if (absence !== undefined) return words.absent
  if (refused !== null) return waiting ? sentences[refused] : words.gone
  if (waiting) return words.waiting
  if (countUnsynced(work) > 0) return words.unsynced(countUnsynced(work))
  return hasWork(work) ? words.unsubmitted : null
}
