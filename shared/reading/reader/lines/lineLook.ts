/** Divides a line into its words and the signs around them, by which lines are compared with their neighbours. */
import { memoize } from '#shared/plan/lib/memoize.ts'
import { printNumber, typedNumber } from '#shared/plan/numbering/numbering.ts'
import { datesIn } from '../phrases/dates.ts'
import { type LineShape, shapeOfLine } from './lineShapes.ts'

export type Look = {
  /** The style of its number, letter or bullet, which is the same for all entries of a list; '' for none. */
  marker: string
  /** Without the marker, a note in brackets, and a colon or an ornament at the end. */
  words: string
  /** The colon, question mark or ornament. */
  ending: string
  note: string
  /** It is a few words without a figure, a date or punctuation. */
  isBare: boolean
  shape: LineShape
}

const MARKERS: readonly [string, RegExp][] = [
  ['a.', /^\(?(?:[a-h]|[ivx]{1,4})[.)] ?(?=\p{L}{2}|\d)/u],
  ['A.', /^(?:\(?[A-H][.)、] ?(?=\p{L}{2})|[甲乙丙丁戊己][、.．])/u],
  [
    'Part 1',
    /^[A-Z][A-Za-z]{3,8} (?:\d[:.]?(?: [-–—])?|(?:[A-H]|[Oo]ne|[Tt]wo|[Tt]hree|[Ff]our)(?:[:.]| [-–—])) (?=[A-Z])/u,
  ],
  ['1.1', /^\d(?:\.\d\d?)+ /u],
]
const ORNAMENT = /^(?:(?![\p{Sc}\p{Pi}"'(（《「@\uFFFC])[\p{P}\p{S}\p{M}\u200D] ?){1,6}/u
const ENDING = /(?: ?(?![.。,，;；%)）”"’'》」])[\p{P}\p{S}\p{M}]){1,6}$/u
const NOTE = / ?[（(][^()（）]{1,24}[)）]$/u
const FEW_WORDS =
  /^(?:[\p{sc=Latin}’'-]+(?:,? (?!- )[\p{sc=Latin}’'&/+-]+|\/\w+){0,8}|\p{sc=Han}[\p{sc=Han}“”、·/ \u3000]{0,15})$/u
const YEAR = / ?\b20\d\d(?:[-–/]\d+)?(?:年度?)?/u

function markerOf(text: string): [style: string, written: string] {
  const number = typedNumber(text)
  if (number !== null) return [printNumber(number.text.trim(), 1), number.text]
  const [style, rule = ORNAMENT] = MARKERS.find(([, one]) => one.test(text)) ?? []
  const [written = ''] = rule.exec(text) ?? []
  return [style ?? written.trim(), written]
}

export const lookOf = memoize((text): Look => {
  const [marker, { length }] = markerOf(text)
  const [ending = ''] = ENDING.exec(text.slice(length)) ?? []
  const whole = text.slice(length, text.length - ending.length)
  const words = whole.replace(NOTE, '')
  return {
    marker,
    words,
    ending: ending.trim(),
    note: whole.slice(words.length),
    isBare:
      FEW_WORDS.test(words.replace(YEAR, '').trim()) &&
      !/\d/u.test(whole.replace(YEAR, '')) &&
      datesIn(words).length === 0,
    shape: shapeOfLine(text),
  }
})

export const isMonth = ({ shape }: Look): boolean => shape === 'month' || shape === 'monthLine'

/** A few words and nothing else, as both a heading and a short task are. */
export const isPlain = (look: Look): boolean => look.isBare && look.marker === '' && !isMonth(look)
