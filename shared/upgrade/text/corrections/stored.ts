/** The JSON in the attributes. `was` is what the text said when it was corrected. */
import { z } from 'zod'
import { parseUntrustedJson } from '#shared/plan/lib/parseJson.ts'
import { Amount, Comparator, Deadline, Every, Month, Part } from '#shared/plan/plan.ts'
import { FIELD_ATTRIBUTES, FIGURE_ATTRIBUTES } from './attributes.ts'

const FIGURE = {
  comparator: Comparator,
  value: z.number().nullable(),
  valueMax: z.number().nullable(),
  unit: z.string().max(20).nullable(),
}

const CorrectedFigure = z
  .object({
    ...FIGURE,
    /** `metric` tells goals with the same figure apart, and `among` counts them if there were several. */
    was: z.object({ ...FIGURE, metric: z.string().max(60), among: z.int().positive() }).partial(),
    slot: z.int(),
  })
  .partial()
export type CorrectedFigure = z.infer<typeof CorrectedFigure>

const Words = z.array(z.string().max(60)).max(20)

const Stored = z
  .object({
    figures: z.array(CorrectedFigure).max(FIGURE_ATTRIBUTES.length),
    deadline: Deadline.nullable(),
    owners: Words,
    months: z.array(Month).max(12),
    part: Part.nullable(),
    pending: z.boolean(),
    recurrence: z.object({ every: Every, text: z.string().max(60) }).nullable(),
    /** With `valueMax` it is a range. */
    amount: z
      .object({
        comparator: Amount.shape.comparator.exclude(['range']).optional(),
        value: z.number(),
        valueMax: z.number().optional(),
        unit: z.string().max(20),
        per: z.string().max(100).optional(),
      })
      .nullable(),
    was: z.partialRecord(z.enum(FIELD_ATTRIBUTES), Words),
  })
  .partial()
type Stored = z.infer<typeof Stored>

export type CorrectedKey = (typeof FIELD_ATTRIBUTES)[keyof typeof FIELD_ATTRIBUTES]
export type StoredAttributes = Readonly<Record<string, unknown>>
export type StoredField = {
  attribute: string
  key: CorrectedKey
  values: Pick<Stored, CorrectedKey>
  was: string[]
}
export type StoredFigure = { attribute: string; figure: CorrectedFigure }

/** What cannot be read corrects nothing. */
export const parse = (json: unknown): Stored => parseUntrustedJson(Stored, json) ?? {}

export const storedFields = (attributes: StoredAttributes): StoredField[] =>
  Object.entries(FIELD_ATTRIBUTES).flatMap(([attribute, key]) => {
    const { [key]: value, was } = parse(attributes[attribute])
    return value === undefined ? [] : { attribute, key, values: { [key]: value }, was: was?.[key] ?? [] }
  })

export const storedFigures = (attributes: StoredAttributes): StoredFigure[] =>
  FIGURE_ATTRIBUTES.flatMap((attribute) =>
    (parse(attributes[attribute]).figures ?? []).map((figure) => ({ attribute, figure })),
  )
