/** Data that a Word file carries beside its text. */
import { strFromU8, strToU8, type Unzipped } from 'fflate'
import {
  encodeStamp,
  type WordStamp,
  STAMP_NAMESPACE,
  STAMP_PROPERTY,
} from '#shared/reading/inputs/docx/stamp.ts'

const OFFICE = 'http://schemas.openxmlformats.org/officeDocument/2006'
/** A longer stamp is written to the properties without its data. */
const MAX_PROPERTIES_LENGTH = 60_000

export const readPart = (files: Unzipped, path: string): string => strFromU8(files[path] ?? new Uint8Array())

/** Adds customXml/item1.xml or item2.xml. */
export function addCustomXml(files: Unzipped, item: 1 | 2, namespace: string, xml: string): void {
  const append = (path: string, element: string): void => {
    files[path] = strToU8(readPart(files, path).replace(/<\/\w+>\s*$/u, `${element}$&`))
  }
  const relationship = (type: string, target: string): string =>
    `<Relationship Id="rIdCustom${item}" Type="${OFFICE}/relationships/${type}" Target="${target}"/>`
  files[`customXml/item${item}.xml`] = strToU8(xml)
  files[`customXml/itemProps${item}.xml`] = strToU8(
    `<ds:datastoreItem xmlns:ds="${OFFICE}/customXml" ds:itemID="{6B1F0C52-7A43-4E8D-9C35-D20A4F97E1B${item}}">` +
      `<ds:schemaRefs><ds:schemaRef ds:uri="${namespace}"/></ds:schemaRefs></ds:datastoreItem>`,
  )
  files[`customXml/_rels/item${item}.xml.rels`] = strToU8(
    '<Relationships xmlns="http://schemas.openxmlformats.org/package/2006/relationships">' +
      `${relationship('customXmlProps', `itemProps${item}.xml`)}</Relationships>`,
  )
  append('word/_rels/document.xml.rels', relationship('customXml', `../customXml/item${item}.xml`))
  append(
    '[Content_Types].xml',
    `<Override PartName="/customXml/itemProps${item}.xml" ContentType="application/vnd.openxmlformats-officedocument.customXmlProperties+xml"/>`,
  )
}

/** Writes the stamp twice, in case a word processor drops custom XML or custom properties. */
export function addStamp(files: Unzipped, stamp: WordStamp): void {
  addCustomXml(files, 2, STAMP_NAMESPACE, `<stamp xmlns="${STAMP_NAMESPACE}">${encodeStamp(stamp)}</stamp>`)
  const text = encodeStamp(stamp.data.length > MAX_PROPERTIES_LENGTH ? { ...stamp, data: '' } : stamp)
  // Word cuts a property off at 255 characters.
  const properties = (text.match(/.{1,250}/gu) ?? []).map(
    (chunk, index) =>
      `<property fmtid="{D5CDD505-2E9C-101B-9397-08002B2CF9AE}" pid="${index + 2}" name="${STAMP_PROPERTY}${index}">` +
      `<vt:lpwstr>${chunk}</vt:lpwstr></property>`,
  )
  files['docProps/custom.xml'] = strToU8(
    `<Properties xmlns="${OFFICE}/custom-properties" xmlns:vt="${OFFICE}/docPropsVTypes">${properties.join('')}</Properties>`,
  )
}
