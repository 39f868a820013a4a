/**
 * A Word export carries the plan's structure (block types, months, corrections) in a custom XML part, so that it
 * imports exactly. The part holds positions in the document's text instead of the text, so a passage deleted in
 * Word does not live on in it. It applies only while document.xml is unchanged.
 */
import { z } from 'zod'
import { hashOf } from '#shared/plan/hash.ts'
import { type PlanContent, readPlanJson } from '../planJson.ts'
import { visitXml } from './xml.ts'

export const STRUCTURE_PART = 'customXml/item1.xml'
export const STRUCTURE_NAMESPACE = 'urn:gongni:structure:1'

const TextNode = z.looseObject({ type: z.literal('text'), text: z.string() })
/** How many characters to skip, and how many to take. */
const Slice = z.tuple([z.int().nonnegative(), z.int().nonnegative()])

const openingTag = (documentXml: string): string =>
  `<structure xmlns="${STRUCTURE_NAMESPACE}" document="${documentXml.length}:${hashOf(documentXml)}">`

function textContent(xml: string): string {
  let text = ''
  visitXml(xml, {
    open: ({ name }) => {
      if (name === 'tab') text += '\t'
      if (name === 'br') text += '\n'
    },
    close: () => undefined,
    text: (part) => {
      text += part
    },
  })
  return text
}

export const escapeJsonForXml = (json: string): string =>
  json.replace(/[<>&\ufffe\uffff]/gu, (char) => `\\u${char.charCodeAt(0).toString(16).padStart(4, '0')}`)

/** The part for a JSON export's content. `asPrinted` gives a text as the document has it. */
export function writeStructure(
  planFile: object,
  documentXml: string,
  asPrinted: (text: string) => string,
): string {
  const printed = textContent(documentXml)
  let cursor = 0
  const json = JSON.stringify(planFile, (key, value: unknown) => {
    const node = /^\d/u.test(key) ? TextNode.safeParse(value).data : undefined
    if (node === undefined) return value
    const text = asPrinted(node.text)
    // Blank paragraphs at the end are not printed.
    const start = text.trim() === '' ? -1 : printed.indexOf(text, cursor)
    if (start < 0) return value
    const slice = [start - cursor, text.length]
    cursor = start + text.length
    return { ...node, text: slice }
  })
  return `${openingTag(documentXml)}${escapeJsonForXml(json)}</structure>`
}

/** The exported plan; null if the part is another program's, is invalid, or the document has changed. */
export function readStructure(part: string, documentXml: string): PlanContent | null {
  if (!part.includes(STRUCTURE_NAMESPACE) || !part.startsWith(openingTag(documentXml))) return null
  const printed = textContent(documentXml)
  let cursor = 0
  try {
    const planFile: unknown = JSON.parse(textContent(part), (key, value: unknown) => {
      if (key !== 'text' || !Array.isArray(value)) return value
      const [skip, length] = Slice.parse(value)
      cursor += skip + length
      return printed.slice(cursor - length, cursor)
    })
    const read = readPlanJson(JSON.stringify(planFile))
    return read.ok ? read.content : null
  } catch {
    // The visible text can still be imported.
    return null
  }
}
