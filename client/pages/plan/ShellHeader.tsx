import { ArrowLeft } from 'lucide-react'
import type { ReactNode } from 'react'
import type { PlanId } from '#shared/plan/ids.ts'
import { useMessages } from '../../i18n/messages.ts'
import { navigate } from '../../lib/router.ts'
import { AppHeader } from '../../ui/AppHeader.tsx'
import { Button } from '../../ui/Button.tsx'
import { useMe } from '../../ui/useMe.ts'
import { planWords } from './messages.ts'
import { type Tab, tabAddress, TABS } from './views.ts'
import './planHeader.css'

/** Where in the app one is. */
export type AppLocation = { plan: PlanId; tab: Tab }

type Props = AppLocation & {
  title: ReactNode
  /** The title's language. */
  lang?: string | undefined
  /** For a summary, the plan whose year and progress its tabs show. */
  summarised?: PlanId | undefined
  /** There is progress to show: the plan is adopted, or amends or summarises one that is. */
  isTracked?: boolean
  children?: ReactNode
}

/** A plan's name and tabs, the same from the first text on. */
export function ShellHeader({ plan, tab, title, lang, summarised, isTracked = false, children }: Props) {
  const words = useMessages(planWords)
  const { guest } = useMe()
  // 年历 is reached from the table. A guest comes for the plan itself.
  const offered: Record<Tab, boolean> = {
    text: true,
    table: summarised === undefined,
    year: false,
    progress: isTracked && !guest,
    materials: !guest,
  }
  const shown = TABS.filter((one) => one === tab || offered[one])
  const items = shown.map((one) => ({
    to: tabAddress(one === 'year' || one === 'progress' ? (summarised ?? plan) : plan, one),
    label: words.tab[one],
    isCurrent: one === tab,
  }))
  const lead = (
    <>
      <Button variant="icon" aria-label={words.back} title={words.back} onClick={() => navigate('/')}>
        <ArrowLeft size={18} aria-hidden />
      </Button>
      <h1 className="plan-title" lang={lang}>
        {typeof title === 'string' ? <span className="plan-name">{title}</span> : title}
      </h1>
    </>
  )
  return (
    <AppHeader
      className="plan-header"
      lead={lead}
      {...(items.length > 1 && { tabs: { label: words.tabs, items } })}
    >
      {children}
    </AppHeader>
  )
}

/** Holds the place of the header and the stage bar until they have loaded. */
export function ShellPlaceholder(props: Props) {
  return (
    <>
      <ShellHeader {...props} />
      <div className="plan-stage" />
    </>
  )
}
