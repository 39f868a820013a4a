import type { BlockId } from '#shared/plan/ids.ts'
import type { Section } from '#shared/plan/plan.ts'

/** Where a row is in the plan. */
export type RowTheme = {
  /** The nearest heading above. */
  section: BlockId | null
  /** That heading and those above it, outermost first. */
  theme: Section[]
  /** Their numbers: 三(二). */
  sectionLabel: string
}

const NUMBER =
  /^\s*(?:[（(]\s*([^）)\s]{1,3})\s*[）)]|([一二三四五六七八九十]{1,3}|\d{1,2}(?:\.\d{1,2})*|[IVX]{1,4})[、.．\s])/u

function numberOf({ heading }: Section): string {
  const [, bracketed, plain = ''] = NUMBER.exec(heading) ?? []
  return bracketed === undefined ? plain : `(${bracketed})`
}

export function themeFinder(sections: readonly Section[]): (section: BlockId | null) => RowTheme {
  const themes = new Map<BlockId | null, RowTheme>()
  let path: Section[] = []
  for (const section of sections) {
    path = [...path.filter(({ level }) => level < section.level), section]
    // 2.1 repeats the number above it.
    const sectionLabel = path
      .map(numberOf)
      .reduce((label, own) => (own.includes('.') ? own : label + own), '')
    themes.set(section.block, { section: section.block, theme: path, sectionLabel })
  }
  return (section) => themes.get(section) ?? { section, theme: [], sectionLabel: '' }
}
