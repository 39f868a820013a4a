import * as Y from 'yjs'
import { shortHashOf } from '#shared/plan/lib/hash.ts'
import { unlabelled } from './lineLabel.ts'
import type { DocPassages, SpotSpan } from './passages.ts'
import { NODES } from './schema.ts'

/** The table row that a passage's element is in, if any. */
export function rowOf(element: Y.XmlElement | undefined): Y.XmlElement | undefined {
  const row = element?.parent?.parent
  return row instanceof Y.XmlElement && row.nodeName === NODES.tableRow ? row : undefined
}

const lineOf = (element: Y.XmlElement | undefined): unknown => rowOf(element) ?? element

/**
 * Digests of the lines that a span touches, with their months and without. An anchor stores the first. The second
 * matches it after a paragraph has become an item, which is no edit. Labels are left out for the same reason.
 * In a table, a line is a whole row.
 */
export function lineDigests({ passages, elements }: DocPassages, { from, to }: SpotSpan): [string, string] {
  let [first, last] = [from.passage, to.passage]
  while (first > 0 && lineOf(elements[first - 1]) === lineOf(elements[first])) first--
  while (last + 1 < elements.length && lineOf(elements[last + 1]) === lineOf(elements[last])) last++
  const words = passages
    .slice(first, last + 1)
    .map(({ text }) => unlabelled(text).trim())
    .join('')
  const months = elements
    .slice(first, last + 1)
    .map((element) => element.getAttribute('months') ?? '')
    .join('')
  return [shortHashOf(months + words), shortHashOf(words)]
}
