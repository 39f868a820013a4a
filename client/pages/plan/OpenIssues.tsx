import { type ComponentType, createContext, type ReactNode, useContext, useState } from 'react'
import { ReportFindingsContext } from '../../features/check/reportFindingsContext.ts'
import type { PlanScreen } from './usePlanScreen.ts'
import type { Panel } from './views.ts'

/** The badges of the panels. */
type OpenCounts = { counts: Readonly<Record<Panel, number>>; hasUnread: boolean }

export const NONE_OPEN: OpenCounts = {
  counts: { outline: 0, table: 0, comments: 0, history: 0, check: 0 },
  hasUnread: false,
}
const NO_FINDINGS: PlanScreen['reportFindings'] = []

const CountsContext = createContext(NONE_OPEN)

export const useOpenCounts = (): OpenCounts => useContext(CountsContext)

export type CounterProps = { screen: PlanScreen; onCounts: (counts: OpenCounts) => void }
type Props = {
  screen: PlanScreen | undefined
  /** Loads with the record. */
  Counter: ComponentType<CounterProps> | undefined
  children: ReactNode
}

/** Provides the counts of findings, open comments and conflicts. */
export function OpenIssues({ screen, Counter, children }: Props) {
  const [counts, setCounts] = useState(NONE_OPEN)
  return (
    <CountsContext value={counts}>
      {screen && Counter && <Counter screen={screen} onCounts={setCounts} />}
      <ReportFindingsContext value={screen?.reportFindings ?? NO_FINDINGS}>{children}</ReportFindingsContext>
    </CountsContext>
  )
}
