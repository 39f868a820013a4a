import { z } from 'zod'

/** The columns of a federation's table. A 职工之家 scheme is not the plan, nor its summary the 年终总结. */
export const Category = z.enum(['plan', 'half-year', 'year-end', 'scheme', 'scheme-summary'])
export type Category = z.infer<typeof Category>

type Handed = { category: Category; returned: object | null; adoption: { isVoid?: true | undefined } }
type Unit = { submissions: readonly Handed[] }
type Table = { committees: readonly Unit[]; deadlines: readonly { category: Category }[] }

/** A returned or void document is missing until it is handed in again. */
export const hasSubmitted = ({ submissions }: Unit, category: Category): boolean =>
  submissions.some((one) => one.category === category && one.returned === null && !one.adoption.isVoid)

const USUAL: readonly Category[] = ['plan', 'year-end', 'scheme']

/** The usual columns, and any other that has a deadline or a document. */
export function categoriesOf({ committees, deadlines }: Table): Category[] {
  const used = new Set(
    [...deadlines, ...committees.flatMap(({ submissions }) => submissions)].map(({ category }) => category),
  )
  return Category.options.filter((category) => USUAL.includes(category) || used.has(category))
}
