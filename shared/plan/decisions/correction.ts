/** A stored value that overrides what a goal's or an item's words say (RULES R9). It can be removed, and is never written. */
import type { FieldName } from '../fields/fields.ts'
import type { Goal, MonthlyItem } from '../plan.ts'

export type CorrectedValues = Partial<
  Pick<Goal, 'comparator' | 'value' | 'valueMax' | 'unit' | 'deadline' | 'owners'> &
    Pick<MonthlyItem, 'months' | 'part' | 'pending' | 'recurrence' | 'amount'>
>

export type Correction = {
  /** The block's attributes that store it. */
  attributes: readonly string[]
  field: FieldName
  values: CorrectedValues
  /** For a target, the index of its goal in the block, or -1 if there is none. Other fields hold for the whole block. */
  goal?: number
  /** False if the words that it corrected are gone. */
  holds: boolean
}

/** The names that an entry's `fixed` has for each field. */
export const CORRECTED_KEYS: Record<FieldName, readonly (keyof CorrectedValues)[]> = {
  target: ['comparator', 'value', 'valueMax', 'unit'],
  due: ['deadline', 'months', 'part'],
  frequency: ['recurrence'],
  status: ['pending'],
  owners: ['owners'],
  budget: ['amount'],
}

export const isCorrected = ({ fixed }: Pick<Goal, 'fixed'>, name: FieldName): boolean =>
  CORRECTED_KEYS[name].some((key) => fixed.includes(key))

/** A block's `fix`: those of its attributes that store corrections, as one value that can be compared. */
export function packCorrections(attributes: Readonly<Record<string, unknown>>): string | null {
  const names = Object.keys(attributes).filter(
    (name) => name.startsWith('fix') && typeof attributes[name] === 'string' && attributes[name] !== '',
  )
  return names.length === 0 ? null : JSON.stringify(attributes, names.toSorted())
}

export const unpackCorrections = (fix: string | null | undefined): Record<string, string> =>
  fix ? (JSON.parse(fix) as Record<string, string>) : {}

/** The attributes to set, so that these corrections are gone. */
export const removalOf = (corrections: readonly Correction[]): Record<string, null> =>
  Object.fromEntries(corrections.flatMap(({ attributes }) => attributes.map((name) => [name, null])))
