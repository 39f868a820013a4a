import type { PlanId } from '#shared/plan/ids.ts'
import { maySeeHistory } from '#shared/record/permissions.ts'
import type { Role } from '#shared/record/roles.ts'
import { isFilled } from '../../plugins/Slot.tsx'

export type Tab = 'text' | 'table' | 'year' | 'progress' | 'materials'

/** A plan's pages. */
export const TABS: readonly Tab[] = (['text', 'table', 'year', 'progress', 'materials'] as const).filter(
  (tab) => (tab !== 'year' && tab !== 'progress') || isFilled(`${tab}Tab`),
)

/** The table edits the text, so it keeps the editor and its undo history. */
export const hasEditor = (tab: Tab): boolean => tab === 'text' || tab === 'table'

export const tabAddress = (plan: PlanId, tab: Tab): string =>
  tab === 'text' ? `/plan/${plan}` : `/plan/${plan}/${tab}`

/** The tab at `/plan/:id/:page`. 会议模式 lies over the text. */
export const tabAt = (page: string | undefined): Tab | undefined =>
  page === undefined || page === 'meeting' ? 'text' : TABS.find((tab) => tab === page)

/** What can be opened beside the text. A wide screen shows the outline unasked. */
const PANELS = ['outline', 'comments', 'check', 'table', 'history'] as const
export type Panel = (typeof PANELS)[number]

/** Those that a person of this role may see. A summary has no goals or items. */
export const panelsFor = (role: Role, isSummary: boolean): readonly Panel[] =>
  PANELS.filter((name) => (name === 'table' ? !isSummary : name !== 'history' || maySeeHistory(role)))

/** The others show deleted text, or lead out of 会议模式. */
export const PROJECTED_PANELS: readonly Panel[] = ['outline', 'comments', 'check', 'table']

export const PHONE = '(max-width: 767px)'

/** Whether an open panel replaces the text (plan.css). */
export const isPhone = (): boolean => matchMedia(PHONE).matches
/** Whether an open panel lies over the text (plan.css). */
export const hasDrawers = (): boolean => matchMedia('(max-width: 1199px)').matches
