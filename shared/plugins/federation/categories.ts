import { Category } from '#shared/record/category.ts'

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
