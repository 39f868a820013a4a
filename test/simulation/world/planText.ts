/** The plan's text: one paragraph with a figure, and three to which people add words. */
import * as Y from 'yjs'
import { BODY } from '#shared/text/schema.ts'

export const FIRST_FIGURE = '20'
export const SOURCE = `全年新建兴趣小组${FIRST_FIGURE}个。\n\n组织春游。\n\n慰问职工。\n\n举办讲座。\n`
export const PARAGRAPHS = 4

/** Each word is one character that occurs nowhere else, so no merge can split it or take it for another. */
export const wordAt = (index: number): string => String.fromCodePoint(0x82b1 + index)
export const wordsIn = (text: string): string[] => text.match(/[\u82b1-\u84ff]/gu) ?? []

export function paragraphsOf(doc: Y.Doc): Y.XmlText[] {
  const texts = doc.getXmlFragment(BODY).createTreeWalker((node) => node instanceof Y.XmlText)
  return Array.from(texts) as Y.XmlText[]
}

export const textOf = (doc: Y.Doc): string =>
  paragraphsOf(doc)
    .map((paragraph) => paragraph.toJSON())
    .join('\n')

/** All digits of the text, so that a doubled or half deleted figure shows. */
export const figureIn = (text: string): string => text.replaceAll(/\D/gu, '')

export function appendWord(doc: Y.Doc, paragraph: number, word: string): void {
  const text = paragraphsOf(doc)[paragraph]
  text?.insert(text.length, word)
}

/** Replaces one digit of the figure, as the editor's diff does when 20 is typed over with 25. */
export function replaceDigit(doc: Y.Doc, place: number, digit: string): void {
  const [text] = paragraphsOf(doc)
  if (text === undefined) return
  const index = text.toJSON().search(/\d/u) + place
  doc.transact(() => {
    text.delete(index, 1)
    text.insert(index, digit)
  })
}
