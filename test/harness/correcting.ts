/** Stores corrections as the releases did. Today's code only reads and removes them. */
import * as Y from 'yjs'
import { CORRECTED_KEYS, type CorrectedValues, packCorrections } from '#shared/plan/decisions/correction.ts'
import { readPlan } from '#shared/reading/reader/read.ts'
import { blocksOfDoc } from '#shared/text/fromDoc.ts'
import { BODY, NODES } from '#shared/text/schema.ts'
import { FIELD_ATTRIBUTES } from '#shared/upgrade/text/corrections/attributes.ts'
import type { StoredField } from '#shared/upgrade/text/corrections/stored.ts'
import { type Said, traceOf, wasOf } from '#shared/upgrade/text/corrections/traces.ts'

export type FixFields = Omit<CorrectedValues, 'amount'> & Pick<StoredField['values'], 'amount'>

/** The attributes that correct the entry `at` of those that a block's words give. */
export function fixAttributes(fields: FixFields, said: readonly Said[] = [], at = 0): Record<string, string> {
  const entry = said[at] ?? {}
  const attributes: Record<string, string> = {}
  for (const [name, key] of Object.entries(FIELD_ATTRIBUTES))
    if (key in fields)
      attributes[name] = JSON.stringify({ [key]: fields[key], was: { [key]: traceOf(key, entry) } })
  const figure = CORRECTED_KEYS.target.filter((key) => key in fields).map((key) => [key, fields[key]])
  if (figure.length > 0)
    attributes[`fixFigure${at}`] = JSON.stringify({
      figures: [{ ...Object.fromEntries(figure), slot: at, was: wasOf(entry, said) }],
    })
  return attributes
}

/** The same as a block's `fix`. */
export const fixOf = (...correction: Parameters<typeof fixAttributes>): string | null =>
  packCorrections(fixAttributes(...correction))

/** The goals and items of a text, in their order. */
export const correctable = (doc: Y.Doc): Y.XmlElement[] =>
  doc
    .getXmlFragment(BODY)
    .toArray()
    .filter((node) => node instanceof Y.XmlElement)
    .filter(({ nodeName }) => nodeName === NODES.goal || nodeName === NODES.monthlyItem)

export function correctIn(doc: Y.Doc, block: Y.XmlElement | undefined, fields: FixFields, at = 0): void {
  if (block === undefined) throw new Error('there is no such block')
  const { front, blocks } = blocksOfDoc(doc)
  const plan = readPlan(
    front,
    blocks.map((one) => ({ ...one, fix: null })),
  )
  const said = [...plan.goals, ...plan.monthly].filter((one) => one.block === block.getAttribute('id'))
  doc.transact(() => {
    for (const [name, value] of Object.entries(fixAttributes(fields, said, at % Math.max(1, said.length))))
      block.setAttribute(name, value)
  })
}

/** A text that knows what all of these know. */
export function mergedDoc(...docs: readonly Y.Doc[]): Y.Doc {
  const merged = new Y.Doc()
  for (const doc of docs) Y.applyUpdate(merged, Y.encodeStateAsUpdate(doc))
  return merged
}
