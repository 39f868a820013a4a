/** The custom XML part in which an adopted Word file carries its frozen plan (docs/develop/formats.md). */
import { z } from 'zod'
import { failFast } from '#shared/plan/validation/failFast.ts'
import { MAX_LETTERHEAD_LENGTH } from '#shared/plan/blocks/masthead.ts'
import type { OfficePackage } from '#shared/reading/inputs/docx/parts.ts'
import { readValues } from '#shared/reading/inputs/docx/stamp.ts'
import { escapeJsonForXml } from '#shared/reading/inputs/docx/structure.ts'
import { ADOPTION_NOTE, CORRECTION_LINE } from '#shared/reading/inputs/exportMarks.ts'
import { walk } from '#shared/reading/render/walk.ts'
import { MAX_CORRECTIONS } from '#shared/record/adoption/events.ts'
import { fingerprintOf, FrozenPlan } from '#shared/record/adoption/frozen.ts'
import { canonical } from '#shared/record/journal.ts'

export const ADOPTED_NAMESPACE = 'urn:gongni:adopted:1'

const MAX_NOTE_LENGTH = 300
const MAX_CORRECTION_LENGTH = 1_200

/** What the export printed besides the plan. The code does not cover it. */
export const AddedLines = z.object({
  /** The red head and 文号, unless they are the plan's own. */
  head: z.array(z.string().max(MAX_LETTERHEAD_LENGTH)).max(2),
  /** The 题注: the date and the meeting. */
  note: z.string().max(MAX_NOTE_LENGTH).regex(ADOPTION_NOTE),
  /** The lines after the text. */
  corrections: z
    .array(z.string().max(MAX_CORRECTION_LENGTH).regex(CORRECTION_LINE))
    .max(MAX_CORRECTIONS)
    .optional(),
})
export type AddedLines = z.infer<typeof AddedLines>

const MAX_TABLE_POSITIONS = 2_000_000

const tablePositions = ({ document }: FrozenPlan): number =>
  [...walk(document.blocks)].reduce(
    (sum, one) => sum + (one.type === 'table' ? one.columns * (one.rows.length + 1) : 0),
    0,
  )

/** A few bytes could otherwise declare a table that takes all memory to fill. */
const Content = AddedLines.extend({
  frozen: FrozenPlan.refine((one) => tablePositions(one) <= MAX_TABLE_POSITIONS),
})

export type AdoptedPart = AddedLines & { frozen: FrozenPlan; fingerprint: string }

export const writeAdoptedPart = (frozen: FrozenPlan, added: AddedLines): string =>
  `<adopted xmlns="${ADOPTED_NAMESPACE}">${escapeJsonForXml(canonical({ ...added, frozen }))}</adopted>`

function parse(xml: string): AdoptedPart | 'damaged' {
  try {
    const stored = JSON.parse(readValues(xml).get('adopted') ?? '') as { frozen: unknown }
    // Hashed as stored, with any field that the schema would drop.
    return { ...failFast(Content).parse(stored), fingerprint: fingerprintOf(canonical(stored.frozen)) }
  } catch {
    return 'damaged'
  }
}

/** Null if the file has no such part. Word renumbers custom XML parts. */
export function readAdoptedPart(parts: OfficePackage): AdoptedPart | 'damaged' | null {
  const [xml, ...others] = parts.customXml().filter((part) => part.includes(ADOPTED_NAMESPACE))
  if (xml === undefined) return null
  return others.every((other) => other === xml) ? parse(xml) : 'damaged'
}
