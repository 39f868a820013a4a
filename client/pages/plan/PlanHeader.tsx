import { ArrowLeft, Download, FileUp, ListTree, PanelRight, Share2 } from 'lucide-react'
import type { ReactNode } from 'react'
import { useMessages } from '../../i18n/messages.ts'
import { planWords } from './messages.ts'
import { ReuseMenu } from '../../features/reuse/ReuseMenu.tsx'
import type { ReuseAction } from '../../features/reuse/useReuse.tsx'
import { navigate } from '../../lib/router.ts'
import type { View } from './views.ts'
import { Button } from '../../ui/Button.tsx'
import './planHeader.css'

type PlanHeaderProps = {
  /** The plan's name: words, or a field for those who may write. */
  title: ReactNode
  /** Its language; undefined while there is no name. */
  lang: string | undefined
  stage: ReactNode
  /** The page's one primary button. */
  nextStep: ReactNode
  reuse: readonly ReuseAction[]
  view: View
  /** Opens a drawer, or closes the one that is open. */
  onView: (view: View) => void
  onImport: (() => void) | null
  onExport: () => void
  onShare: (() => void) | null
  /** Who is here, and what is saved. */
  children: ReactNode
}

/** The line above everything: which plan, its stage, who is here, what is saved. */
export function PlanHeader({
  title,
  lang,
  stage,
  nextStep,
  reuse,
  view,
  onView,
  onImport,
  onExport,
  onShare,
  children,
}: PlanHeaderProps) {
  const words = useMessages(planWords)
  const drawer = (name: 'outline' | 'panel', label: string, Icon: typeof ListTree) => (
    <Button
      variant="icon"
      className="plan-drawer-button"
      aria-label={label}
      title={label}
      aria-expanded={view === name}
      onClick={() => onView(view === name ? 'text' : name)}
    >
      <Icon size={20} aria-hidden />
    </Button>
  )
  return (
    <header className="app-header plan-header">
      <Button variant="icon" aria-label={words.back} onClick={() => navigate('/')}>
        <ArrowLeft size={20} aria-hidden />
      </Button>
      {drawer('outline', words.outline, ListTree)}
      <h1 className="plan-title" lang={lang}>
        {title}
      </h1>
      {stage}
      <span className="push" />
      {children}
      {onImport !== null && (
        <Button className="plan-import" aria-label={words.import} onClick={onImport}>
          <FileUp size={18} aria-hidden /> <span>{words.import}</span>
        </Button>
      )}
      <Button className="plan-export" aria-label={words.export} onClick={onExport}>
        <Download size={18} aria-hidden /> <span>{words.export}</span>
      </Button>
      {onShare !== null && (
        <Button className="plan-share" aria-label={words.share} onClick={onShare}>
          <Share2 size={18} aria-hidden /> <span>{words.share}</span>
        </Button>
      )}
      <ReuseMenu actions={reuse} />
      {nextStep}
      {drawer('panel', words.panels, PanelRight)}
    </header>
  )
}
