/** Weighs the evidence that a line in a list or under a month is a remark or a total, and none of its entries. */
import { isIssuer } from '../front/signature.ts'
import { remarkSign } from '../items/remarks.ts'
import { soundsLikeWork, startsWithAction } from '../items/workWords.ts'
import { datesIn } from '../phrases/dates.ts'
import { hasOtherLabel } from '../phrases/details.ts'
import { frequencyIn } from '../phrases/recurrence.ts'
import { scoreOf, type Sign } from '../text/namedRule.ts'
import { hasMonthlessLabel } from './lineKinds.ts'
import type { Look } from './lineLook.ts'
import { isLabelledTask } from './lineNumbers.ts'

/** `entries` are those above the line that it can be compared with. `isAtEnd` holds for a section's last few lines. */
type Place = {
  text: string
  entries: readonly Look[]
  isBelowRemark: boolean
  isAtEnd: boolean
  isLast: boolean
}

const hasStop = (text: string): boolean => /[。；;.!！]$/u.test(text)
const isMarked = ({ marker, shape }: Look): boolean => marker !== '' || shape === 'monthLine'

/** 一共三万, "Funding for the whole plan: £900". */
const SUMS_UP =
  /^[^\d\p{Sc}，,（(]{0,24}(?:[总總](?![结結工务務])|一共|^共[计計需\s\d]|\b(?:total|whole|altogether|in all)\b).{0,30}(?:\d{3}|\p{Sc}|[万萬千])/iu
const POINTS_BACK = /^(?:[这這那]|(?:That|These|It|They|There)\b|This (?!month|term|year))/u

const SIGNS: readonly Sign<Place>[] = [
  [6, 'has the grammar of a remark', ({ text }) => remarkSign(text) !== undefined],
  [
    -4,
    'shares that with an entry',
    ({ text, entries }) =>
      remarkSign(text) !== undefined && entries.some(({ words }) => remarkSign(words) === remarkSign(text)),
  ],
  [7, 'sums up', ({ text }) => SUMS_UP.test(text)],
  [5, 'points back', ({ text }) => POINTS_BACK.test(text)],
  [4, 'is in brackets', ({ text }) => /^[（(][^（()）]*[)）]$/u.test(text)],
  [
    2,
    'is a labelled detail',
    ({ text }) => hasOtherLabel(text) && !hasMonthlessLabel(text) && !isLabelledTask(text),
  ],
  [
    4,
    'is a sentence among notes',
    ({ text, entries }) =>
      hasStop(text) &&
      entries.length > 0 &&
      entries.filter(({ words }) => hasStop(words)).length <= entries.length / 4,
  ],
  [2, 'lacks the marker of the entries', ({ entries }) => entries.length > 1 && entries.every(isMarked)],
  [2, 'is below a remark', ({ isBelowRemark }) => isBelowRemark],
  [2, 'is near the end', ({ isAtEnd }) => isAtEnd],
  [1, 'is the last line', ({ isLast }) => isLast],
  [3, 'signs the plan', ({ text, isLast }) => isLast && isIssuer(text) && text.startsWith('The ')],
  [-2, 'is a single Chinese clause', ({ text }) => /^[^，]+。$/u.test(text) && !remarkSign(text)],
  [-2, 'names work', ({ text }) => soundsLikeWork(text)],
  [-4, 'starts with a verb', ({ text }) => startsWithAction(text)],
  [-4, 'has a time', ({ text }) => datesIn(text).length > 0 || frequencyIn(text) !== null],
  [-3, 'ends with a note', ({ text }) => /.[（(].*[)）]$/u.test(text)],
]
const MIN_SCORE = 6

export const isAside = (place: Place): boolean => scoreOf(SIGNS, place) >= MIN_SCORE
