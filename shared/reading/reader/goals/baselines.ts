/** Figures that give the level a goal starts from. */
import { pattern, withFlags, words } from '../text/patterns.ts'
import type { Figure } from '../values/figures.ts'
import { FULL_YEAR } from '../values/time/years.ts'
import { type FigureContext, isUnbounded } from './figureRule.ts'
import { COMMITMENT, DIGIT } from './goalWords.ts'

const TO_FIGURE = pattern`^[^，]{0,10}[到至为][^，]{0,4}${DIGIT}`

/** 由2026年的82人增至90人, 比2026年的82人多8人, 在14个驿站的基础上. */
export const isStartingPoint = ({ before, after }: FigureContext): boolean =>
  /^\p{Script=Han}{0,4}(?:以后|之后|以来)$|^[^，]{0,16}[的之]基础上/u.test(after) ||
  (/[由从](?:[^到至为]{0,10}[的年底末均]|[现原目上]\p{Script=Han}{1,2}|约)?$/u.test(before) &&
    TO_FIGURE.test(after)) ||
  /(?<![评占])[比较](?![赛例武重])[^，]{0,8}[年期前底末]度?的?$/u.test(before)

const PRESENT = [
  words`current(?:ly)? now today presently baseline previously was were`,
  'at present',
  "last year(?:[’']s)?",
]
const COMPARED = [
  'compared (?:with|to)',
  '(?:^|up |down )(?:from|on)',
  words`against versus vs\.?`,
  'instead of',
]
const BASELINE_BEFORE = withFlags(
  'i',
  pattern`\b${[PRESENT, COMPARED]}:? (?:(?!to |by )[a-z]+ )?(?:(?:is|at|of) )?$`,
)
const BASELINE_AFTER = withFlags('i', pattern`^(?: [a-z]+)? ${PRESENT}\b`)

/** From 40% to 55%, to 55% from 40%, currently 40%. In "hear from 40 members" the figure is the target. */
export const isEnglishStartingPoint = (before: string, after: string): boolean =>
  BASELINE_BEFORE.test(before) ||
  (BASELINE_AFTER.test(after) && !/\b(?:to|by) $/u.test(before)) ||
  (/\bfrom (?:(?!to )\S+ ){0,3}$/iu.test(before) &&
    (/^(?: \S+){0,4} to (?:[a-z]+ ){0,3}(?:\W?\d|zero)/iu.test(after) ||
      /\bto \D{0,14}\d\S*(?: \S+){0,3} from /iu.test(before)))

const YEARS = withFlags('g', pattern`(?<![\d\p{Sc}])${FULL_YEAR}(?=年|学年|[:：)）/]| [a-z]+:|$)`)
/** （一线职工120人） is a part of the goal. */
const OWN_SUBJECT = /^\p{Script=Han}{3,12}(?<![为数值])\d/u
const AIMS =
  /力争|争取|确保|目标|达|[高升增加降][到至]|其中|含|包括|[底月]前|\b(?:by|target|aim|including|of wh(?:om|ich)|each)\b/iu

/**
 * 培训260人（2026年为210人）: whether a figure only stands beside a goal of its unit, in brackets or with a year. Where that
 * is wrong, the gap for a figure without a goal asks.
 */
export const isBesideGoal = (
  figure: Figure,
  clause: string,
  isInBrackets: boolean,
  unit: string | null,
): boolean =>
  figure.unit?.[0] === unit?.[0] &&
  isUnbounded(figure) &&
  !AIMS.test(clause) &&
  (clause.search(YEARS) >= 0
    ? isInBrackets || !COMMITMENT.test(clause)
    : isInBrackets && !OWN_SUBJECT.test(clause))

/** 2026年入会率为88%，2027年达到95%: whether a clause gives a level, and the next one a later year's aim. */
export function isEarlierYear(clause: string, next: string): boolean {
  const year = clause.match(YEARS)?.at(-1)
  return (
    year !== undefined &&
    !AIMS.test(clause) &&
    /[为有是]\d/u.test(clause) &&
    AIMS.test(next) &&
    (next.includes('今年') || (next.match(YEARS) ?? []).some((later) => later > year))
  )
}

/** Brackets between a measure and its target: 会员（现为210人）增至260人, raise turnout (now 40%) to 55%. */
const INNER_BRACKETS =
  /(?<=\p{L} ?)[（(][^（）()]{1,40}[)）](?=(?:\p{Script=Han}{0,3}[到至达]| (?:to|by) )[^，,\d]{0,12}\d)/gu

/** Offsets are unchanged. */
export const maskInnerBaselines = (text: string): string =>
  text.replace(INNER_BRACKETS, (brackets) => '＊'.repeat(brackets.length))
