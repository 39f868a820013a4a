import type { BlockId } from '#shared/plan/ids.ts'
import { printChinese } from '#shared/plan/numbering/numerals.ts'
import type { Plan } from '#shared/plan/plan.ts'
import { planName } from '#shared/plan/blocks/planName.ts'
import { clutterIn, countedTitle } from '#shared/reading/inputs/clutter.ts'
import { plansIn, withoutEnd, withoutLines } from '#shared/reading/inputs/collection.ts'
import type { DocumentText } from '#shared/reading/inputs/docx/document.ts'
import { type Omission, Omissions } from '#shared/reading/inputs/omissions.ts'
import type { PlanContent } from '#shared/reading/inputs/planJson.ts'
import type { ImportedSource } from '#shared/reading/inputs/textToBlocks.ts'
import { readPlan } from '#shared/reading/reader/read.ts'
import { importPlan } from './importPlan.ts'

/** One plan of what was read in. */
export type ReadPart = PlanContent & { plan: Plan; characters: number }
/** What was read in: its plans, mostly one, and the lines, or the end of its title, that look like a web page's. */
export type ReadParts = { parts: ReadPart[]; clutter: string[]; omitted: readonly Omission[] }

/** Reads a document's plans; `withoutClutter` leaves out a web page's lines, and what is read is the same. */
export function readParts(
  document: ImportedSource,
  makeId: () => BlockId,
  withoutClutter: boolean,
): ReadParts {
  const numbers = clutterIn(document.text)
  const lines = document.text.split('\n')
  const counted = countedTitle(document.text, numbers)
  const clean = (): DocumentText =>
    withoutLines(counted === null ? document : withoutEnd(document, counted), numbers)
  const parts = plansIn(
    withoutClutter && document.content === undefined ? clean() : { ...document, passed: numbers },
  )
  const omissions = new Omissions()
  return {
    parts: toldApart(
      parts.map((part) => {
        const { unused, ...read } = importPlan(part, makeId)
        for (const words of unused) omissions.add('annex', `${words} `)
        const content = parts.length > 1 ? withName(read) : read
        const { front, blocks } = content
        const characters = blocks.reduce((sum, { text }) => sum + text.length, 0)
        return { ...content, plan: readPlan(front, blocks), characters }
      }),
    ),
    omitted: [...(document.omitted ?? []), ...omissions.list()],
    clutter:
      document.content !== undefined
        ? []
        : [
            ...(counted === null ? [] : [counted.words.trim()]),
            ...numbers.map((number) => lines[number]?.trim() ?? ''),
          ],
  }
}

/** False for a collection's preface, for example. */
export const hasPlanContent = ({ plan }: ReadPart): boolean =>
  plan.sections.length + plan.goals.length + plan.monthly.length > 0

/** In a collection, a part without plan content is usually a preface. */
export const isSelectedByDefault = (part: ReadPart, _index: number, all: readonly ReadPart[]): boolean =>
  all.length === 1 || hasPlanContent(part)

const MAX_NAME_CHARACTERS = 40

/** Names an untitled plan after its first line, such as 篇二. */
function withName(content: PlanContent): PlanContent {
  const { front, blocks } = content
  const line = blocks.find(({ text }) => text.trim() !== '')?.text.trim()
  if (line === undefined || planName(front, blocks) !== null) return content
  return { ...content, front: { ...front, title: Array.from(line).slice(0, MAX_NAME_CHARACTERS).join('') } }
}

/** The parts with their place behind a title that several of them have: 工会工作计划（二）. */
function toldApart(parts: readonly ReadPart[]): ReadPart[] {
  const named = Map.groupBy(parts, ({ plan }) => plan.title ?? '')
  return parts.map((part) => {
    const title = part.plan.title ?? ''
    const alike = named.get(title) ?? []
    if (title === '' || alike.length < 2) return part
    const own = `${title}（${printChinese(alike.indexOf(part) + 1)}）`
    return { ...part, front: { ...part.front, title: own }, plan: { ...part.plan, title: own } }
  })
}
