/** Ending, joining and separating sentences. Nothing here changes a word. */
import type { Context } from './context.ts'
import type { SummaryWords } from './words/zh-Hans.ts'

const LIST_NUMBER =
  /^\s*(?:[(（][\d一二三四五六七八九十]{1,3}[)）]、?|(?:\d{1,2}|[一二三四五六七八九十]{1,3})\s?[、.．)）](?!\d)|[一二三四五六七八九十]是|[-•·*]\s|[•①-⑩])\s*/u
const ENCLOSED = /“[^“”]*”|「[^「」]*」|《[^《》]*》|（[^（）]*）|\([^()]*\)/gu
/** In Chinese characters. */
const PARAGRAPH_LENGTH = 240

const oneLine = (text: string): string => text.trim().replace(/\s*\n\s*/gu, ' ')

export const withoutListNumber = (text: string): string => text.replace(LIST_NUMBER, '').trim()

/** For a heading, a cell or a list: on one line, and without a final stop. */
export const asName = (text: string): string => oneLine(text).replace(/[。.；;，,：:、]{1,3}$/u, '')

const letters = (text: string): string => withoutListNumber(text).replace(/[\p{P}\s]/gu, '')

/** Whatever their numbers and punctuation. */
export const hasSameLetters = (a: string, b: string): boolean => letters(a) === letters(b)

/** Drops the name from the start of 口号，征集了12条。 */
export function withoutName(text: string, name: string): string {
  const lead = [...text.matchAll(/，|: /gu)].find(({ index }) => hasSameLetters(text.slice(0, index), name))
  return lead ? text.slice(lead.index + lead[0].length) : text
}

/** On one line, and with a final stop unless it has one. */
export const asSentence = (text: string, { stop }: SummaryWords): string =>
  /[。.！!？?…][”」’"）)]?$/u.test(text.trim()) ? oneLine(text) : oneLine(text).replace(/[；;，,、]?$/u, stop)

/** The points of an answer, without the numbers that the draft gives them again. */
export const answerPoints = (answer: string): string[] =>
  answer.split('\n').map(withoutListNumber).filter(Boolean)

/** Cuts after each stop outside quotations and brackets. The parts join up to the text. */
export function sentencesOfText(text: string): string[] {
  const masked = text.replace(ENCLOSED, (part) => '□'.repeat(part.length))
  const ends = [...masked.matchAll(/[。！？]+|\. (?![a-z\d])/gu)].map(
    (match) => match.index + match[0].length,
  )
  return [...ends, text.length].map((end, at) => text.slice(ends[at - 1] ?? 0, end)).filter(Boolean)
}

/** Joins passages into paragraphs of about equal length. */
export function paragraphs({ words, lang }: Context, passages: readonly string[]): string[] {
  const total = passages.join('').length
  const length = total / Math.max(1, Math.round(total / (PARAGRAPH_LENGTH * (lang === 'en' ? 3 : 1))))
  let before = 0
  const groups = Map.groupBy(passages.filter(Boolean), (passage) => {
    before += passage.length
    return Math.floor((before - passage.length / 2) / length)
  })
  return [...groups.values()].map((own) => own.join(words.space))
}
