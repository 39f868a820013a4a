/** Edits an exported Word file's annex, as a word processor would. */
import type * as Y from 'yjs'
import { blocksOfDoc } from '#shared/text/fromDoc.ts'

export type XmlEdit = (xml: string) => string

const ROW = /<w:tr[ >].*?<\/w:tr>/gu
const CELL = /<w:tc>.*?<\/w:tc>/gu

export const run = (text: string): string => `<w:r><w:t xml:space="preserve">${text}</w:t></w:r>`
const cellOf = (content: string): string => `<w:tc><w:p>${content}</w:p></w:tc>`

/** Replaces a row of the last table. Its header is row 0, so an entry's row is its number. */
export const editRow =
  (row: number, edit: XmlEdit): XmlEdit =>
  (xml) => {
    const start = xml.lastIndexOf('<w:tbl>')
    let at = 0
    return xml.slice(0, start) + xml.slice(start).replace(ROW, (own) => (at++ === row ? edit(own) : own))
  }

/** A negative `column` counts from the end. With an `author`, the new words are a tracked change. */
export const setCell = (row: number, column: number, text: string, author?: string): XmlEdit =>
  editRow(row, (xml) => {
    const index = column < 0 ? (xml.match(CELL)?.length ?? 0) + column : column
    const content = author ? `<w:ins w:author="${author}">${run(text)}</w:ins>` : run(text)
    let at = 0
    return xml.replace(CELL, (own) => (at++ === index ? cellOf(content) : own))
  })

/** What stands between two lines of the text that `setCell` writes. */
export const CELL_BREAKS = {
  paragraphs: '</w:t></w:r></w:p><w:p><w:r><w:t>',
  'a line break': '</w:t><w:br/><w:t>',
  'a tab': '</w:t><w:tab/><w:t>',
}

export const addRow = (after: number, ...cells: string[]): XmlEdit =>
  editRow(after, (xml) => `${xml}<w:tr>${cells.map((text) => cellOf(run(text))).join('')}</w:tr>`)

/** Replaces the first occurrence, which is in the body if that has one. */
export const retype =
  (from: string | RegExp, to: string): XmlEdit =>
  (xml) => {
    const edited = xml.replace(from, to)
    if (edited === xml) throw new Error(`not in the file: ${from}`)
    return edited
  }

export const inTurn =
  (...edits: XmlEdit[]): XmlEdit =>
  (xml) =>
    edits.reduce((edited, edit) => edit(edited), xml)

export const [TITLE, TIME, OWNER, BUDGET, NOTES] = [1, -4, -3, -2, -1] as const

/** The stored words of a plan, a line for each block. */
export const storedText = (doc: Y.Doc): string =>
  blocksOfDoc(doc)
    .blocks.map(({ text }) => text)
    .join('\n')
