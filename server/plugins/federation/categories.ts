import type { Category } from '#shared/record/category.ts'
import { isScheme } from '#shared/plugins/year/progress/scores/scheme.ts'
import type { DocumentKind } from '#shared/plugins/federation/schemas.ts'
import type { Store } from '../../store/store.ts'
import type { PlanRecord } from '../../store/text/plans.ts'
import { loadBaseline } from '../year/progress/loadProgress.ts'

/** A summary that was written in Word and imported has only its title to show it. */
function kindOfTitle(title: string): DocumentKind {
  const isSummary = /总结|總結|summary/i.test(title)
  // 职工之家建设方案工作总结 is a summary, and 工作总结和明年计划 a plan.
  const isPlan = /计划|計[劃畫]|要[点點]|\bplan\b|(?:总结|總結).*方案/i.test(title)
  if (!isSummary || isPlan) return 'plan'
  return /(?<!下)半年|half-year|mid-year/i.test(title) ? 'half-year' : 'year-end'
}

export async function classify(
  store: Store,
  { summary, summarises }: PlanRecord,
  title: string | null,
): Promise<{ kind: DocumentKind; category: Category }> {
  const kind = summary ?? kindOfTitle(title ?? '')
  const summarised = summarises && (await loadBaseline(store, summarises))
  if (!isScheme(summarised ? summarised.title : title)) return { kind, category: kind }
  return { kind, category: kind === 'plan' ? 'scheme' : 'scheme-summary' }
}
