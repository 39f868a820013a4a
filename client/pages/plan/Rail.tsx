import { useMessages } from '../../i18n/messages.ts'
import { Count } from './Count.tsx'
import { planWords } from './messages.ts'
import { useOpenCounts } from './OpenIssues.tsx'
import type { PlanScreen } from './usePlanScreen.ts'

/** The panels' names at the right edge. Each opens its panel, or closes it again. 历史 is under 更多. */
export function Rail({ screen: { panel, panels, showPanel, closePanel } }: { screen: PlanScreen }) {
  const words = useMessages(planWords)
  const { counts, hasUnread } = useOpenCounts()
  return (
    <nav className="plan-rail" aria-label={words.panels}>
      {panels
        .filter((name) => name !== 'history')
        .map((name) => (
          <button
            key={name}
            type="button"
            data-opens={name}
            aria-expanded={panel === name}
            onClick={() => (panel === name ? closePanel() : showPanel(name))}
          >
            {words[name]}
            <Count of={counts[name]} hasUnread={name === 'comments' && hasUnread} />
          </button>
        ))}
    </nav>
  )
}
