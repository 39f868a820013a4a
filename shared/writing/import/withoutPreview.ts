/** Imports for commands, routes and programs, where nobody sees a preview and chooses. */
import { firstPlacement } from '#shared/plan/fields/fieldPlacement.ts'
import { BlockId } from '#shared/plan/ids.ts'
import { clutterIn } from '#shared/reading/inputs/clutter.ts'
import { plansIn } from '#shared/reading/inputs/collection.ts'
import { type Omission, OMISSION_NAMES } from '#shared/reading/inputs/omissions.ts'
import type { PlanContent } from '#shared/reading/inputs/planJson.ts'
import type { ImportedSource } from '#shared/reading/inputs/textToBlocks.ts'
import { importPlan } from './importPlan.ts'
import { newFront } from './newFront.ts'
import { isSelectedByDefault, type ReadPart, readParts } from './readParts.ts'

/** The preview shows the last two kinds as choices. */
export const LEFT_OUT_NAMES = {
  ...OMISSION_NAMES,
  clutter: ['网页上的杂项', '網頁上的雜項', 'A line that seems to be a web page’s'],
  preface: ['没有计划内容的部分', '沒有計畫內容的部分', 'A part without plan content'],
} as const

export type OmittedText = { kind: keyof typeof LEFT_OUT_NAMES; text: string }
export type PlansToImport = { plans: [ReadPart, ...ReadPart[]]; omitted: OmittedText[] }

const MAX_EXCERPT = 100

const isEmpty = ({ blocks, files }: PlanContent): boolean =>
  !files?.size && blocks.every(({ text }) => text.trim() === '')

const excerptOf = ({ blocks }: PlanContent): string =>
  Array.from(blocks.find(({ text }) => text.trim() !== '')?.text.trim() ?? '')
    .slice(0, MAX_EXCERPT)
    .join('')

/**
 * The plans that the preview selects at first, or all if it selects none. `keepsAll` keeps a web page's lines and
 * every part. Null if nothing is left.
 */
export function plansToImport(
  source: ImportedSource,
  makeId: () => BlockId,
  keepsAll: boolean,
): PlansToImport | null {
  const { parts, omitted, clutter } = readParts(source, makeId, !keepsAll)
  const selected = parts.filter(isSelectedByDefault)
  const chosen = new Set(keepsAll || selected.length === 0 ? parts : selected)
  const [first, ...others] = [...chosen].filter((part) => !isEmpty(part))
  if (first === undefined) return null
  return {
    plans: [first, ...others],
    omitted: [
      ...omitted,
      ...(keepsAll ? [] : clutter).map((text): OmittedText => ({ kind: 'clutter', text })),
      ...parts.flatMap((part): OmittedText[] =>
        chosen.has(part) ? [] : [{ kind: 'preface', text: excerptOf(part) }],
      ),
    ],
  }
}

/** `unused` has the annex's words that the text could not take. */
type OnePlan = { content: PlanContent; planCount: number; unused: Omission[] }

/**
 * A whole file as one plan, whose blocks are b1, b2 and so on. A web page's lines stay, and are not read. A file that
 * holds a stored plan keeps that plan's settings, and any other gets those of an import.
 */
export function readAsOnePlan(source: ImportedSource): OnePlan {
  let count = 0
  const document = { ...source, passed: clutterIn(source.text) }
  const { unused, ...content } = importPlan(document, () => BlockId.parse(`b${(count += 1)}`))
  const { front, blocks } = content
  return {
    content: source.content
      ? content
      : { ...content, front: newFront({ ...front, fields: firstPlacement(front, blocks) }, blocks) },
    planCount: plansIn(source).length,
    unused: unused.map((text) => ({ kind: 'annex', text })),
  }
}
