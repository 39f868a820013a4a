import { Download, FileUp, History, ListChecks, Share2, Target } from 'lucide-react'
import type { ReactNode } from 'react'
import { useMessages } from '../../i18n/messages.ts'
import { planWords } from './messages.ts'
import type { ReuseAction } from '../../features/reuse/useReuse.tsx'
import { Count } from './Count.tsx'
import { useOpenCounts } from './OpenIssues.tsx'
import { type Panel, PHONE_PANELS, type View } from './views.ts'

type PhoneBarProps = {
  view: View
  panel: Panel
  panels: readonly Panel[]
  onView: (view: View) => void
  onPanel: (panel: Panel) => void
}

/** The bottom bar of a phone: 正文, 大纲, 月历, 评论, 更多. */
export function PhoneBar({ view, panel, panels, onView, onPanel }: PhoneBarProps) {
  const words = useMessages(planWords)
  const { counts, hasUnread } = useOpenCounts()
  // The check is under 更多.
  const open = { ...counts, text: 0, outline: 0, more: counts.check }
  const tab = (name: keyof typeof open, isHere: boolean, show: () => void) => (
    <button key={name} type="button" aria-current={isHere ? 'page' : undefined} onClick={show}>
      {words[name]}
      <Count of={open[name]} hasUnread={name === 'comments' && hasUnread} />
    </button>
  )
  const isOwn = view === 'panel' && PHONE_PANELS.includes(panel)
  return (
    <nav className="tabs plan-bottom" aria-label={words.views}>
      {tab('text', view === 'text', () => onView('text'))}
      {tab('outline', view === 'outline', () => onView('outline'))}
      {PHONE_PANELS.filter((name) => panels.includes(name)).map((name) =>
        tab(name, isOwn && panel === name, () => onPanel(name)),
      )}
      {tab('more', view === 'more' || (view === 'panel' && !isOwn), () => onView('more'))}
    </nav>
  )
}

type MoreViewProps = {
  panels: readonly Panel[]
  onPanel: (panel: Panel) => void
  onImport: (() => void) | null
  onExport: () => void
  onShare: (() => void) | null
  reuse: readonly ReuseAction[]
  /** Who is here, and the plan's stage. */
  children: ReactNode
}

/** 更多 on a phone: what has no room in the bottom bar or the header. */
export function MoreView({ panels, onPanel, onImport, onExport, onShare, reuse, children }: MoreViewProps) {
  const words = useMessages(planWords)
  const { counts } = useOpenCounts()
  const rows = [
    { name: words.goals, icon: Target, run: panels.includes('goals') ? () => onPanel('goals') : null },
    { name: words.history, icon: History, run: panels.includes('history') ? () => onPanel('history') : null },
    { name: words.check, icon: ListChecks, count: counts.check, run: () => onPanel('check') },
    { name: words.import, icon: FileUp, run: onImport },
    { name: words.export, icon: Download, run: onExport },
    { name: words.share, icon: Share2, run: onShare },
    ...reuse.map((action) => ({ ...action, count: 0 })),
  ]
  return (
    <section className="plan-more" aria-label={words.more}>
      <div className="row plan-more-facts">{children}</div>
      <ul className="list">
        {rows.map(
          ({ name, icon: Icon, count = 0, run }) =>
            run !== null && (
              <li key={name}>
                <button type="button" onClick={run}>
                  <Icon size={20} aria-hidden /> {name}
                  <Count of={count} />
                </button>
              </li>
            ),
        )}
      </ul>
    </section>
  )
}
