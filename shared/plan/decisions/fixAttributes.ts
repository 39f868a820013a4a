import { FIRST_SLOTS, SLOTS } from './figureFix.ts'
import { type Fix, parseFix, printFix, together, WHOLE_FIELDS, type WholeField } from './fix.ts'

/**
 * How a block's corrections are stored: one attribute for each field and each figure, so that concurrent corrections
 * of different fields all survive a merge (RULES R9). Within one field, the last writer wins.
 *
 * Up to schema 2, all were in `fix`. It still applies to a field whose own attribute is null; '' overrides it with no
 * correction. `fix` is never written again, because one of two concurrent writes would be lost.
 */
type Attributes = Readonly<Record<string, unknown>>

const BEFORE = 'fix'
const nameOf = (field: WholeField): string => `fix${field.slice(0, 1).toUpperCase()}${field.slice(1)}`
const figureName = (slot: number): string => `fixFigure${slot}`

const FIELDS: ReadonlyMap<string, WholeField> = new Map(WHOLE_FIELDS.map((field) => [nameOf(field), field]))
const NAMES: readonly string[] = [
  ...FIELDS.keys(),
  ...Array.from({ length: SLOTS }, (_, at) => figureName(at)),
]

const ALL: readonly string[] = [BEFORE, ...NAMES]
const KNOWN: ReadonlySet<string> = new Set(ALL)

/** The attributes with their defaults. */
export const FIX_ATTRIBUTES: Readonly<Record<string, null>> = Object.fromEntries(
  ALL.map((name) => [name, null]),
)

const FURTHER = new Set(Array.from({ length: SLOTS }, (_, at) => figureName(at)).slice(FIRST_SLOTS))

/** A monthly item's attributes. They omit those of a goal's further figures, because a plan has many items. */
export const ITEM_FIX_ATTRIBUTES: Readonly<Record<string, null>> = Object.fromEntries(
  ALL.filter((name) => !FURTHER.has(name)).map((name) => [name, null]),
)

/** The part of the corrections that the attribute `name` stores. */
function partOf({ figures = [], was, ...fields }: Fix, name: string): Fix {
  const field = FIELDS.get(name)
  if (field === undefined)
    return together([{ figures: figures.filter(({ slot }) => figureName(slot) === name) }])
  return fields[field] === undefined
    ? {}
    : together([{ [field]: fields[field], ...(was === undefined ? {} : { was }) }])
}

const before = (attributes: Attributes): Fix => parsed(attributes[BEFORE])
const parsed = (value: unknown): Fix => parseFix(typeof value === 'string' ? value : null)

/** The corrections in a block's attributes. */
export function fixIn(attributes: Attributes): Fix {
  if (Object.keys(attributes).every((name) => (attributes[name] ?? null) === null || !KNOWN.has(name)))
    return {}
  const old = before(attributes)
  return together(
    NAMES.map((name) => partOf((attributes[name] ?? null) === null ? old : parsed(attributes[name]), name)),
  )
}

/** The attributes to set for these corrections. Unchanged ones are left out. */
export function fixChanges(attributes: Attributes, fix: Fix): [name: string, value: string | null][] {
  const [now, old] = [fixIn(attributes), before(attributes)]
  return NAMES.flatMap((name) => {
    const json = printFix(partOf(fix, name))
    if (json === printFix(partOf(now, name))) return []
    return [[name, json ?? (printFix(partOf(old, name)) === null ? null : '')]]
  })
}

/** New values for the attributes that store more than `fix`, which is what is left of their corrections. */
export function reducedAttributes(attributes: Attributes, fix: Fix): Record<string, string> {
  const inherited = NAMES.filter((name) => (attributes[name] ?? null) === null)
  const reduced = ALL.flatMap((name) => {
    if ((attributes[name] ?? null) === null) return []
    const json = printFix(together((name === BEFORE ? inherited : [name]).map((one) => partOf(fix, one))))
    return json === printFix(parsed(attributes[name])) ? [] : [[name, json ?? '']]
  })
  return Object.fromEntries(reduced)
}
