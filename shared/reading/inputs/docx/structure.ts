/**
 * A Word export carries the plan's structure (block types, months, corrections) in a custom XML part, so that it
 * imports exactly. The part holds positions in the document's text instead of the text, so a passage deleted in
 * Word does not live on in it. It applies only while document.xml is unchanged.
 */
import { xchacha20poly1305 } from '@noble/ciphers/chacha.js'
import { strFromU8, strToU8 } from 'fflate'
import { fromBase64, toBase64 } from 'lib0/buffer'
import { digest } from 'lib0/hash/sha256'
import { z } from 'zod'
import { hashOf } from '#shared/plan/lib/hash.ts'
import { type PlanContent, readPlanJson } from '../planJson.ts'
import { visitXml } from './xml.ts'

export const STRUCTURE_PART = 'customXml/item1.xml'
export const STRUCTURE_NAMESPACE = 'urn:gongni:structure:1'

const NONCE_BYTES = 24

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

/**
 * The part for a plan whose fields are not printed as typed, so that positions cannot give its text. It is encrypted
 * under the hash of document.xml, which an edited file no longer has.
 */
export function sealStructure(planFile: object, documentXml: string): string {
  const json = strToU8(JSON.stringify(planFile))
  const nonce = digest(strToU8(JSON.stringify([documentXml, planFile]))).slice(0, NONCE_BYTES)
  const data = xchacha20poly1305(digest(strToU8(documentXml)), nonce).encrypt(json)
  return `${openingTag(documentXml)}${toBase64(nonce)}.${toBase64(data)}</structure>`
}

function unsealed(content: string, documentXml: string): string {
  if (content.startsWith('{')) return content
  const [nonce = '', data = ''] = content.split('.')
  return strFromU8(
    xchacha20poly1305(digest(strToU8(documentXml)), fromBase64(nonce)).decrypt(fromBase64(data)),
  )
}

/** The exported plan; null if the part is another program's, is invalid, or the document has changed. */
export function readStructure(part: string, documentXml: string): PlanContent | null {
  if (!part.includes(STRUCTURE_NAMESPACE) || !part.startsWith(openingTag(documentXml))) return null
  const printed = textContent(documentXml)
  let cursor = 0
  try {
    const planFile: unknown = JSON.parse(unsealed(textContent(part), documentXml), (key, value: unknown) => {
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
