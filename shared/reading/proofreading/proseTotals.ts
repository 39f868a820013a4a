/** Totals in running text: after their parts (…，合计5万元) or before them (共5万元，其中…), also over several lines. */
import type { Block } from '#shared/plan/blocks/block.ts'
import { partsMakeTotal, type ProofFigure, proofFiguresIn, isMoney, sumOf, wrongTotal } from './figures.ts'
import { type ProofHit, matchableText, type ProofRule } from './rule.ts'

const TOTAL_WORD =
  /(?:[合共总]计|总共|一共|总额|总预算|总支出|总经费|总费用|共需?)(?:经费|费用|金额|支出|预算|资金|安排|投入|人民币|[为是需:：¥￥\s]){0,4}$/u
const ENGLISH_TOTAL_WORD =
  /\b(?:total(?:l?ing)?|altogether)\b[a-z\s]{0,30}[:=–—\s-]{0,4}(?:\p{Sc}|[A-Z]{3} ?)?$/iu
const STRICT_TOTAL_WORD = /[合共总]计[为:：\s]{0,2}$/u
/** A line that only sums up, unlike an item that ends in its own result (春游共计5000元). */
const TOTAL_LINE =
  /^(?:以上|上述|全年|年度|各项|[一二三四五六七八九十\d]{1,2}[项、.]|活动|经费|费用|预算|支出|[，,\s]){0,6}(?:[合总共]计|总共|共需?|总[额预支经费])|^(?:[Tt]he |[Gg]rand |[Ii]n )?(?:[Tt]otal|TOTAL)\b/u
const BREAKDOWN =
  /^[^\d。；;]{0,8}?。?(?:其中|包括|分别[为是]|分配|明细|具体|如下)|^[^\d.;]{0,10}?(?:made up|of which|comprising|including|as follows)/u
/** The parts are prices, ranges or estimates, or belong to different accounts. */
const NOT_PLAIN =
  /[每各×*]|人均|标准|[等名]奖|元\s?[/／]|\d[万元]{0,2}\s?[-—–~～至到]\s?\d|\d\s?万?[余多]|[万千]\d|左右|[元人]以[内上下]|不[超少低高]|至[少多]|[去上]年|收入|结余|增[加长]|减少/u
const ENGLISH_NOT_PLAIN =
  /\b(?:each|per|about|around|up to|at least|income|last year|raise|less|minus)\b|\dk?\s?(?:[-–—]|to)\s?\p{Sc}?\d|\d x /iu
/** Counts are added only where two groups make the whole. */
const HALVES = [
  ['男', '女'],
  ['上半年', '下半年'],
  ['在职', '退休'],
]
/** A sum in brackets explains another, and is no part. */
const BRACKETED_SUM = /[（(][^)）]*\d\s?万?元/u
/** The list does not claim to be whole. */
const OPEN_ENDED = /等|其余|剩余|余下|主要|重点|including|of which|\betc\b|\brest\b/u

const textBefore = ({ block, start }: ProofFigure): string =>
  matchableText(block).slice(Math.max(0, start - 48), start)
const textAfter = ({ block, end }: ProofFigure): string => matchableText(block).slice(end, end + 24)
const isTotal = (figure: ProofFigure): boolean =>
  (figure.unit === '元' ? TOTAL_WORD : isMoney(figure) ? ENGLISH_TOTAL_WORD : STRICT_TOTAL_WORD).test(
    textBefore(figure),
  )
const opensBreakdown = (figure: ProofFigure): boolean =>
  BREAKDOWN.test(textAfter(figure)) ||
  (isTotal(figure) && /^(?:[万千]?[元分]|k?)[：:]/u.test(textAfter(figure)))
const isPlain = (text: string): boolean =>
  !NOT_PLAIN.test(text.replace(/各[项类]/gu, '')) && !ENGLISH_NOT_PLAIN.test(text)

const moneyFiguresIn = (block: Block): ProofFigure[] =>
  block.cell ? [] : proofFiguresIn(block).filter(isMoney)

/** The amount of a line in a list: its only one, or the result that it ends with. */
function amountOf(block: Block): ProofFigure | undefined {
  const sums = moneyFiguresIn(block)
  const last = sums.at(-1)
  if (last === undefined) return undefined
  const isResult = /(?:[计共=＝]|共需)[:：\s]?$/u.test(textBefore(last))
  if (isResult) return TOTAL_LINE.test(matchableText(block)) && sums.length === 1 ? undefined : last
  return sums.length === 1 && isPlain(matchableText(block)) && !isTotal(last) ? last : undefined
}

/** The amounts of the lines next to a total. Empty if one of them cannot be determined. */
function listedFrom(blocks: readonly Block[], index: number, step: 1 | -1): ProofFigure[] {
  const parts: ProofFigure[] = []
  if (blocks[index]?.cell) return parts
  for (let at = index + step, block = blocks[at]; block !== undefined; block = blocks[(at += step)]) {
    const amount = amountOf(block)
    if (amount !== undefined) parts.push(amount)
    else if (
      moneyFiguresIn(block).some((figure) => !isTotal(figure)) &&
      !BREAKDOWN.test(matchableText(block).slice(-8))
    )
      return []
    else if (block.text.trim() !== '') {
      // A line without an amount in the middle of the list.
      const next = blocks[at + step]
      return next !== undefined && block.kind !== 'heading' && amountOf(next) !== undefined
        ? []
        : inOrder(parts, step)
    }
  }
  return inOrder(parts, step)
}

const inOrder = (parts: readonly ProofFigure[], step: 1 | -1): ProofFigure[] =>
  step === 1 ? [...parts] : parts.toReversed()

/** A total may be of the last parts only. */
const endsUp = (parts: readonly ProofFigure[], total: ProofFigure): boolean => {
  let sum = 0
  return (
    partsMakeTotal(parts, total) ||
    parts.toReversed().some(({ value }) => partsMakeTotal([{ ...total, value: (sum += value) }], total))
  )
}

/** Some sums are in brackets, but not each: 春游（5000元）、慰问（3000元） are parts. */
function hasAside(span: string, parts: readonly ProofFigure[]): boolean {
  const bracketed = span.split(/[)）]/u).filter((piece) => BRACKETED_SUM.test(piece)).length
  return bracketed > 0 && bracketed !== parts.length
}

function checkAfterParts(
  total: ProofFigure,
  earlier: readonly ProofFigure[],
  listed: () => ProofFigure[],
): ProofHit | null {
  const text = matchableText(total.block)
  const sentence = Math.max(text.lastIndexOf('。', total.start), text.lastIndexOf('. ', total.start)) + 1
  const inSentence = earlier.filter(({ start }) => start >= sentence)
  const own = inSentence.length > 0 || !isMoney(total) ? inSentence : earlier
  const [first] = own
  const isLine = first === undefined && isMoney(total) && TOTAL_LINE.test(text)
  const parts = isLine ? listed() : own
  const from = first === undefined ? 0 : Math.max(0, first.start - 8)
  const span = text.slice(from, total.end + 4)
  if (
    parts.length < 2 ||
    !isPlain(span) ||
    /其中/u.test(span) ||
    hasAside(span, parts) ||
    endsUp(parts, total)
  )
    return null
  // A total far above its parts includes something that is not named here.
  return total.value > 2 * sumOf(parts) && total.value !== 10 * sumOf(parts) ? null : wrongTotal(parts, total)
}

function checkBreakdown(
  total: ProofFigure,
  later: readonly ProofFigure[],
  listed: () => ProofFigure[],
): ProofHit | null {
  const text = matchableText(total.block)
  const stop = text.indexOf('。', total.end + 12)
  const span = text.slice(total.start, stop < 0 ? undefined : stop)
  const own = later.filter(({ start }) => start < total.start + span.length)
  const parts = later.length === 0 && isMoney(total) ? listed() : own
  if (parts.length < 2 || !isPlain(textBefore(total).slice(-5) + span) || span.split('其中').length > 2)
    return null
  if (parts.some(isTotal) && own.length > 0) return null
  const isSplit =
    parts.length === 2 &&
    HALVES.some((halves) =>
      halves.every((half) => parts.some((part) => textBefore(part).slice(-7).includes(half))),
    )
  if (
    !(isSplit || isMoney(total) || total.unit === '分') ||
    hasAside(span.replace(/^[^其]*其中/u, ''), parts)
  )
    return null
  if (parts.some((_, count) => count > 0 && partsMakeTotal(parts.slice(0, count + 1), total))) return null
  const sum = sumOf(parts)
  const seemsWhole =
    isSplit || (!OPEN_ENDED.test(span) && sum >= (parts.length > 2 ? 0.6 : 0.8) * total.value)
  return sum > total.value || seemsWhole ? wrongTotal(parts, total) : null
}

/** A paragraph with more figures is a table in disguise. */
const MAX_FIGURES = 60

export const proseTotals: ProofRule = ({ blocks }) =>
  blocks.flatMap((block, index) => {
    const figures = proofFiguresIn(block).filter(({ unit }) => unit !== '')
    if (figures.length > MAX_FIGURES) return []
    return figures.flatMap((total): ProofHit[] => {
      const alike = figures.filter(({ unit }) => unit === total.unit)
      const earlier = alike.filter(({ start }) => start < total.start)
      const listed = (step: 1 | -1): ProofFigure[] => {
        const parts = listedFrom(blocks, index, step)
        return parts.every(({ unit }) => unit === total.unit) ? parts : []
      }
      // Total budget: £900, above its list.
      const headsList =
        figures.length === 1 && total.unit !== '元' && isTotal(total) && listed(-1).length === 0
      const hit =
        opensBreakdown(total) || headsList
          ? checkBreakdown(total, alike.slice(earlier.length + 1), () => listed(1))
          : isTotal(total) && !earlier.some(isTotal)
            ? checkAfterParts(total, earlier, () => listed(-1))
            : null
      return hit === null ? [] : [hit]
    })
  })
