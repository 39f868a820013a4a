/** The forms of GB/T 15834 (punctuation) and GB/T 15835 (numerals). Each is one finding for the whole plan. */
import { standardNumber, typedNumber } from '#shared/plan/numbering/numbering.ts'
import { fullWidthEdits } from '#shared/text/punctuation.ts'
import type { ProofKind } from './finding.ts'
import { blockRule, type ProofHit, rangeOfMatch, type ProofRule } from './rule.ts'

/** `fix` gets the match as written, and its groups as matched. It returns null where the form is right after all. */
type Form = {
  kind: ProofKind
  pattern: RegExp
  fix: (written: string, groups: readonly string[]) => string | null
}

const isRising = (from = '', to = ''): boolean => Number(from) < Number(to)

const FORMS: readonly Form[] = [
  {
    kind: 'document-number',
    pattern: /(?<=\p{Script=Han}\s?)[[［【（(﹝<]\s?((?:19|20)\d\d)\s?[\]］】）)﹞>](?=\s?第?\d{1,4}\s?号)/gu,
    fix: (_, [year]) => `〔${year}〕`,
  },
  {
    // 5～10万 says "from five to a hundred thousand".
    kind: 'range-unit',
    pattern: /(?<![\d.,\-—年月])(\d+(?:\.\d+)?)\s?(?:[-－—–~～]{1,2}|([至到]))\s?(\d+(?:\.\d+)?)[万亿%％]/gu,
    fix: (written, [from, word = '～', to]) =>
      isRising(from, to) ? `${from}${written.at(-1)}${word}${to}${written.at(-1)}` : null,
  },
  {
    kind: 'range-dash',
    pattern:
      /(?<=(?<![\d.:：\-/A-Za-z])(\d{1,4})[年月日万%]?)(?:--?|－|——)(?=(\d{1,4})(?:(学?年|月|日)|[名人次个期天岁元场篇项万%]))/gu,
    fix: (_, [from, to, time]) => (isRising(from, to) ? (time ? '—' : '～') : null),
  },
  {
    kind: 'date-form',
    pattern: /二[零○OoＯ0][零○OoＯ0〇一二三四五六七八九]{2}(?=\s?学?年)/gu,
    fix: (written) => written.replace(/[零○OoＯ0０]/gu, '〇'),
  },
  { kind: 'date-form', pattern: /(?<=\d年)0(?=[1-9]月)|(?<=\d月)0(?=[1-9]日)/gu, fix: () => '' },
  {
    kind: 'ellipsis',
    pattern: /(?<=[\p{Script=Han}、，”])(?:\.{3,6}|。{3,6}|·{3,6}|…(?!…))(?![.。·…\d])/gu,
    fix: () => '……',
  },
  { kind: 'list-comma', pattern: /(?<=[”」])、(?=[“「])|(?<=》)、(?=《)/gu, fix: () => '' },
  { kind: 'quote-form', pattern: /[‚‛„‟]/gu, fix: (written) => ('‚„'.includes(written) ? '“' : '”') },
]

const chineseForms = blockRule((text, block) => {
  const forms = FORMS.flatMap(({ kind, pattern, fix }) =>
    [...text.matchAll(pattern)].flatMap((match) => {
      const { start, end } = rangeOfMatch(match)
      const replacement = fix(block.text.slice(start, end), match.slice(1))
      return replacement === null ? [] : [{ kind, start, end, replacement }]
    }),
  )
  const halfWidth = fullWidthEdits(text).map(({ from, to, text: replacement }) => ({
    kind: 'half-width' as const,
    start: from,
    end: to,
    replacement,
  }))
  // Of two forms that overlap, the earlier one's fix settles both.
  const taken = new Uint8Array(text.length)
  return [...forms, ...halfWidth].flatMap((hit) => {
    if (taken[hit.start] === 1) return []
    taken.fill(1, hit.start, hit.end)
    return [{ ...hit, group: hit.kind }]
  })
})

/** A number before a heading or entry is not part of its text, so its place is empty and `detail` names it. */
const numberForms: ProofRule = ({ blocks, labels }) =>
  blocks.flatMap((block, index): ProofHit[] => {
    const typed = block.kind === 'paragraph' ? (typedNumber(block.text)?.text ?? '') : ''
    const number = typed || (labels[index]?.number ?? '')
    const right = number && standardNumber(number)
    if (right === number) return []
    const kind = 'number-form'
    return [
      {
        kind,
        block,
        start: 0,
        end: typed.length,
        replacement: typed && right,
        detail: number.trim(),
        group: kind,
      },
    ]
  })

/** Taiwan and Hong Kong do put 、 between quotations. */
export const forms: ProofRule = (text) => {
  if (text.plan.lang === 'en') return []
  const numbers = numberForms(text)
  const numberEnds = new Map(numbers.map(({ block, end }) => [block, end]))
  const others = chineseForms(text).filter(
    ({ kind, block, start }) =>
      start >= (numberEnds.get(block) ?? 0) && (kind !== 'list-comma' || text.plan.lang === 'zh-Hans'),
  )
  return [...numbers, ...others]
}
