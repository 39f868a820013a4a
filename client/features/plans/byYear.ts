import type { HomePlan } from '../../sync/plans/homePlans.ts'

/** A plan that this device has, but no list of the server's yet, has only its title to say it. */
const YEAR = /(?:19|20)\d\d/u

/** Plans under the year that they are for, newest year first; those that name none (201x年) at the end. */
export function byYear<T extends Pick<HomePlan, 'period' | 'title'>>(
  plans: readonly T[],
  noYear: string,
): [string, T[]][] {
  const groups = Map.groupBy(
    plans,
    ({ period, title }) => period.from?.slice(0, 4) ?? YEAR.exec(title ?? '')?.[0] ?? noYear,
  )
  const rank = (year: string): string => (year === noYear ? '' : year)
  return [...groups].toSorted(([a], [b]) => (rank(a) < rank(b) ? 1 : -1))
}
