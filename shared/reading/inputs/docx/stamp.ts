import type { OfficePackage } from './parts.ts'
import { BadXml, visitXml } from './xml.ts'

/** Identifies the plan and version that a Word file was exported from (docs/develop/formats.md). */
export type WordStamp = { format: string; tag: string; version: string; data: string }

export const STAMP_NAMESPACE = 'urn:gongni:stamp'
/** Followed by the chunk's index. */
export const STAMP_PROPERTY = 'Gongni'

export const encodeStamp = ({ format, tag, version, data }: WordStamp): string =>
  [format, tag, version, data].join('.')

/** The text inside a part's elements, by the element's `name` attribute or else its own name. */
export function readValues(xml: string | null): Map<string, string> {
  const values = new Map<string, string>()
  const names: string[] = []
  visitXml(xml, {
    open: ({ name, attributes }) => void names.push(attributes['name'] ?? name),
    close: () => void names.pop(),
    text: (text) => {
      const key = names[1] ?? names[0] ?? ''
      values.set(key, (values.get(key) ?? '') + text.trim())
    },
  })
  return values
}

/** Every copy of the stamp that the word processor kept. Word renumbers custom XML parts. */
export function readStamps(parts: OfficePackage): WordStamp[] {
  const valuesOf = (path: string, marker: string): Map<string, string> => {
    try {
      const xml = parts.xml(path)
      return readValues(xml?.includes(marker) ? xml : null)
    } catch (cause) {
      // Malformed metadata must not keep the text from being imported.
      if (cause instanceof BadXml) return new Map()
      throw cause
    }
  }
  const properties = valuesOf('docProps/custom.xml', STAMP_PROPERTY)
  let joined = ''
  for (let index = 0; properties.has(STAMP_PROPERTY + index); index++)
    joined += properties.get(STAMP_PROPERTY + index)
  const copies = [...parts.files.keys()]
    .filter((path) => /^customXml\/item\d+\.xml$/u.test(path))
    .map((path) => valuesOf(path, STAMP_NAMESPACE).get('stamp') ?? '')
  return [...copies, joined].flatMap((copy) => {
    const [format = '', tag = '', version = '', data = ''] = copy.split('.')
    return tag === '' ? [] : [{ format, tag, version, data }]
  })
}
